// The rules of the third edition (PROTOCOL §14.1 to §14.5). Terms, allowance and silence are
// compared with licence_model.h, and restrictions with the orders and findings that were minted.
#include <algorithm>

#include "abstraction.h"
#include "invariants.h"

#include "daymark/governor/errors.h"

namespace daymark::explore {

namespace {

using governor::DenialPeriod;
using governor::Op;
using governor::Standing;
using governor::State;
using governor::Suspension;
using order::OrderKind;

/// What has an end may end at this time, which the chip cannot rule out.
UnixMillis latest_possible(const Seen& seen) {
  return std::max(seen.host.now, seen.clock.latest);
}

/// What has an end must end at this time: signed time if it is fresh, and otherwise the tick's.
UnixMillis time_for_ends(const Seen& seen) {
  return seen.clock.fresh ? seen.clock.latest : std::max(seen.host.counted, seen.clock.earliest);
}

bool obeys(const Case& c, OrderKind kind) {
  return c.obeyed() != nullptr && c.is(Op::apply) && c.obeyed()->kind == kind;
}

bool has_restriction(const State& state, const Digest& hash) {
  return std::ranges::count(restrictions_of(state), hash) > 0;
}

/// §14.1.
void allowance_is_capped(const Case& c) {
  const std::uint64_t cap = c.after.host.licences.cap().value;
  const std::uint64_t left = allowance_left(c.after.state.lease);
  c.expect(left <= cap, "the allowance that is left never exceeds the cap");
  const governor::Lease& was = c.before.state.lease;
  const bool is_replaced = c.is(Op::accept_leaf) && was.not_after <= c.after.host.now;
  c.expect(c.is(Op::record_usage) || is_replaced || left >= std::min(allowance_left(was), cap),
           "a lower cap waits for its notice and for the end of higher licences");
}

void compare_term(const Case& c, Permitted actual, Permitted wanted) {
  c.expect(includes(actual, wanted), "no term narrows before its notice or after its correction");
  c.expect(includes(wanted, actual), "an announced term starts on time");
}

/// §14.2. The schedules are compared now and just after every start that either of them has.
void each_term_has_its_notice(const Case& c) {
  const LicenceModel chip = model_of(c.after.state, c.after.rules->bounds.licence_longest);
  for (std::size_t i = 0; i < modelled_terms; ++i) {
    const TermSchedule& actual = chip.terms[i];
    const TermSchedule& wanted = c.after.host.licences.terms[i];
    compare_term(c, actual.in_force, wanted.in_force);
    for (const TermSchedule* const schedule : {&actual, &wanted}) {
      for (const auto& one : std::span(schedule->announced).first(schedule->count))
        compare_term(c, actual.at(one.start + Millis{1}), wanted.at(one.start + Millis{1}));
    }
  }
}

/// A charter of an older edition takes over after a transfer, or when a chip steps back.
void leaving_narrows_no_term(const Case& c) {
  if (!c.after.state.current.held) return;
  for (std::size_t i = 0; i < modelled_terms; ++i) {
    const TermSchedule& wanted = c.after.host.licences.terms[i];
    c.expect(includes(permitted_by(c.after.state.current.leaf)[i], wanted.in_force),
             "leaving the third edition narrows no term before its notice");
  }
}

/// §4.2 and §12.4: `observe` frees no chip from a used-up allowance while its licence runs, or from
/// a restriction that may have started.
bool is_waived_by_observe(const Seen& seen) {
  if (seen.rules->silence.action != order::OnSilence::observe) return false;
  const governor::Lease& lease = seen.state.lease;
  const bool has_ended = std::max(seen.clock.earliest, seen.clock.latest) >= lease.not_after;
  return (has_ended || allowance_left(lease) > 0) && !may_be_restricted(seen);
}

bool is_silent(const Seen& seen) {
  return time_for_ends(seen) >= seen.host.licences.heard_at + seen.rules->silence.lapsed_longest;
}

/// §14.3.
void breaches_widen_nothing(const Case& c) {
  const Seen& is = c.after;
  const bool is_free = is.state.current.held && is.standing == Standing::observing;
  c.expect(!is_free || is_silent(is), "the terms stay until silence has lasted the longest time");
  if (!c.is(Op::permit) && !c.is(Op::permit_renew)) return;
  order::Leaf job;
  job.cluster_max = explored_world_size;
  job.job_classes = 1;
  const auto& [cluster, link, classes] = c.before.host.licences.terms;
  const bool fits = includes(cluster.in_force, permitted_by(job)[0]) &&
                    includes(classes.in_force, permitted_by(job)[2]);
  const bool applies = c.before.standing != Standing::observing;
  c.expect(!is_refused_by_terms(c.step) || (applies && !fits), "only terms in force refuse a job");
  if (!c.step.permit || !applies) return;
  job.link_megabytes_per_second = c.step.permit->link_megabytes_per_second;
  c.expect(fits && permitted_by(job)[1] == link.in_force, "a permit keeps to the terms in force");
}

/// Whether the chip replaced the charter that it had left by an amendment that was logged earlier.
bool steps_back(const Case& c) {
  return obeys(c, OrderKind::amend) && !equal(c.before.charter, c.after.charter) &&
         c.before.state.other_role == governor::OtherCharter::left &&
         c.obeyed()->charter == crypto::sha256(c.before.other);
}

/// Whether a change of the charter in this step may end the restriction.
bool is_ended_by_charter(const Case& c, const Digest& hash) {
  const bool transfers = c.before.rules->fleet != c.after.rules->fleet;
  if (transfers || c.after.rules->ends_restriction(hash)) return true;
  // What was ordered under the amendment that lost was never lawful.
  const Minted* const minted = c.mint.whole(hash);
  return steps_back(c) && minted != nullptr && minted->issued >= c.before.state.left_at;
}

Millis served_in_all(const State& state) {
  Millis out{};
  for (const governor::ServedSpan& span : std::span(state.served).first(state.served_count))
    out = out + (span.end - span.start);
  return out;
}

void suspension_stays(const Case& c, const Suspension& was, const Suspension& is) {
  const order::Bounds& bounds = c.after.rules->bounds;
  const UnixMillis until = std::min(was.until, was.binds_at + bounds.suspension_longest);
  if (is.held && is.order == was.order) {
    return c.expect(is.until == until, "a suspension keeps its end within the charter's bounds");
  }
  c.expect(!was.is_active() || c.after.state.served_count > c.before.state.served_count,
           "suspended days keep counting");
  const bool is_over = std::min(until, stated_end(was)) <= latest_possible(c.after) ||
                       served_in_all(c.after.state) >= bounds.suspension_budget;
  const bool is_ordered =
      obeys(c, OrderKind::suspend) || (obeys(c, OrderKind::resume) && !c.obeyed()->restores);
  c.expect(is_over || is_ordered || is_ended_by_charter(c, was.order),
           "a suspension outlives restorations and amendments that do not name it");
}

void policy_stays(const Case& c, const governor::Policy& was) {
  const State& is = c.after.state;
  for (const governor::Policy* const kept : {&is.policy, &is.next_policy}) {
    if (!kept->held || kept->order != was.order) continue;
    const UnixMillis until = was.until.value != 0 ? was.until : is.held_since + days(365);
    return c.expect(kept->until == until, "a policy keeps its end, or gets one");
  }
  const governor::Policy& next = c.before.state.next_policy;
  const bool is_replaced = obeys(c, OrderKind::policy) || (next.held && next.order != was.order &&
                                                           next.binds_at < c.after.clock.earliest);
  const bool is_over = was.until.value != 0 && was.until <= latest_possible(c.after);
  c.expect(is_replaced || is_over || is_ended_by_charter(c, was.order),
           "a policy outlives an amendment that does not name it");
}

/// §14.4, for everything but denials.
void restrictions_outlive_amendments(const Case& c) {
  const State& was = c.before.state;
  for (std::size_t i = 0; i < was.suspensions.size(); ++i) {
    if (was.suspensions[i].held)
      suspension_stays(c, was.suspensions[i], c.after.state.suspensions[i]);
  }
  for (const governor::Policy* const policy : {&was.policy, &was.next_policy})
    if (policy->held) policy_stays(c, *policy);
  for (const Digest& hash : restrictions_of(c.after.state)) {
    c.expect(!c.after.rules->ends_restriction(hash), "an amendment ends what it names");
    const Minted* const minted = c.mint.whole(hash);
    c.expect(!steps_back(c) || minted == nullptr || minted->issued < was.left_at,
             "what was ordered under an amendment that lost ends with it");
  }
  if (c.obeyed() == nullptr) return;
  for (const Digest& hash : c.obeyed()->carried)
    c.expect(has_restriction(c.after.state, hash), "an enrolment carries its restrictions");
}

/// A restoration without a proof could be postdated, so it counts only for a denial that had not
/// ended by its issue time.
bool is_restored(const Case& c, const DenialPeriod& denial) {
  if (!obeys(c, OrderKind::resume) || !c.obeyed()->restores) return false;
  const Minted& order = *c.obeyed();
  return denial.decided <= order.issued &&
         (!order.parts.proof.empty() || order.issued <= denial.until);
}

/// §14.5: how a denial begins, and when it must be gone.
void denials_follow_from_findings(const Case& c) {
  const order::Charter& charter = *c.after.rules;
  for (const DenialPeriod& denial : c.after.state.third.denials) {
    if (!denial.held) continue;
    const Minted* const finding = c.mint.whole(denial.finding);
    const bool is_known = has_restriction(c.before.state, denial.finding);
    const bool is_shown = c.obeyed() != nullptr && c.obeyed()->brings(denial.finding);
    const bool is_verified = finding != nullptr && finding->is_finding && (is_known || is_shown);
    c.expect(is_verified, "a denial needs a verified finding");
    if (!is_verified) continue;
    const UnixMillis start = finding->logged_at + charter.bounds.notice;
    c.expect(denial.from >= start, "a denial waits for its notice");
    c.expect(denial.until <= start + charter.silence.lapsed_longest &&
                 time_for_ends(c.after) < denial.until,
             "a denial lasts at most the longest time in lapsed");
    c.expect(c.after.clock.earliest <= denial.from || c.after.state.floor > denial.from,
             "the start of a denial is saved, so that no reset undoes it");
    c.expect(is_known || finding->issued > c.before.host.decided_until,
             "a finding counts once, and not after its restoration");
    const bool counts = c.obeyed() != nullptr && c.obeyed()->charter == c.before.rules->hash;
    c.expect(!counts || !is_restored(c, denial), "a restoration ends the denials that it covers");
    c.expect(!c.step.permit || c.before.clock.earliest + c.step.permit->life <= denial.from,
             "a permit ends before a denial");
  }
}

/// Whether the chip's denials leave no gap in what remains of this one.
bool is_still_denied(const Seen& seen, const DenialPeriod& wanted) {
  auto denials = seen.state.third.denials;
  std::ranges::sort(denials, {}, &DenialPeriod::from);
  UnixMillis covered = std::max(wanted.from, latest_possible(seen));
  for (const DenialPeriod& denial : denials)
    if (denial.held && denial.from <= covered) covered = std::max(covered, denial.until);
  return covered >= std::min(wanted.until, wanted.from + seen.rules->silence.lapsed_longest);
}

/// §14.4 and §14.5: a denial runs for its whole time, unless it is restored or named.
void denials_stay(const Case& c) {
  for (const DenialPeriod& denial : c.before.state.third.denials) {
    if (!denial.held || is_restored(c, denial) || is_ended_by_charter(c, denial.finding)) continue;
    c.expect(is_still_denied(c.after, denial),
             "only a restoration or an amendment that names it ends a denial early");
  }
  const Minted* const finding = c.step.handed;
  if (finding == nullptr || !finding->is_finding || c.step.action->sort != Sort::message) return;
  c.expect(c.accepted() || finding->charter != c.before.rules->hash ||
               c.after.state.other_role == governor::OtherCharter::waiting,
           "a lawful finding is never refused");
  const bool is_new = c.accepted() && finding->issued > c.before.host.decided_until;
  if (!is_new || is_ended_by_charter(c, finding->hash)) return;
  const UnixMillis from = finding->logged_at + c.after.rules->bounds.notice;
  c.expect(is_still_denied(c.after, {true, finding->hash, finding->issued, from, finding->until}),
           "a finding denies for its whole time");
}

/// Keeps the latest time at which a finding was decided or a logged restoration was issued.
void remember_decisions(const Seen& before, const Step& step, Actor& actor) {
  Host& host = actor.machine.host;
  const order::Charter& charter = actor.mint.charter_of(actor.machine);
  const Minted* const taken = step.verdict == Errc{} ? step.handed : nullptr;
  const bool has_changed = charter.hash != before.rules->hash;
  if (taken != nullptr && (taken->is_finding || (taken->restores && !taken->parts.proof.empty())))
    host.decided_until = std::max(host.decided_until, taken->issued);
  // The protocol does not say what a chip remembers of findings when it changes fleets or steps
  // back, and an enrolment states them itself.
  const bool is_plain_amendment = is_third(*before.rules) && charter.fleet == before.rules->fleet &&
                                  charter.revision > before.rules->revision;
  if ((has_changed && !is_plain_amendment) || before.state.life != actor.state().life)
    host.decided_until = actor.state().third.findings_until;
}

}  // namespace

bool is_denied(const Seen& seen) {
  return std::ranges::any_of(seen.state.third.denials, [&](const DenialPeriod& denial) {
    return denial.held && seen.clock.earliest > denial.from;
  });
}

bool may_be_restricted(const Seen& seen) {
  if (seen.clock.fresh) return is_denied(seen) || seen.state.active() != nullptr;
  const auto is_pending = [](const Suspension& one) { return one.held && !one.ended_early; };
  return std::ranges::any_of(seen.state.third.denials, &DenialPeriod::held) ||
         std::ranges::any_of(seen.state.suspensions, is_pending);
}

bool is_refused_by_terms(const Step& step) {
  return step.verdict == errc::gov_cluster || step.verdict == errc::gov_job_class;
}

Standing third_edition_standing_after_grace(const Seen& seen, bool is_lapse_over) {
  if (!is_lapse_over && !is_waived_by_observe(seen)) return Standing::lapsed;
  return is_silent(seen) ? Standing::observing : Standing::grace;
}

void check_third_edition(const Case& c) {
  if (c.after.state.life != governor::Life::enrolled) return;
  c.expect(c.after.state.third.applies == is_third(*c.after.rules),
           "the charter in force decides which edition applies");
  if (!is_third(*c.after.rules)) {
    if (is_third(*c.before.rules)) leaving_narrows_no_term(c);
    return;
  }
  for (const auto rule :
       {allowance_is_capped, each_term_has_its_notice, breaches_widen_nothing,
        restrictions_outlive_amendments, denials_follow_from_findings, denials_stay})
    rule(c);
}

void remember_third_edition(const Seen& before, const Step& step, Actor& actor) {
  const order::Charter& charter = actor.mint.charter_of(actor.machine);
  const governor::ClockReading clock = actor.machine.governor().clock();
  Host& host = actor.machine.host;
  const UnixMillis counted =
      std::max(before.host.counted, before.clock.earliest) + (host.tick - before.host.tick);
  host.counted = clock.fresh || step.action->sort == Sort::reset ? clock.earliest : counted;
  if (!is_third(*before.rules) && !is_third(charter)) return;
  const bool has_leaf = step.action->leaf && step.verdict == Errc{};
  if (!is_third(*before.rules)) {
    // A leaf whose logged time makes the amendment bind is still taken under the older rules.
    host.licences =
        model_of(has_leaf ? actor.state() : before.state, charter.bounds.licence_longest);
  } else if (has_leaf) {
    const order::Leaf leaf = actor.mint.leaf_content(*step.action->leaf, actor.machine);
    host.licences.accept(leaf, whole_second(host.now), charter.bounds.notice);
  }
  host.licences.advance(clock.earliest);
  remember_decisions(before, step, actor);
}

}  // namespace daymark::explore
