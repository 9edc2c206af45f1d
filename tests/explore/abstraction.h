// The abstraction: what of a chip's concrete state decides what it will do.
//
// Two concrete states are the same abstract state when all of this agrees:
//
//   life, enrolment nonce drawn; which charter holds (first or later revision, first or other
//   fleet), what the other charter is, and when it binds;
//   whether the true time stands on a full unit or an instant before one;
//   the chip's clock: fresh, how much longer, earliest and latest and the saved floor relative to
//   the true time;
//   of each place whether the latest order was issued within this second;
//   the lease: start and end relative to the true time, whether it is overdrawn, used up or about
//   to be; the terms in force and those that wait, and when they begin; denial; request
//   outstanding; whether any usage was counted; grace left and reserved, capped at 4 s; emergency
//   time granted; suspension of the fleet and of the chip: announced, active, ended by an appeal;
//   start, end, length, rest by the chip's tick, how much of it by earliest; term of an appeal,
//   confirmed; when the last one ended; policy and firmware in force and waiting; what is left of
//   the year's suspensions, and how far what was served reaches beyond the true time, earliest and
//   the saved floor; lapsed since when; running permit and its rest; session with beacon 0; what
//   the host holds: an order kept back, an order to replay.
//
// Where the charter in force or the waiting one is of the third edition, also: the editions and the
// bounds that an amendment can shorten; which restrictions the charters name; the exact allowance
// and its caps; each term with its announcements; the end of silence; the denials, and which
// findings and restorations can still affect them; the time that the chip counts by its tick.
//
// Left out, because nothing is decided by it: keys, nonces, salts, hashes (each names one order,
// and stands in one place alone), positions, the chain of what was taken, counters and numbers
// (save counter, leaf numbers, refusals), the ledger's content, and working memory. Relative times
// are cut off where a longer span decides nothing: see `relative` in abstraction.cc for each. The
// test "EqualAbstractStatesBehaveAlike" holds this against the machine.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "actions.h"

namespace daymark::explore {

/// The abstract state of the actor's machine, as bytes that can be compared.
[[nodiscard]] std::string abstraction(Actor& actor);

/// The same without what only the third edition adds.
[[nodiscard]] std::string older_abstraction(Actor& actor);

/// Whether the charter in force or the waiting one is of the third edition.
[[nodiscard]] bool knows_third_edition(Actor& actor);

/// One part of an abstract state: a span of time, or a flag or count.
struct Word {
  std::int64_t value = 0;
  bool span = false;

  friend bool operator==(const Word&, const Word&) = default;
};

[[nodiscard]] std::vector<Word> words_of(std::string_view state);

/// An order that was announced and has not bound.
struct Waiting {
  order::OrderKind kind = order::OrderKind::suspend;
  order::Stream stream = order::Stream::fleet;
  Digest order{};
  UnixMillis binds_at;
};

[[nodiscard]] std::vector<Waiting> waiting_of(const governor::State& state);

/// Whether the chip holds an order of this second from its previous charter. A new order of its
/// kind would be ranked against it by hash, which the abstraction leaves out, so none is tried.
[[nodiscard]] bool has_tied_order(Actor& actor);

/// The hashes of the suspensions, policies and findings that the chip holds, in this order.
[[nodiscard]] std::vector<Digest> restrictions_of(const governor::State& state);

/// The end of a suspension by arithmetic of its own: as ordered, as the charter allows, or at the
/// term of an appeal that was not confirmed in time.
[[nodiscard]] UnixMillis stated_end(const governor::Suspension& suspension);

/// What the abstract state holds to the second, exactly.
struct RoundedSpans {
  Millis rest;    ///< of the suspension, by the chip's tick; 0 without one
  Millis length;  ///< of the suspension from its start to its end
  Millis served;  ///< from its start to earliest
  Millis budget;  ///< what is left of the year's suspensions
};

[[nodiscard]] RoundedSpans rounded_spans(Actor& actor);

/// How far grace (left, reserved, saved) and what is left of the year's suspensions, where it
/// counts by the millisecond, lie off whole seconds; the most of them. A chip gets there an instant
/// at a time: a reset between a licence and the next save, or a suspension lifted right after its
/// start, takes one each, and all else is as it was.
[[nodiscard]] Millis off_seconds(Actor& actor);

/// All grace, reserved or not; by asking the chip.
[[nodiscard]] Millis grace_of(Actor& actor);

/// What the lease still allows.
[[nodiscard]] std::uint64_t allowance_left(const governor::Lease& lease);

/// Whether the chip counts its time in `lapsed`.
[[nodiscard]] bool is_lapsed(Actor& actor);

}  // namespace daymark::explore
