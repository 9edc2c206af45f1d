// Translates durations and error details that are produced in English.
#pragma once

#include <string>

#include "daymark/base/error_table.h"
#include "daymark/base/failure.h"
#include "daymark/base/units.h"

namespace daymark::cli {

/// "5 h 59 min" or "5 小时 59 分钟". Anything below a second is shown as one second.
[[nodiscard]] std::string localised_duration(Language language, Millis span);

/// Translates a detail that came from the operating system, a library or a server. A detail with
/// no known translation is kept, because it may be the only clue to the problem.
[[nodiscard]] Failure localised_failure(Language language, Failure failure);

template <class T>
[[nodiscard]] Outcome<T> localised_outcome(Language language, Outcome<T> outcome) {
  if (outcome) return outcome;
  return std::unexpected(localised_failure(language, outcome.error()));
}

}  // namespace daymark::cli
