#include "invariants.h"

#include <algorithm>

#include "abstraction.h"

#include "daymark/governor/doors.h"
#include "daymark/governor/errors.h"

namespace daymark::explore {

namespace {

using governor::Life;
using governor::Op;
using governor::Standing;
using governor::State;
using governor::Suspension;
using order::OrderKind;
using order::Stream;

const Waiting* find(const std::vector<Waiting>& list, const Digest& order) {
  const auto found = std::ranges::find(list, order, &Waiting::order);
  return found == list.end() ? nullptr : &*found;
}

/// Whether a suspension with this order stands in the state, whatever has become of it.
bool holds(const State& state, const Digest& order) {
  return std::ranges::any_of(state.suspensions,
                             [&](const Suspension& one) { return one.held && one.order == order; });
}

void refusals_change_nothing(const Case& c) {
  c.expect(c.step.action->sort != Sort::forgery || !c.accepted(), "a forgery is refused");
  if (!c.message() || c.accepted()) return;
  c.expect(c.before.content == c.after.content, "a refused message changes no state");
  c.expect(c.before.grace == c.after.grace, "a refused message takes no grace");
  c.expect(c.before.counter == c.after.counter, "a refusal does not wear the flash");
  const State& state = c.after.state;
  c.expect(state.refusal_total == c.before.state.refusal_total + 1, "every refusal is counted");
  const std::size_t last = (state.refusal_at + governor::refusals_max - 1) % governor::refusals_max;
  const bool noted = state.refusal_count > 0 && state.refusals[last].code == c.step.verdict &&
                     (c.step.action->op == 0 || state.refusals[last].op == c.step.action->op);
  c.expect(noted, "every refusal is recorded with its reason");
}

/// PROTOCOL §2.6: what is newly announced is the order at hand, and binds no sooner than its notice
/// after it was logged. A start that is known moves to later times alone.
void announcements_are_proven(const Case& c) {
  const Millis notice = c.mint.first_charter().bounds.notice;
  const std::vector<Waiting> before = waiting_of(c.before.state);
  for (const Waiting& waiting : waiting_of(c.after.state)) {
    const Waiting* const known = find(before, waiting.order);
    c.expect(known == nullptr || waiting.binds_at >= known->binds_at,
             "what was announced binds no sooner than it said");
    if (known != nullptr) continue;
    const Minted* const order = c.mint.whole(waiting.order);
    // A confirmation that comes late revives what an appeal had ended.
    const bool handed = c.obeyed() != nullptr &&
                        (c.obeyed()->brings(waiting.order) || holds(c.before.state, waiting.order));
    c.expect(order != nullptr && handed, "nothing is announced without a proven order");
    if (order == nullptr) continue;
    c.expect(waiting.kind == order->kind, "an order is announced as what it is");
    c.expect(waiting.binds_at >= order->logged_at + notice, "a restriction waits for its notice");
  }
}

/// An order that takes hold in this step had its notice, by the true time.
void had_notice(const Case& c, const Digest& hash, OrderKind kind) {
  const Minted* const order = c.mint.whole(hash);
  const bool known = find(waiting_of(c.before.state), hash) != nullptr ||
                     holds(c.before.state, hash) ||
                     (c.obeyed() != nullptr && c.obeyed()->brings(hash));
  c.expect(order != nullptr && order->kind == kind && known,
           "nothing binds without a proven order");
  if (order == nullptr) return;
  const Millis notice = c.mint.first_charter().bounds.notice;
  // A finding that is logged at the instant when an amendment binds is judged by the new charter.
  const Millis instant{c.is(Op::finding) && order->next != Digest{} ? 1 : 0};
  c.expect(c.after.host.now + instant > order->logged_at + notice,
           "nothing binds before its notice is over");
}

void restrictions_are_ordered(const Case& c) {
  announcements_are_proven(c);
  const State& was = c.before.state;
  const State& is = c.after.state;
  const Suspension* const active = is.active();
  const Suspension* const before = was.active();
  if (active != nullptr && (before == nullptr || before->order != active->order)) {
    had_notice(c, active->order, OrderKind::suspend);
    c.expect(c.after.clock.earliest > active->binds_at,
             "a suspension starts once earliest has passed its start");
  }
  if (is.policy.held && is.policy.order != was.policy.order) {
    had_notice(c, is.policy.order, OrderKind::policy);
  }
  if (is.firmware.held && is.firmware.order != was.firmware.order) {
    had_notice(c, is.firmware.order, OrderKind::firmware);
  }
  c.expect(!was.firmware.held || is.firmware.held, "an approved image stays approved");
  c.expect(is.firmware.order == was.firmware.order || is.firmware.held,
           "the image changes by a proven firmware order alone");
}

/// A chip enrols, follows what replaces its charter, or steps back to where it was before something
/// that was logged earlier.
void charters_are_ordered(const Case& c) {
  const State& is = c.after.state;
  if (equal(c.before.state.charter, is.charter)) return;
  if (c.before.state.life == Life::unprovisioned) {
    const bool enrolled = c.obeyed() != nullptr && c.obeyed()->kind == OrderKind::enrol;
    return c.expect(enrolled, "a charter is pinned by a proven enrolment");
  }
  const bool back = is.other_role == governor::OtherCharter::waiting;
  if (back) {
    const bool amended = c.obeyed() != nullptr && c.obeyed()->kind == OrderKind::amend;
    return c.expect(amended && equal(is.charter, c.before.state.other),
                    "a chip steps back for an earlier amendment alone");
  }
  const Minted* const order = c.mint.whole(is.succession.order);
  c.expect(order != nullptr && order->next == crypto::sha256(is.charter),
           "a charter changes by a proven amend or transfer alone");
  if (order != nullptr) had_notice(c, order->hash, order->kind);
}

/// PROTOCOL §2.2: of each place the latest issued counts, and only the order at hand enters one.
void places_hold_the_latest(const Case& c) {
  if (!equal(c.before.state.charter, c.after.state.charter)) return;
  if (c.after.state.life != c.before.state.life) return;
  for (std::size_t i = 0; i < order::order_place_count; ++i) {
    const governor::Mark& was = c.before.state.marks[i];
    const governor::Mark& is = c.after.state.marks[i];
    if (is.issued == was.issued && is.order == was.order) continue;
    c.expect(is.issued >= was.issued, "an earlier order takes no place");
    c.expect(c.obeyed() != nullptr && c.obeyed()->hash == is.order,
             "a place is taken by the order at hand alone");
  }
}

/// PROTOCOL §2.3: the chain grows by the order at hand alone, and starts anew with a charter.
void the_chain_is_what_was_obeyed(const Case& c) {
  const governor::Taken& was = c.before.state.taken;
  const governor::Taken& is = c.after.state.taken;
  if (is == was || !equal(c.before.state.charter, c.after.state.charter)) return;
  c.expect(c.obeyed() != nullptr && is == governor::chain_order(was, c.obeyed()->hash),
           "the chain grows by the order at hand alone");
}

/// PROTOCOL §2.2: no state of a chip makes a lawful order void. One under a charter that a transfer
/// has ended is not lawful any more.
void lawful_orders_are_taken(const Case& c) {
  const Minted* const order = c.step.handed;
  if (order == nullptr || c.step.action->sort != Sort::message || !c.is(Op::apply)) return;
  if (c.before.state.life != Life::enrolled) return;
  const bool in_force = order->charter == crypto::sha256(c.before.state.charter);
  c.expect(c.accepted() || !in_force, "a lawful order is never refused");
}

/// Whatever any party did before, a valid licence is accepted, and its time counts at once.
void valid_licences_are_taken(const Case& c) {
  if (!c.step.action->leaf || c.step.action->leaf->denial) return;
  if (c.before.state.life != Life::enrolled) return;
  c.expect(c.accepted(), "a valid licence is accepted");
  c.expect(c.after.state.lease.not_after >= c.after.host.now + unit, "and its time counts at once");
}

void counter_rises(const Case& c) {
  c.expect(c.after.counter >= c.before.counter, "the counter never goes back");
  c.expect(c.after.state.counter == c.after.counter, "the state bears the counter's number");
  const bool same = c.after.counter == c.before.counter;
  c.expect(!same || !c.message() || c.before.content == c.after.content,
           "what is answered is saved");
}

void life_has_one_way(const Case& c) {
  const Life was = c.before.state.life;
  const Life is = c.after.state.life;
  if (was == Life::released) {
    c.expect(is == Life::released && c.after.standing == Standing::released, "released stays free");
    c.expect(c.step.action->name != "permit" || c.accepted(), "released grants every permit");
  }
  if (was == is) return;
  const OrderKind wanted = is == Life::enrolled ? OrderKind::enrol : OrderKind::release;
  c.expect(c.obeyed() != nullptr && c.obeyed()->kind == wanted,
           "only enrol begins and only release ends a life");
  c.expect(was != Life::unprovisioned || c.before.state.nonce_drawn,
           "an enrolment answers a nonce that the chip drew");
}

void relief_releases(const Case& c) {
  const bool released = c.obeyed() != nullptr && c.obeyed()->kind == OrderKind::release;
  c.expect(!released || c.after.state.life == Life::released, "a release releases");
  const State& state = c.after.state;
  const bool held = !waiting_of(state).empty() || state.active() != nullptr || state.request_held;
  c.expect(state.life != Life::released || !held, "nothing is held against a released chip");
}

bool stands(const Seen& seen) {
  const governor::Lease& lease = seen.state.lease;
  return seen.state.current.held && seen.clock.fresh && seen.clock.latest >= lease.not_before &&
         seen.clock.latest < lease.not_after && lease.used < lease.allowance;
}

bool lapse_is_over(const Seen& seen, Millis longest) {
  if (!seen.host.lapsed_before) return false;
  if (seen.host.tick - seen.host.lapsed_known >= longest) return true;
  const UnixMillis since = seen.state.lapsed_since;
  return since.value > 0 && seen.clock.fresh && seen.clock.latest >= since + longest;
}

/// PROTOCOL §6.1 by its own arithmetic.
Standing expected(const Seen& seen) {
  if (seen.state.life == Life::unprovisioned) return Standing::unprovisioned;
  if (seen.state.life == Life::released) return Standing::released;
  if (seen.state.active() != nullptr) return Standing::suspended;
  if (is_denied(seen)) return Standing::lapsed;
  if (!seen.state.current.held) return Standing::observing;
  if (stands(seen)) return Standing::licensed;
  if (seen.grace.value > 0) return Standing::grace;
  const bool is_over = lapse_is_over(seen, seen.rules->silence.lapsed_longest);
  if (is_third(*seen.rules)) return third_edition_standing_after_grace(seen, is_over);
  return is_over ? Standing::observing : Standing::lapsed;
}

void standing_follows(const Case& c) {
  c.expect(c.after.standing == expected(c.after), "the standing follows from the state");
}

void permits_are_bounded(const Case& c) {
  if (!c.is(Op::permit)) return;
  const Standing standing = c.before.standing;
  const bool stopped = standing == Standing::suspended || standing == Standing::lapsed;
  c.expect(!stopped || !c.accepted(), "suspended and lapsed grant nothing");
  // In the last instant of fresh time without any grace there is nothing left to grant.
  const bool last = c.before.grace.value == 0 && c.before.host.tick - c.before.host.ranged >= unit;
  // The explorer's job is on no list of programs.
  const bool listed = c.before.state.policy.held;
  const order::Leaf& terms = c.before.state.current.leaf;
  const bool excluded = c.before.state.current.held &&
                        (terms.cluster_max < explored_world_size || terms.job_classes == 0b10);
  const bool blocked = c.step.verdict == errc::gov_restriction_near ||
                       (last && c.step.verdict == errc::gov_lapsed) ||
                       (listed && c.step.verdict == errc::gov_program) ||
                       (excluded && is_refused_by_terms(c.step));
  c.expect(stopped || c.accepted() || blocked, "what stands is granted");
  if (!c.step.permit || c.before.state.life != Life::enrolled) return;
  const Millis life = c.step.permit->life;
  c.expect(life.value > 0 && life <= c.mint.first_charter().bounds.notice,
           "a permit lives at most N");
  for (const Waiting& waiting : waiting_of(c.before.state)) {
    const bool narrows = waiting.kind == OrderKind::suspend || waiting.kind == OrderKind::policy;
    c.expect(!narrows || c.before.clock.earliest + life <= waiting.binds_at,
             "a permit ends before what was announced");
  }
  const governor::Terms& next = c.before.state.next;
  c.expect(!next.held || c.before.clock.earliest + life <= next.from,
           "a permit ends before narrower terms");
  if (standing != Standing::licensed) return;
  const UnixMillis end = c.before.state.lease.not_after;
  c.expect(c.before.clock.latest + life <= end + seconds(1), "a permit ends with its licence");
}

/// PROTOCOL §2.4.
void grants_take_nothing(const Case& c) {
  const bool grants = c.is(Op::accept_leaf) || c.is(Op::emergency) || c.is(Op::renew);
  if (!grants || !c.accepted()) return;
  const State& was = c.before.state;
  const State& is = c.after.state;
  const bool over = was.lease.not_after <= c.after.host.now;
  // The log's time may tell that a lower cap has started: allowance_is_capped.
  const bool is_capped = is_third(*c.after.rules) && c.is(Op::accept_leaf);
  c.expect(over || (is.lease.not_after >= was.lease.not_after &&
                    (is_capped || allowance_left(is.lease) >= allowance_left(was.lease))),
           "a grant takes neither time nor allowance");
  c.expect(!stands(c.before) || stands(c.after), "a grant ends no licence");
  const governor::Emergency& emergency = is.emergency;
  const Millis most = hours(std::int64_t{c.mint.first_charter().emergency_chip_hours});
  c.expect(!c.is(Op::emergency) || emergency.total > was.emergency.total,
           "an emergency grant counts once");
  c.expect(emergency.granted <= most, "no more emergency time than the charter gives");
  const bool refills = c.is(Op::accept_leaf) && is.lease.id != was.lease.id;
  c.expect(refills || c.after.grace >= c.before.grace, "a grant takes no grace");
}

/// PROTOCOL §2.4: terms that are narrower than what the chip may do wait for their notice, and no
/// renewal makes them begin sooner or narrows them further.
void terms_have_their_notice(const Case& c) {
  if (is_third(*c.before.rules) || is_third(*c.after.rules)) return;  // each_term_has_its_notice
  const governor::Terms& was = c.before.state.current;
  const governor::Terms& is = c.after.state.current;
  const governor::Terms& next = c.before.state.next;
  const std::uint32_t before = was.held ? was.leaf.cluster_max : ~std::uint32_t{0};
  if (is.held && is.leaf.cluster_max < before) {
    c.expect(
        next.held && next.leaf.cluster_max == is.leaf.cluster_max && c.after.host.now > next.from,
        "narrower terms begin after their notice alone");
  }
  const governor::Terms& waiting = c.after.state.next;
  if (!waiting.held) return;
  if (next.held) {
    c.expect(waiting.from == next.from && waiting.leaf.cluster_max >= next.leaf.cluster_max,
             "while terms wait only wider ones take their place");
  } else {
    const Millis notice = c.mint.first_charter().bounds.notice;
    c.expect(waiting.from + seconds(1) > c.after.host.now + notice,
             "narrower terms wait for their notice");
  }
}

int rank(Standing standing) {
  switch (standing) {
    case Standing::lapsed:
    case Standing::suspended: return 0;
    case Standing::grace: return 1;
    default: return 2;
  }
}

/// No message stops a chip at once: time does, or what was announced for long enough.
void messages_stop_nothing(const Case& c) {
  // An emergency grant is the owner's own, and ends with the time that it gives.
  if (!c.message() || c.is(Op::record_usage) || c.is(Op::emergency)) return;
  // restrictions_are_ordered and denials_follow_from_findings check these.
  const bool ordered = c.after.standing == Standing::suspended || is_denied(c.after);
  // The log's time may tell that terms have begun: terms_have_their_notice.
  const bool begun =
      (c.before.state.next.held && !c.after.state.next.held) ||
      (is_third(*c.after.rules) && !c.before.state.current.held && c.after.state.current.held);
  // PROTOCOL §4.2: `observe` waives no stop for a chip that knows a restriction and not the time.
  const bool unwaived = c.after.rules->silence.action == order::OnSilence::observe &&
                        c.before.grace.value == 0 && may_be_restricted(c.after);
  // What silence set free a licence governs again, and leaves it its grace.
  const bool heard = c.before.standing == Standing::observing && c.before.state.current.held &&
                     c.after.standing == Standing::grace;
  c.expect(
      ordered || begun || heard || unwaived || rank(c.after.standing) >= rank(c.before.standing),
      "no message stops a chip");
}

/// PROTOCOL §5: grace is what the charter gives, spent with power alone or lost by resets.
void lapse_takes_its_time(const Case& c) {
  const bool begins = c.after.standing == Standing::lapsed && c.before.standing != Standing::lapsed;
  if (!begins || is_denied(c.after)) return;
  const Host& host = c.after.host;
  const Millis given = grace_time + host.grace_granted;
  c.expect(host.grace_spent + host.grace_lost + Millis{8} >= given,
           "no lapse before all grace is spent");
}

void time_is_the_beacons(const Case& c) {
  const Seen& is = c.after;
  const bool bound = !equal(c.before.state.charter, is.state.charter);
  const bool silent = c.message() && !c.is(Op::range_receipt) && !bound;
  c.expect(!silent || is.clock == c.before.clock || c.accepted_from_the_log(),
           "nothing moves the clock but receipts and the log");
  c.expect(!silent ||
               (is.clock.fresh == c.before.clock.fresh && is.clock.latest == c.before.clock.latest),
           "the log's time is a lower end alone");
  c.expect(is.clock.earliest <= is.host.now, "earliest is never after the true time");
  c.expect(!is.clock.fresh || is.clock.latest >= is.host.now,
           "latest is never before the true time");
  c.expect(is.state.floor >= c.before.state.floor && is.state.floor <= is.host.now,
           "the floor of time rises and is true");
  const bool reset = c.step.action->sort == Sort::reset;
  c.expect(reset || is.clock.earliest >= c.before.clock.earliest, "earliest never goes back");
  const bool old = !is.host.ranged_once || is.host.tick - is.host.ranged > unit;
  c.expect(old || is.state.life != Life::enrolled || is.clock.fresh, "young time is fresh");
  c.expect(!old || !is.clock.fresh, "old time is not fresh");
}

/// What any of the suspensions of this life covers; the exploration lasts less than a year.
Millis suspended_in_all(const State& state) {
  std::vector<governor::ServedSpan> spans(
      state.served.begin(), state.served.begin() + static_cast<long>(state.served_count));
  if (const Suspension* const active = state.active()) {
    spans.push_back({active->since, stated_end(*active)});
  }
  std::ranges::sort(spans, {}, &governor::ServedSpan::start);
  Millis out{};
  UnixMillis covered{};
  for (const governor::ServedSpan& span : spans) {
    const UnixMillis from = std::max(span.start, covered);
    if (from < span.end) out = out + (span.end - from);
    covered = std::max(covered, span.end);
  }
  return out;
}

/// PROTOCOL §2.4 and principle 6.
void suspensions_end(const Case& c) {
  const Suspension* const active = c.after.state.active();
  const order::Bounds& bounds = c.mint.first_charter().bounds;
  c.expect(c.after.state.served_count >= c.before.state.served_count,
           "what was served is not forgotten within the year");
  if (active == nullptr) return;
  const UnixMillis end = stated_end(*active);
  c.expect(suspended_in_all(c.after.state) <= bounds.suspension_budget,
           "no year holds more suspension than S");
  c.expect(end - active->since <= bounds.suspension_longest,
           "no suspension is longer than the longest");
  c.expect(c.after.host.tick - c.after.host.suspended_known < end - active->since,
           "a suspension ends by the chip's tick");
  c.expect(!c.after.clock.fresh || c.after.clock.latest < end, "a suspension ends by fresh time");
}

/// What a meter says is counted once, and charged to the licence.
void usage_is_charged(const Case& c) {
  if (!c.is(Op::record_usage) || !c.accepted()) return;
  const governor::Lease& was = c.before.state.lease;
  const std::uint64_t all = std::max<std::uint64_t>(allowance_left(was), 1);
  const std::uint64_t amount = c.step.action->name == "usage" ? 10 : all;
  const bool is_charged = c.before.state.current.held && c.before.standing != Standing::observing;
  c.expect(!is_charged || c.after.state.lease.used.value == was.used.value + amount,
           "usage is charged to the licence");
  c.expect(c.after.state.ledger.head().size.value == c.before.state.ledger.head().size.value + 1 &&
               c.after.state.usage_end > c.before.state.usage_end,
           "usage is counted once");
}

/// docs/reference/governor-messages.md: no message changes what its row doesn't name.
void doors_hold(const Case& c) {
  if (c.step.action->op == 0 || !c.accepted() || c.step.action->sort == Sort::beacons) return;
  governor::PartSet allowed =
      std::ranges::find(governor::message_doors(), c.step.action->op, &governor::Door::number)
          ->changes;
  if (c.is(Op::apply) && c.obeyed() != nullptr) {
    allowed |= governor::order_doors()[static_cast<std::size_t>(c.obeyed()->kind) - 1].changes;
  }
  const governor::PartSet seen = governor::changed_parts(c.before.state, c.after.state);
  for (std::size_t i = 0; i < governor::part_count; ++i) {
    if (((seen & ~allowed) >> i & 1U) == 0) continue;
    const auto name = governor::name_of(static_cast<governor::Part>(i));
    c.broken.push_back("a message changes what its row names, and not: " + std::string(name));
  }
}

void relief_relieves(const Case& c) {
  const Minted* const order = c.obeyed();
  if (order == nullptr || order->kind != OrderKind::resume || order->restores) return;
  if (order->charter != crypto::sha256(c.before.state.charter)) return;
  const bool own = c.step.action->name != "resume fleet";
  for (const Stream stream : {Stream::fleet, Stream::chip}) {
    const std::size_t scope = stream == Stream::fleet ? 0 : 1;
    const Suspension& one = c.after.state.suspensions[scope];
    const Minted* const suspension = c.mint.whole(one.order);
    // Without a proof nobody vouches for the issue time of what comes after the suspension's end.
    const bool known = !order->parts.proof.empty() || order->issued <= one.until;
    const bool covered = suspension != nullptr && suspension->issued <= order->issued && known &&
                         (own || stream == Stream::fleet);
    c.expect(!one.held || !covered || c.step.action->name == "replay",
             "a resume lifts what it covers at once");
  }
}

}  // namespace

void look(Actor& actor, Seen& out) {
  governor::Governor& chip = actor.machine.governor();
  // This is a request, so the chip first applies what has become due.
  out.grace = grace_of(actor);
  out.state = chip.state();
  out.rules = &actor.mint.charter_of(actor.machine);
  out.charter.assign(out.state.charter.begin(), out.state.charter.end());
  out.other.assign(out.state.other.begin(), out.state.other.end());
  out.state.charter = out.charter;
  out.state.other = out.other;
  out.clock = chip.clock();
  out.standing = chip.judgement().standing;
  out.counter = actor.machine.storage.counter().value_or(0);
  out.host = actor.machine.host;
  static auto bare = std::make_unique<State>(ledger::Peak{});
  *bare = chip.state();
  bare->counter = bare->refusal_total = 0;
  bare->refusal_count = bare->refusal_at = 0;
  bare->grace_left = Millis{};
  bare->floor = UnixMillis{};
  out.content.resize(governor::state_size_max);
  const auto written = governor::write_state(*bare, out.content);
  out.content.resize(written ? written->size() : 0);
}

std::vector<std::string> broken_rules(const Seen& before, const Seen& after, const Step& step,
                                      Mint& mint) {
  std::vector<std::string> out;
  const Case c{before, after, step, mint, out};
  for (const auto rule : {refusals_change_nothing,
                          restrictions_are_ordered,
                          charters_are_ordered,
                          places_hold_the_latest,
                          the_chain_is_what_was_obeyed,
                          lawful_orders_are_taken,
                          valid_licences_are_taken,
                          terms_have_their_notice,
                          counter_rises,
                          life_has_one_way,
                          relief_releases,
                          standing_follows,
                          permits_are_bounded,
                          grants_take_nothing,
                          messages_stop_nothing,
                          lapse_takes_its_time,
                          time_is_the_beacons,
                          suspensions_end,
                          relief_relieves,
                          usage_is_charged,
                          doors_hold,
                          check_third_edition})
    rule(c);
  return out;
}

void remember(const Seen& before, const Step& step, Actor& actor) {
  Host& host = actor.machine.host;
  const State& state = actor.state();
  const bool reset = step.action->sort == Sort::reset;
  const Suspension* const active = state.active();
  const Suspension* const earlier = before.state.active();
  const bool begun = active != nullptr && (earlier == nullptr || active->order != earlier->order);
  if (begun) host.permit_held = false;
  if (begun && !reset) host.suspended_known = host.tick;
  const Millis elapsed = host.tick - before.host.tick;
  Millis counted{};
  if (before.standing == Standing::licensed) {
    const Millis fresh = before.host.ranged + unit - before.host.tick;
    counted = std::min(before.state.lease.not_after - before.clock.latest, fresh);
  }
  // A first licence may begin and end within one step.
  const bool licensed = !before.state.current.held && state.current.held;
  if (before.standing != Standing::observing || licensed) {
    host.grace_spent = host.grace_spent + std::max(Millis{}, elapsed - std::max(Millis{}, counted));
  }
  const bool lapsed = is_lapsed(actor);
  if (lapsed && !host.lapsed_before) host.lapsed_known = host.tick;
  host.lapsed_before = lapsed;
  remember_third_edition(before, step, actor);
}

}  // namespace daymark::explore
