#include "daymark/base/log.h"

#include <cstdio>

#include <fmt/format.h>

#include "daymark/base/time.h"

namespace daymark {

std::string log_line(UnixMillis time, LogLevel level, std::string_view who, std::string_view what) {
  const UnixMillis second{time.value / 1000 * 1000};
  return fmt::format("{} {} {}: {}\n", to_rfc3339(second),
                     level == LogLevel::warning ? "warning" : "info", who, what);
}

/// A line that cannot be written is lost. fmt::print would throw, so a full disk would end a
/// service.
void write_log(LogLevel level, std::string_view who, std::string_view what) {
  const std::string line = log_line(SystemClock().now(), level, who, what);
  (void)std::fwrite(line.data(), 1, line.size(), stderr);
}

}  // namespace daymark
