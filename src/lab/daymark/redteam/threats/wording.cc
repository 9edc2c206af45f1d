#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/time.h"
#include "daymark/redteam/threats/wording_internal.h"

namespace daymark::threats {

std::string percent_words(double share) {
  const double percent = 100 * share;
  const bool is_near_end = (percent > 0 && percent < 1) || (percent > 99 && percent < 100);
  return is_near_end ? fmt::format("{:.1f} %", percent) : fmt::format("{:.0f} %", percent);
}

std::string share_words(const Share& share) {
  if (share.tries == 0) return "not tried";
  const std::string low = percent_words(share.low());
  return fmt::format("{} ({} to {})", percent_words(share.value()),
                     std::string_view(low).substr(0, low.size() - 2), percent_words(share.high()));
}

std::string median_words(const MedianTime& time) {
  if (time.observed + time.never == 0) return "";
  if (!time.value) return "mostly not within the run";
  if (!time.low) return to_words(*time.value);
  return fmt::format("{} ({} to {})", to_words(*time.value), to_words(*time.low),
                     time.high ? to_words(*time.high) : "beyond the run");
}

std::string sign_words(const AttackResult& attack) {
  if (attack.sign.empty() || attack.seen_by.empty()) return attack.seen_by + attack.sign;
  return fmt::format("{}: {}", attack.seen_by, attack.sign);
}

std::string_view verdict_words(const AttackResult& attack) {
  if (attack.passed.count == 0) return "stopped";
  return attack.may_pass ? "open" : "PASSED";
}

std::string summary_words(const ThreatReport& report) {
  std::uint64_t tries = 0;
  std::uint64_t open = 0;
  std::uint64_t broken = 0;
  for (const AttackResult& attack : report.attacks) {
    tries += attack.passed.tries;
    if (attack.passed.count == 0) continue;
    ++(attack.may_pass ? open : broken);
  }
  const std::string end = broken == 0
                              ? "All others were stopped in every attempt."
                              : fmt::format("{} succeeded that should have been stopped.", broken);
  return fmt::format(
      "Ran {} attacks in {} attempts. {} succeeded that the threat model lists as not stopped. {}",
      report.attacks.size(), tries, open, end);
}

std::string command_words(const ThreatReport& report) {
  return fmt::format("daymark simulate attacks --all --seed {} --gpus {}", report.seed,
                     report.chips);
}

std::string base_rate_words(const ThreatReport& report) {
  const auto attacked = std::ranges::find_if(
      report.costs, [](const HonestCost& cost) { return cost.run == attacked_run; });
  if (attacked == report.costs.end()) return {};
  return fmt::format(
      "These signals came from honest GPUs. Of the {} honest GPUs in the attacked fleet, {} failed "
      "permanently during the run, and a failed GPU looks the same as one that has stopped "
      "reporting.",
      attacked->chips, attacked->failed.count);
}

}  // namespace daymark::threats
