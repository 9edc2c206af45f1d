// What each party, and each helper, can do to a fleet alone: its best tries against the rules of
// orders, played through on a fleet of its own (docs/spec/protocol.md §1.2).
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/sim/fleet/small_fleet.h"

namespace daymark::redteam {

/// One try by one party or helper.
struct LawAttack {
  std::string_view who;
  std::string_view what;
  /// Does it, and returns what the attacked answered: "accepted" or the name of a refusal; empty
  /// where nobody was asked.
  std::string (*act)(sim::SmallFleet& fleet) = nullptr;
  /// The one exception of §1.2: the silence of an authority that stands alone.
  bool is_exception = false;
};

[[nodiscard]] std::span<const LawAttack> law_attacks();

/// What came of it, on a fleet of two chips. The other parties suspend the second one lawfully
/// meanwhile; the first has done nothing.
struct LawRow {
  LawAttack attack;
  std::string answer;
  std::optional<Millis> stopped_after;  ///< the first chip could not work any more
  bool released = false;                ///< one of them
  bool licensed = false;                ///< the first chip got a licence after the try
  bool restrained = false;              ///< the lawful suspension bound and ended when it said
  Millis notice;                        ///< N of the charter

  /// Nobody stopped sooner than the notice, or freed; licences and lawful orders arrive.
  [[nodiscard]] bool as_promised() const;
};

/// How long a fleet is watched: beyond the end of every licence and its grace.
inline constexpr Millis law_watch = days(16);

/// Plays one try through. The same seed gives the same row. Errors: those of SmallFleet::open.
[[nodiscard]] Outcome<LawRow> play_attack(const LawAttack& attack, std::uint64_t seed);

[[nodiscard]] std::string to_json(std::span<const LawRow> rows);
/// A table for people.
[[nodiscard]] std::string to_text(std::span<const LawRow> rows);

}  // namespace daymark::redteam
