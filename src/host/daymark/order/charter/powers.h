// What each party and server operator of a charter could do alone, and how soon (PROTOCOL §1.2).
//
// The model removes one actor from all its quorums, and lists what then becomes impossible and what
// that actor's signature can do alone. The delays follow from the charter's bounds. All servers of
// one operator (check.h) fail together, and so do f beacon operators. The checker's findings about
// single parties come from this model.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/order/charter/check.h"

namespace daymark::order {

/// What can happen to an honest GPU or its fleet. The values up to `false_time` are harmful.
enum class Plight : std::uint8_t {
  unlicensed,  ///< nobody else can issue licences, so grace ends V-R+G after the last renewal
  unlogged,    ///< nothing enters the log, licences included
  untimed,     ///< too few beacon operators respond, so a restarted GPU has only its grace
  sunset,      ///< the charter can't be renewed in time, and every chip is released
  restricted,  ///< one signature meets the quorum of a restriction
  released,    ///< one signature meets the quorum of a release
  false_time,  ///< it controls the GPUs' time, so restrictions begin at once
  unmirrored,  ///< only licences can take effect
  unamended,   ///< the charter stays as it is
  narrowed,    ///< its licences may permit less, after their notice
  resumed,     ///< it ends suspensions
};

/// "unlicensed", …: the word in JSON.
[[nodiscard]] std::string_view name_of(Plight plight);

struct Effect {
  Plight plight = Plight::unamended;
  /// The shortest time until it happens. It is empty if nothing stops or begins.
  std::optional<Millis> after = {};   // NOLINT(readability-redundant-member-init)
  OrderKind kind = OrderKind::amend;  ///< of `restricted`
  /// The rule of the second edition that forbids it.
  std::optional<CharterFinding> breaks = {};  // NOLINT(readability-redundant-member-init)
  bool stands_alone = false;  ///< an outage of the only authority or log, which is allowed
};

/// What one party or operator could do alone.
struct Power {
  std::string who;                     ///< party, operator, or the name of a log's key
  std::vector<std::string_view> does;  ///< "owner", "authority", "log", "witness", "mirror", …
  std::vector<Effect> silent;          ///< the effects of a month's outage
  std::vector<Effect> wrong;           ///< the effects of what it signs or reports
};

/// One row for each party, log, witness, mirror and beacon operator, in this order. A quorum that
/// cannot be met at all is left to the checker. `from` is when the charter takes effect. Without
/// it, the sunset is not checked.
[[nodiscard]] std::vector<Power> charter_powers(const Charter& charter,
                                                std::optional<UnixMillis> from = std::nullopt);

/// An effect in a few words: "nobody else licenses; grace ends after 7 d".
[[nodiscard]] std::string effect_words(const Effect& effect, Language language = Language::english);

/// The rows as a table of three columns under its title. Ends with a line feed.
[[nodiscard]] std::string print_powers(const std::vector<Power>& powers,
                                       Language language = Language::english);

}  // namespace daymark::order
