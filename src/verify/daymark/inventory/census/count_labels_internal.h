// The labels and sentences that the text and HTML reports of a census share.
#pragma once

#include <string>
#include <string_view>

#include "daymark/base/error_table.h"
#include "daymark/inventory/census/census.h"
#include "daymark/report/chart.h"

namespace daymark::census::internal {

/// Returns the label of a count.
[[nodiscard]] const report::Translated& words_of(std::string_view figure);

/// True if the count is printed. Counts that are usually 0 are printed only when they are not.
[[nodiscard]] bool is_shown(const CensusCount& figure);

/// Formats a time in whole seconds.
[[nodiscard]] std::string time_words(UnixMillis time);

/// Returns a text such as "94 (72–118)".
[[nodiscard]] std::string failures_words(const ExpectedFailures& honest);

/// Returns a text such as "Assumed GPU failure rate is 10.6 % a year: SOURCE (DATE)".
[[nodiscard]] std::string rate_words(const FailureRate& rate,
                                     Language language = Language::english);

/// Returns the name of the count that explains why this GPU needs attention, or an empty string.
[[nodiscard]] std::string_view why_look(const CountedChip& chip);

}  // namespace daymark::census::internal
