#pragma once

#include "daymark/base/time.h"

namespace daymark {

/// Drops the milliseconds, which signed formats cannot store.
[[nodiscard]] constexpr UnixMillis whole_seconds(UnixMillis time) {
  return {time.value / 1000 * 1000};
}

[[nodiscard]] inline std::string to_rfc3339_seconds(UnixMillis time) {
  return to_rfc3339(whole_seconds(time));
}

[[nodiscard]] constexpr double seconds_in(Millis span) {
  return static_cast<double>(span.value) / 1000;
}

}  // namespace daymark
