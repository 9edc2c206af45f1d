// Output of up, down, status, why and console in the language of --lang.
#pragma once

#include <string>

#include <fmt/format.h>

#include "daymark/base/error_table.h"
#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/report/story.h"

namespace daymark::cli {

/// The text in `language`, with its fmt placeholders filled in.
template <class... Values>
[[nodiscard]] std::string localised(Language language, const report::Translated& text,
                                    const Values&... values) {
  return fmt::vformat(text.at(static_cast<std::size_t>(language)),
                      fmt::make_format_args(values...));
}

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
