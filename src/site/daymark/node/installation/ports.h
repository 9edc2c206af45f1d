// Which ports a new installation can have.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace daymark::installation {

/// Ports of an installation, from the authority's on.
inline constexpr unsigned ports_needed = 5;

/// The first port from `first` on that is in use, by TCP or by UDP; none where all are free, as far
/// as the next moment tells. `address` is numeric.
[[nodiscard]] std::optional<std::uint16_t> used_port(const std::string& address,
                                                     std::uint16_t first);

}  // namespace daymark::installation
