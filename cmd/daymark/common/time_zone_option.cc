#include "common/time_zone_option.h"

#include <cstdlib>
#include <ctime>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"

namespace daymark::cli {

/// The C library treats an unknown zone as UTC, so this first checks that the zone's file exists.
Outcome<ZoneOffset> time_zone_argument(const std::string& zone) {
  if (zone.empty()) return ZoneOffset();
  if (equals_ignore_case(zone, "UTC")) return [](UnixMillis) { return Millis{}; };
  const Result<UnixMillis> shifted = from_rfc3339("2000-01-01T00:00:00" + zone);
  if (shifted && (zone.starts_with('+') || zone.starts_with('-'))) {
    const Millis offset = *from_rfc3339("2000-01-01T00:00:00Z") - *shifted;
    if (offset.value % minutes(15).value == 0 && std::abs(offset.value) <= hours(14).value)
      return [offset](UnixMillis) { return offset; };
  }
  const char* const chosen = std::getenv("TZDIR");  // NOLINT(concurrency-mt-unsafe)
  const std::string file =
      std::string(chosen == nullptr ? "/usr/share/zoneinfo" : chosen) + "/" + zone;
  if (zone.contains('.') || !read_text(file).value_or("").starts_with("TZif")) {
    return refuse(errc::usage_wrong, "--time-zone",
                  "Expected a name such as Europe/Berlin or an offset such as +08:00, not " + zone +
                      ". Names are case-sensitive, and need the tzdata package.");
  }
  // NOLINTNEXTLINE(concurrency-mt-unsafe): there is no other thread yet
  ::setenv("TZ", (":" + file).c_str(), 1);
  ::tzset();
  return [](UnixMillis time) {
    const std::time_t second = time.value / 1000;
    std::tm local{};
    ::localtime_r(&second, &local);
    return seconds(local.tm_gmtoff);
  };
}

}  // namespace daymark::cli
