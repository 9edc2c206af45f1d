// Reads the serials out of one cell of a list.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/result.h"

namespace daymark::stocktake::internal {

/// As normal_serial gives them. None where the cell says that there is none: "", "n/a", "-".
/// Several may stand in one cell; one may be written in groups.
/// Errors: errc::shipping_rounded for 1.65E+12, errc::shipping_range for a first and a last one,
/// errc::shipping_serial for what is too long or holds control characters.
[[nodiscard]] Result<std::vector<std::string>> serials_in(std::string_view cell);

}  // namespace daymark::stocktake::internal
