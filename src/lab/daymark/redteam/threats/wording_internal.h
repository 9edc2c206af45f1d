// Formats the numbers in a report, in the same way for all output formats.
#pragma once

#include <string>
#include <string_view>

#include "daymark/redteam/threats/report.h"

namespace daymark::threats {

/// "3 %", "0.4 %".
[[nodiscard]] std::string percent_words(double share);
/// "0 % (0 to 4 %)".
[[nodiscard]] std::string share_words(const Share& share);
/// "18 h (12 h to 1 d 6 h)", or "mostly not within the run" if there is no median.
[[nodiscard]] std::string median_words(const MedianTime& time);
/// Who detected the attack and by which signal. Empty if nobody did.
[[nodiscard]] std::string sign_words(const AttackResult& attack);
/// "stopped", "open" if it succeeded as the threat model expects, or "PASSED" if it succeeded
/// unexpectedly.
[[nodiscard]] std::string_view verdict_words(const AttackResult& attack);
/// A short summary of how many attacks succeeded.
[[nodiscard]] std::string summary_words(const ThreatReport& report);

/// The command that reproduces the report.
[[nodiscard]] std::string command_words(const ThreatReport& report);
/// Explains what the results are based on.
inline constexpr std::string_view method_words =
    "The governors, authority, log and verifiers run their real code. Hosts, hardware failures and "
    "outages are modelled, not measured. Brackets show 95 % confidence intervals (Wilson score for "
    "proportions, order statistics for medians).";
/// States how many honest chips failed by themselves, for comparison with the false alerts.
[[nodiscard]] std::string base_rate_words(const ThreatReport& report);

}  // namespace daymark::threats
