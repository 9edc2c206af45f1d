// The report on the threat model: success rates with confidence intervals, the threats that are not
// simulated and why, and the cost to honest operators.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/units.h"
#include "daymark/redteam/threats/statistics.h"

namespace daymark::threats {

/// The results of all attempts at one attack. An attempt succeeds or is refused, and independently
/// of that it may be detected.
struct AttackResult {
  std::string threat;     ///< the name of the entry in docs/design/threat-model.md
  std::string attack;     ///< a description, such as "a host cuts the power"
  std::string ground;     ///< the kind of simulation, such as "fleet", "law", "log" or "location"
  std::string passes;     ///< what counts as success
  bool may_pass = false;  ///< whether the threat model lists the attack as not stopped
  Share passed;           ///< successful attempts; the others were refused or had no effect
  std::optional<std::uint64_t> noticed;     ///< detected attempts; empty if nothing monitors it
  std::optional<MedianTime> noticed_after;  ///< over all attempts; empty if time is not simulated
  std::optional<MedianTime> worked_on;      ///< time worked after the chip should have stopped
  std::string sign;                         ///< the most frequent signal or error
  std::string seen_by;                      ///< who sees that signal

  [[nodiscard]] bool as_promised() const { return may_pass || passed.count == 0; }

  /// Proportions of all attempts.
  [[nodiscard]] Share refused_share() const { return {passed.tries - passed.count, passed.tries}; }

  [[nodiscard]] Share noticed_share() const { return {noticed.value_or(0), passed.tries}; }
};

/// An entry of the threat model that is not simulated.
struct UnsimulatedThreat {
  std::string threat;
  std::string attack;
  std::string reason;
  std::string test;  ///< the test or command that covers it
};

/// How often honest chips raised one signal.
struct FalseAlarm {
  std::string sign;
  std::string seen_by;
  Share chips;
};

/// The name of the run in which honest and attacking hosts share a fleet.
inline constexpr std::string_view attacked_run = "some hosts attack";

/// The cost to honest operators in one simulated fleet.
struct HonestCost {
  std::string run;  ///< the name of the run, such as "no attack" or attacked_run
  std::uint64_t chips = 0;
  double refused_hours = 0;    ///< per chip per year: powered but without a permit
  double suspended_hours = 0;  ///< per chip per year: stopped by a suspension
  double broken_hours = 0;     ///< per chip per year: broken, being moved or restarting
  double requests = 0;         ///< requests to the authority per chip per day
  double sessions = 0;         ///< beacon sessions per chip per day
  Share lapsed;                ///< chips whose licence lapsed at least once
  Share failed;                ///< chips that failed permanently: the base rate for alerts
  /// The time from the suspension order, or the last licence, until half of the fleet had stopped.
  /// Empty if that never happened.
  std::optional<Millis> half_stopped_after;
};

struct ThreatReport {
  std::uint64_t seed = 1;
  std::uint64_t chips = 0;            ///< the size of the largest fleet
  std::vector<AttackResult> attacks;  ///< in the order of the threat model
  std::vector<UnsimulatedThreat> unplayed;
  std::vector<FalseAlarm> alarms;
  std::vector<HonestCost> costs;

  /// Whether the only attacks that succeeded are those that the threat model lists as not stopped.
  [[nodiscard]] bool as_promised() const;
};

// Output formats. The same report always gives the same bytes.
[[nodiscard]] std::string to_json(const ThreatReport& report);
/// Tables for a terminal.
[[nodiscard]] std::string to_text(const ThreatReport& report);
/// Markdown tables for a page in the same directory as the threat model, which they link to.
[[nodiscard]] std::string to_markdown(const ThreatReport& report);
/// Replaces the text between the lines `<!-- begin: daymark redteam --all -->` and `<!-- end: …
/// -->` with `tables`. Returns nothing if the page lacks these markers.
[[nodiscard]] std::optional<std::string> replace_tables(std::string_view page,
                                                        std::string_view tables);
/// A self-contained, responsive HTML page with light and dark themes. All text is escaped.
[[nodiscard]] std::string to_html(const ThreatReport& report);

}  // namespace daymark::threats
