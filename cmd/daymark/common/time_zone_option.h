// The value of --time-zone.
#pragma once

#include <string>

#include "daymark/base/failure.h"
#include "daymark/base/input/cell_time.h"

namespace daymark::cli {

inline constexpr const char* time_zone_of_file_help =
    "Time zone of the times in the file that state none, such as Asia/Shanghai or +08:00";

/// Takes a name from the system's time zone database, "UTC" or an offset. An empty text gives an
/// empty function. A process can use only one named zone. Errors: errc::usage_wrong.
[[nodiscard]] Outcome<ZoneOffset> time_zone_argument(const std::string& zone);

}  // namespace daymark::cli
