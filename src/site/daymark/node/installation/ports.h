// Finds free ports for a new installation.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace daymark::installation {

/// The number of consecutive ports that an installation uses, starting with the authority's.
inline constexpr unsigned ports_needed = 5;

/// Returns the first port of the range starting at `first` that is in use for TCP or UDP, or
/// nothing if all are free at the moment. `address` must be numeric.
[[nodiscard]] std::optional<std::uint16_t> used_port(const std::string& address,
                                                     std::uint16_t first);

}  // namespace daymark::installation
