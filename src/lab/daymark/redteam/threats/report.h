// What came of all attacks of the threat model: rows with rates and their intervals, what is not
// played here and why, and what honest operators paid meanwhile.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/units.h"
#include "daymark/redteam/threats/statistics.h"

namespace daymark::threats {

/// One attack, played so often. It passes or is refused; apart from that it may be noticed.
struct AttackResult {
  std::string threat;     ///< the row of docs/design/threat-model.md, by its name there
  std::string attack;     ///< who does what: "a host cuts the power"
  std::string ground;     ///< what it was played on: "fleet", "law", "log", "location", "stocktake"
  std::string passes;     ///< what counts as passing: "works on beyond V+G"
  bool may_pass = false;  ///< the threat model says that nothing here stops it
  Share passed;           ///< the rest was refused, or came to nothing
  std::optional<std::uint64_t> noticed;     ///< none: nobody looks for it on this ground
  std::optional<MedianTime> noticed_after;  ///< of all tries; none: no clock runs there
  std::optional<MedianTime> worked_on;  ///< what it gained: work since the chip should have stopped
  std::string sign;                     ///< by which it was noticed or refused most often
  std::string seen_by;                  ///< who sees that sign

  [[nodiscard]] bool as_promised() const { return may_pass || passed.count == 0; }

  /// Shares of all tries.
  [[nodiscard]] Share refused_share() const { return {passed.tries - passed.count, passed.tries}; }

  [[nodiscard]] Share noticed_share() const { return {noticed.value_or(0), passed.tries}; }
};

/// A row of the threat model that nothing here can play.
struct UnsimulatedThreat {
  std::string threat;
  std::string attack;
  std::string reason;
  std::string test;  ///< what holds it: a test's name or a command
};

/// How often one sign was raised in vain, among the honest chips of all runs on the fleet.
struct FalseAlarm {
  std::string sign;
  std::string seen_by;
  Share chips;
};

/// The fleet whose honest chips stand beside attacked ones.
inline constexpr std::string_view attacked_run = "some hosts attack";

/// What honest operators paid on one fleet.
struct HonestCost {
  std::string run;  ///< "no attack", attacked_run …
  std::uint64_t chips = 0;
  double refused_hours = 0;    ///< a chip and year: with power and without a permit
  double suspended_hours = 0;  ///< a chip and year: because an order named it
  double broken_hours = 0;     ///< a chip and year: broken, moved, restarting
  double requests = 0;         ///< a chip and day, to the authority
  double sessions = 0;         ///< a chip and day, with beacons
  Share lapsed;                ///< chips that ever lapsed
  Share failed;                ///< chips that broke for good: the base rate beside alarms
  /// From the order, or the last licence, until half of the fleet stood still; none: it never did.
  std::optional<Millis> half_stopped_after;
};

struct ThreatReport {
  std::uint64_t seed = 1;
  std::uint64_t chips = 0;            ///< of the largest fleet
  std::vector<AttackResult> attacks;  ///< in the order of the threat model
  std::vector<UnsimulatedThreat> unplayed;
  std::vector<FalseAlarm> alarms;
  std::vector<HonestCost> costs;

  /// Whether nothing passed but what the threat model says.
  [[nodiscard]] bool as_promised() const;
};

// The same report gives the same bytes.
[[nodiscard]] std::string to_json(const ThreatReport& report);
/// Tables for a terminal.
[[nodiscard]] std::string to_text(const ThreatReport& report);
/// Tables with links to the threat model, for a page beside it.
[[nodiscard]] std::string to_markdown(const ThreatReport& report);
/// `page` with `tables` between its marks `<!-- begin: daymark redteam --all -->` and
/// `<!-- end: … -->`, each a line of its own; none where it has no such marks.
[[nodiscard]] std::optional<std::string> replace_tables(std::string_view page,
                                                        std::string_view tables);
/// One self-contained page: light and dark, wide and narrow. Every text is escaped.
[[nodiscard]] std::string to_html(const ThreatReport& report);

}  // namespace daymark::threats
