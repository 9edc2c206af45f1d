// Slurm's short form of many nodes: "gpu-[01-04,07],old1".
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/result.h"

namespace daymark::census::internal {

/// Most nodes that one line may name.
inline constexpr std::size_t node_names_max = 100'000;

/// Each name; leading zeros stay. Errors: errc::census_gres for brackets that do not close, ranges
/// that count down, or too many names.
[[nodiscard]] Result<std::vector<std::string>> node_names(std::string_view text);

}  // namespace daymark::census::internal
