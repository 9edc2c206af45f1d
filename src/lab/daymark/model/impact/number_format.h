// Formats numbers for the summary sentence of an estimate.
#pragma once

#include <string>
#include <string_view>

namespace daymark::impact {

/// Three significant digits: "54.2", "1,060", "14.8 trillion".
[[nodiscard]] std::string rounded_words(double value);

/// An exact count with its noun: "1 GPU", "2,048 GPUs".
[[nodiscard]] std::string count_words(double count, std::string_view noun);

/// A time in a suitable unit: "2.39 milliseconds", "66 hours", "30 days".
[[nodiscard]] std::string time_words(double seconds);

/// A fraction as a percentage: "34.6%". A fraction below 1 is never rounded up to "100%".
[[nodiscard]] std::string percent_words(double share);

}  // namespace daymark::impact
