// What each party and each helper of a charter could do alone, and after how long at the earliest
// (PROTOCOL §1.2).
//
// A small model: whoever fails is taken out of all quorums that it is part of. What then can't be
// done any more, and what its signature does by itself, has dates that follow from the bounds. Who
// runs several things (check.h) fails with all of them, and of the operators of beacons f fail
// together. The checker's findings about single parties are those of this model.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/order/charter/check.h"

namespace daymark::order {

/// What an honest chip or its fleet meets. Those up to `false_time` take something away.
enum class Plight : std::uint8_t {
  unlicensed,  ///< nobody else can license: grace is over V-R+G after the last round, at worst
  unlogged,    ///< nothing enters the log, licences included
  untimed,     ///< too few operators of beacons answer: a chip that restarts has its grace alone
  sunset,      ///< the charter can't be renewed in time, and every chip is released
  restricted,  ///< one signature fills the quorum of a restriction
  released,    ///< one signature fills the quorum of a release
  false_time,  ///< the chips' time is what it says: restrictions begin at once
  unmirrored,  ///< no order but licences can bind
  unamended,   ///< the charter stays as it is
  narrowed,    ///< its licences may permit less, after their notice
  resumed,     ///< it ends suspensions
};

/// "unlicensed", …: the word in JSON.
[[nodiscard]] std::string_view name_of(Plight plight);

struct Effect {
  Plight plight = Plight::unamended;
  /// The earliest time after which it happens; none where nothing stops or begins.
  std::optional<Millis> after = {};   // NOLINT(readability-redundant-member-init)
  OrderKind kind = OrderKind::amend;  ///< of `restricted`
  /// The rule of the second edition that forbids it.
  std::optional<CharterFinding> breaks = {};  // NOLINT(readability-redundant-member-init)
  bool stands_alone = false;  ///< silence of the one authority or log there is: named, not refused
};

/// What one of them could do.
struct Power {
  std::string who;                     ///< party, operator, or the name of a log's key
  std::vector<std::string_view> does;  ///< "owner", "authority", "log", "witness", "mirror", …
  std::vector<Effect> silent;          ///< while it is silent for a month
  std::vector<Effect> wrong;           ///< besides, by what it signs or says
};

/// One row for each party, log, witness, mirror and operator of beacons, in this order. What can't
/// be done with everybody's help is nobody's power: the checker says it. `from`: when the charter
/// begins to hold; without it the sunset is not looked at.
[[nodiscard]] std::vector<Power> charter_powers(const Charter& charter,
                                                std::optional<UnixMillis> from = std::nullopt);

/// An effect in a few words: "nobody else licenses; grace ends after 7 d".
[[nodiscard]] std::string effect_words(const Effect& effect, Language language = Language::english);

/// The rows as a table of three columns under its title. Ends with a line feed.
[[nodiscard]] std::string print_powers(const std::vector<Power>& powers,
                                       Language language = Language::english);

}  // namespace daymark::order
