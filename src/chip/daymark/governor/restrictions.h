// Suspensions: when they bind and when they end (PROTOCOL §2). Plain functions over the state.
//
// There is one place for the fleet's and one for the chip's own. Of each the latest issued counts,
// and only one binds at a time.
#pragma once

#include "daymark/governor/state.h"
#include "daymark/order/appeal.h"
#include "daymark/order/proven.h"

namespace daymark::governor {

/// PROTOCOL §5: a restriction starts once `earliest` passes its start…
[[nodiscard]] inline bool has_started(UnixMillis start, const ClockReading& clock) {
  return clock.earliest > start;
}

/// …and whatever ends is over once `latest` has reached its end. Without fresh time nothing is.
[[nodiscard]] inline bool is_over(UnixMillis end, const ClockReading& clock) {
  return clock.fresh && clock.latest >= end;
}

/// Whether an order is later than what its place holds. Two of one second are told apart by their
/// hashes, for all chips alike.
[[nodiscard]] bool is_later(const order::Order& order, const Mark& mark);

/// When it ends: as ordered, as the charter allows, or at the term of an appeal that nobody
/// confirmed in time.
[[nodiscard]] UnixMillis end_of(const Suspension& suspension);

/// Puts an announced suspension into its place. The one before ends at once. `clock` is now. False
/// where a resume that was issued later has lifted it already.
[[nodiscard]] bool announce_suspension(State& state, const order::ProvenOrder& proven,
                                       const ClockReading& clock, Millis notice);

/// How much suspension the charter still allows at `at`: S less what was served in the 365 days
/// before.
[[nodiscard]] Millis suspension_budget(const State& state, const order::Bounds& bounds,
                                       UnixMillis at);

/// Begins one that is due, or drops one whose time is over before it could begin. True where
/// something changed.
[[nodiscard]] bool begin_suspension(State& state, const order::Bounds& bounds,
                                    const ClockReading& clock);

/// Ends the one that binds as of `at` and enters it into what was served. Another that was
/// announced meanwhile gets its whole notice from then on: no notice runs during a suspension
/// (PROTOCOL §2.5).
void end_suspension(State& state, UnixMillis at, Millis notice);

/// A `resume`: one for the fleet lifts the fleet's suspension, one for the chip both, as far as
/// they were issued no later; without a proof only such as would still stand when it was issued.
/// True where there was one.
[[nodiscard]] bool lift_suspensions(State& state, const order::ProvenOrder& resume,
                                    const ClockReading& clock, Millis notice);

/// A proven appeal (PROTOCOL §2.8): the suspension that it names ends at the term, logged time +
/// appeal time, unless it is confirmed. Returns the term; the same appeal again changes nothing.
/// Errors: errc::gov_appeal_moot, errc::gov_appealed for a second appeal.
[[nodiscard]] Result<UnixMillis> enter_appeal(State& state, const order::ProvenAppeal& appeal,
                                              Millis appeal_time);

/// The term of this appeal if the chip holds it already, or 0. Nothing is verified.
[[nodiscard]] UnixMillis term_of_appeal(const State& state, ByteView envelope);

/// An order that confirms the appealed suspension of one scope. It may come before the appeal, and
/// after the term as well: the logged time counts, so that a host gains nothing by its delay.
/// False where it is known, or nothing stands in this place.
[[nodiscard]] bool confirm_suspension(State& state, const order::ProvenOrder& proven,
                                      ByteView appeal);

}  // namespace daymark::governor
