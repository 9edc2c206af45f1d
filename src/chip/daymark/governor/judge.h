// The rules that say what a chip may do now (PROTOCOL §4 to §6). Pure functions.
#pragma once

#include "daymark/governor/restrictions.h"
#include "daymark/governor/state.h"

namespace daymark::governor {

struct Judgement {
  Standing standing = Standing::unprovisioned;
  Errc reason{};  ///< 0 where nothing is held back
};

/// What the judgement rests on beside the state.
struct Facts {
  ClockReading clock;
  Millis grace;                           ///< all that is left of it, reserved or not
  FenceResult fence = FenceResult::none;  ///< of the licence in force
  bool silence_observes = false;          ///< the charter's on_silence
  bool lapse_over = false;                ///< the longest time in `lapsed` has passed
  bool silence_over =
      false;  ///< third edition: no leaf was logged for the longest time in `lapsed`
};

[[nodiscard]] Judgement judge(const State& state, const Facts& facts);

/// Why the licence doesn't count now; 0 where it does: errc::gov_time_unknown,
/// errc::gov_licence_ended, errc::gov_licence_ahead, errc::gov_allowance, or errc::gov_fence_stale
/// and errc::gov_fence_outside. Each costs grace first: delay can't incriminate (principle 5).
[[nodiscard]] Errc licence_fault(const State& state, const Facts& facts);

/// G, or twice G where the charter answers silence with extended grace.
[[nodiscard]] Millis grace_of(const order::Charter& charter);

/// Whether the terms of `newer` take nothing away that those of `older` permit (PROTOCOL §2.4).
/// Fences and lists of programs count as no narrower only where they are the same, or none.
[[nodiscard]] bool nowhere_narrower(const order::Leaf& newer, const order::Leaf& older);

/// Whether a licence permits no work at all: it is void.
[[nodiscard]] bool permits_nothing(const order::Leaf& leaf);

/// The rules for a licence by itself, for whoever drafts, signs or accepts it: no longer than the
/// charter allows, and begun no later than such a span after it was logged; not void.
/// Errors: errc::gov_leaf_validity, errc::gov_leaf_ahead, errc::gov_licence_void.
[[nodiscard]] Result<void> check_licence(const order::Leaf& leaf, const order::Bounds& bounds,
                                         UnixMillis logged_at);

/// Widens the lease to the leaf's span, and adds its allowance for the share of that span which is
/// new. A gap between both counts as covered: nothing is taken away by a grant. A lease that is
/// over gives way to one that begins later. Work beyond the allowance stays charged, up to
/// `overdraft_max` (PROTOCOL §12.4).
void prolong(Lease& lease, const order::Leaf& leaf, const ClockReading& clock,
             TeraOps overdraft_max = {});

/// Puts a leaf's terms where they belong: in force at once where they are nowhere narrower than
/// what the chip may do today, else behind the notice that ends at `notice_end` and no sooner than
/// the licence begins. While terms wait, only terms nowhere narrower than they take their place,
/// and begin when they would have. In the third edition each term waits by itself (PROTOCOL §14.2).
/// True where they are all in force.
[[nodiscard]] bool enter_terms(State& state, const order::Leaf& leaf, UnixMillis notice_end);

/// Moves on to the terms that wait once their notice is over. True where it did.
[[nodiscard]] bool promote(State& state, const ClockReading& clock);

}  // namespace daymark::governor
