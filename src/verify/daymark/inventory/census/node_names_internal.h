// Expands a Slurm host list such as "gpu-[01-04,07],old1".
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/result.h"

namespace daymark::census::internal {

/// The most nodes that one line may name.
inline constexpr std::size_t node_names_max = 100'000;

/// Leading zeros are kept. Errors: errc::census_gres for unclosed brackets, descending ranges or
/// too many names.
[[nodiscard]] Result<std::vector<std::string>> node_names(std::string_view text);

}  // namespace daymark::census::internal
