// Extracts the serials from one cell of an inventory list.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/result.h"

namespace daymark::stocktake::internal {

/// Returns normalised serials, or none for a placeholder such as "", "n/a" or "-". A cell may
/// contain several serials, and a serial may be written in groups of digits. Errors:
/// errc::shipping_rounded for a value such as 1.65E+12, errc::shipping_range for a range, and
/// errc::shipping_serial for a serial that is too long or has control characters.
[[nodiscard]] Result<std::vector<std::string>> serials_in(std::string_view cell);

}  // namespace daymark::stocktake::internal
