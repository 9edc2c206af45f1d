// Sentences that text and page have in common.
#pragma once

#include <string>
#include <string_view>

#include "daymark/base/error_table.h"
#include "daymark/inventory/census/census.h"
#include "daymark/report/chart.h"

namespace daymark::census::internal {

/// What a figure counts, in three languages.
[[nodiscard]] const report::Translated& words_of(std::string_view figure);

/// Whether a figure is worth a line: what is mostly 0 is told only where it is not.
[[nodiscard]] bool is_shown(const CensusCount& figure);

/// To the second: people read it.
[[nodiscard]] std::string time_words(UnixMillis time);

/// "94 (72–118)".
[[nodiscard]] std::string failures_words(const ExpectedFailures& honest);

/// "GPUs fail at 10.6 % a year: SOURCE (DATE)."
[[nodiscard]] std::string rate_words(const FailureRate& rate,
                                     Language language = Language::english);

/// The words (words_of) for what somebody should look into; empty where there is nothing.
[[nodiscard]] std::string_view why_look(const CountedChip& chip);

}  // namespace daymark::census::internal
