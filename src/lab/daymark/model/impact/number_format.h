// Numbers as they are written in the sentence that opens an answer.
#pragma once

#include <string>
#include <string_view>

namespace daymark::impact {

/// Three significant digits: "54.2", "1,060", "14.8 trillion".
[[nodiscard]] std::string rounded_words(double value);

/// An exact number with its noun: "1 chip", "2,048 chips".
[[nodiscard]] std::string count_words(double count, std::string_view noun);

/// A time in a unit that suits it: "2.39 milliseconds", "66 hours", "30 days".
[[nodiscard]] std::string time_words(double seconds);

/// A share as "34.6%". A share below 1 is never rounded up to "100%".
[[nodiscard]] std::string percent_words(double share);

}  // namespace daymark::impact
