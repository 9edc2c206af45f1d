#pragma once

#include "daymark/base/units.h"

namespace daymark {

/// Drops the milliseconds, which signed formats cannot store.
[[nodiscard]] constexpr UnixMillis whole_seconds(UnixMillis time) {
  return {time.value / 1000 * 1000};
}

[[nodiscard]] constexpr double seconds_in(Millis span) {
  return static_cast<double>(span.value) / 1000;
}

}  // namespace daymark
