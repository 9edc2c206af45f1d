// What each party and server operator can do to a fleet alone. Each attack on the rules for orders
// runs on its own simulated fleet (docs/spec/protocol.md §1.2).
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/sim/fleet/small_fleet.h"

namespace daymark::redteam {

/// One attack by one party or server operator.
struct LawAttack {
  std::string_view who;
  std::string_view what;
  /// Runs the attack, and returns the response: "accepted" or the name of an error. It is empty if
  /// the attack sends no request.
  std::string (*act)(sim::SmallFleet& fleet) = nullptr;
  /// The one exception in §1.2: an outage of a fleet's only authority.
  bool is_exception = false;
};

[[nodiscard]] std::span<const LawAttack> law_attacks();

/// The result on a fleet of two GPUs. During the attack, the other parties validly suspend the
/// second GPU. Nothing should happen to the first.
struct LawRow {
  LawAttack attack;
  std::string answer;
  std::optional<Millis> stopped_after;  ///< when the first GPU stopped working
  bool released = false;                ///< either GPU was released
  bool licensed = false;                ///< the first GPU got a licence after the attack
  bool restrained = false;              ///< the valid suspension began and ended on time
  Millis notice;                        ///< N of the charter

  /// Whether no GPU was released or stopped within the notice period, and licences and valid orders
  /// still arrived.
  [[nodiscard]] bool as_promised() const;
};

/// How long a fleet is watched: beyond the end of every licence and its grace.
inline constexpr Millis law_watch = days(16);

/// Runs one attack. The same seed gives the same row. Errors: those of SmallFleet::open.
[[nodiscard]] Outcome<LawRow> play_attack(const LawAttack& attack, std::uint64_t seed);

[[nodiscard]] std::string to_json(std::span<const LawRow> rows);
/// A table for people.
[[nodiscard]] std::string to_text(std::span<const LawRow> rows);

}  // namespace daymark::redteam
