// Timers on the wall clock, which may be wrong and may be set back.
#pragma once

#include "daymark/base/units.h"

namespace daymark {

/// Whether `period` has passed since `then`. PROTOCOL §12.6: if `then` lies in the future, one of
/// the two times is wrong, and what waits for the timer is due now.
[[nodiscard]] constexpr bool has_elapsed(Millis period, UnixMillis then, UnixMillis now) {
  return now < then || now - then >= period;
}

}  // namespace daymark
