// How the figures of a report read, the same in all its forms.
#pragma once

#include <string>
#include <string_view>

#include "daymark/redteam/threats/report.h"

namespace daymark::threats {

/// "3 %", "0.4 %".
[[nodiscard]] std::string percent_words(double share);
/// "0 % (0 to 4 %)".
[[nodiscard]] std::string share_words(const Share& share);
/// "18 h (12 h to 1 d 6 h)"; "most not within the run" where half of the tries or more had not
/// ended with it.
[[nodiscard]] std::string median_words(const MedianTime& time);
/// By whom and by which sign; empty where nobody and none.
[[nodiscard]] std::string sign_words(const AttackResult& attack);
/// "stopped"; "open" where it passed as the threat model says; "PASSED" where it must not.
[[nodiscard]] std::string_view verdict_words(const AttackResult& attack);
/// In one sentence: what got through.
[[nodiscard]] std::string summary_words(const ThreatReport& report);

/// What makes the same report again.
[[nodiscard]] std::string command_words(const ThreatReport& report);
/// What the figures are, and what they are not.
inline constexpr std::string_view method_words =
    "The governors, authority, log and verifiers run their real code. Hosts, hardware failures and "
    "outages are modelled, not measured. Brackets show 95 % confidence intervals (Wilson score for "
    "proportions, order statistics for medians).";
/// How many honest chips vanish without anybody's doing, beside the alarms.
[[nodiscard]] std::string base_rate_words(const ThreatReport& report);

}  // namespace daymark::threats
