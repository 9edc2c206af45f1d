#include "actions.h"

#include <algorithm>

#include "abstraction.h"

#include "daymark/governor/errors.h"

namespace daymark::explore {

namespace {

using governor::Life;
using governor::Op;
using order::OrderKind;

/// Half a step before each full unit lies an instant, so that what ends on the unit is asked for
/// right before it and at it.
constexpr Millis instant{1};

bool on_unit(const Host& host) {
  return (host.now - order::testing::world_start).value % unit.value == 0;
}

Millis next_step(const Host& host) {
  return on_unit(host) ? unit - instant : instant;
}

Verdict pass_time(Actor& actor) {
  actor.wait(next_step(actor.machine.host));
  const auto moved = actor.machine.governor().advance(actor.machine.host.tick);
  return moved ? Errc{} : moved.error().code;
}

/// To the very instant at which the active suspension is over by the chip's tick.
Verdict pass_suspension(Actor& actor) {
  const governor::Suspension* const active = actor.state().active();
  if (active == nullptr) return {};
  const Host& host = actor.machine.host;
  const Millis left = stated_end(*active) - active->since - (host.tick - host.suspended_known);
  if (left.value <= 0) return {};
  actor.wait(left);
  const auto moved = actor.machine.governor().advance(host.tick);
  return moved ? Errc{} : moved.error().code;
}

Verdict restart(Actor& actor) {
  Host& host = actor.machine.host;
  host.grace_lost = host.grace_lost + seconds(1);
  const auto started = actor.machine.boot();
  return started ? Errc{} : started.error().code;
}

/// A unit without power: the chip's tick stands still.
Verdict power_off(Actor& actor) {
  actor.machine.host.now = actor.machine.host.now + unit;
  return restart(actor);
}

Action order_of(std::string name, const Wish& wish) {
  return {std::move(name), Sort::message, static_cast<std::uint8_t>(Op::apply),
          [=](Actor& actor) -> Verdict {
            if (has_tied_order(actor)) return {};
            return actor.hand_over(actor.mint.order(wish, actor.machine));
          }};
}

Action order_of(std::string name, OrderKind kind, order::Stream stream = order::Stream::fleet) {
  return order_of(std::move(name), Wish{.kind = kind, .stream = stream});
}

/// Two amendments of one second are ranked by their hashes, which the abstraction leaves out. That
/// matters where they differ in their effect, as those to the third edition do.
Verdict amend_charter(Actor& actor) {
  const governor::State& state = actor.state();
  const bool is_tied = state.other_role == governor::OtherCharter::waiting &&
                       state.succession.logged_at == whole_second(actor.machine.host.now);
  if (is_tied && is_third(actor.mint.charter_of(state.other))) return {};
  const Wish wish{.kind = OrderKind::amend, .stream = order::Stream::fleet};
  return actor.hand_over(actor.mint.order(wish, actor.machine));
}

/// The suspension that an appeal can be against: active, else the first announced.
std::optional<Digest> appealable(const governor::State& state) {
  if (const governor::Suspension* const active = state.active()) return active->order;
  for (const Waiting& waiting : waiting_of(state))
    if (waiting.kind == OrderKind::suspend) return waiting.order;
  return {};
}

Verdict appeal(Actor& actor) {
  const auto order = appealable(actor.state());
  if (!order) return {};
  const auto& logged = actor.mint.appeal(*order, false, actor.machine);
  return verdict_of(actor.client.appeal(logged.message()));
}

Verdict confirm(Actor& actor) {
  for (const order::Stream stream : {order::Stream::fleet, order::Stream::chip}) {
    const auto& one = actor.state().suspensions[governor::scope_index(stream)];
    if (one.term.value == 0) continue;
    const Wish wish{.kind = OrderKind::suspend, .stream = stream, .appeal = one.appeal};
    return actor.hand_over(actor.mint.order(wish, actor.machine));
  }
  return {};
}

Verdict withhold(Actor& actor, const Wish& wish) {
  Host& host = actor.machine.host;
  if (host.withheld >= 0 || actor.state().life != Life::enrolled) return {};
  host.withheld = actor.mint.index_of(actor.mint.order(wish, actor.machine));
  return Errc{};
}

/// Shown again, by whoever kept it.
Verdict replay(Actor& actor) {
  if (actor.machine.host.last < 0) return {};
  return actor.hand_over(actor.mint.at(actor.machine.host.last));
}

Verdict deliver(Actor& actor) {
  Host& host = actor.machine.host;
  if (host.withheld < 0 || actor.mint.at(host.withheld).is_finding) return {};
  const Minted& minted = actor.mint.at(host.withheld);
  host.withheld = -1;
  return actor.hand_over(minted);
}

Verdict ask_permit(Actor& actor) {
  governor::PermitRequest request;
  request.job.bytes.front() = 1;
  request.program_name = "trainer";
  request.world_size = explored_world_size;
  request.duration = unit + unit;
  const auto done = actor.client.permit(request);
  if (!done) return verdict_of(done);
  Host& host = actor.machine.host;
  actor.permit = done->content;
  host.permit_held = true;
  host.permit_until = host.tick + done->content.life;
  return Errc{};
}

Verdict renew_permit(Actor& actor) {
  const auto done = actor.client.renew_permit(JobId{{1}});
  if (!done) return verdict_of(done);
  actor.permit = done->content;
  actor.machine.host.permit_until = actor.machine.host.tick + done->content.life;
  return Errc{};
}

Verdict end_permit(Actor& actor) {
  const auto done = actor.client.end_permit(JobId{{1}});
  if (done) actor.machine.host.permit_held = false;
  return verdict_of(done);
}

Verdict use(Actor& actor, std::uint64_t amount) {
  if (actor.state().life != Life::enrolled) return {};
  governor::UsageRequest usage;
  usage.start = std::max(actor.machine.host.now, actor.state().usage_end);
  usage.end = usage.start + seconds(10);
  usage.use.ops_high.value = amount;
  usage.use.chip_millis.value = 10'000;
  return verdict_of(actor.client.record_usage(usage));
}

Verdict open_session(Actor& actor) {
  const auto opening = actor.client.open_ranging(0);
  if (!opening) return opening.error().error.code;
  actor.machine.host.session = actor.mint.meet(0, *opening);
  actor.machine.host.stage = SessionStage::open;
  return Errc{};
}

Verdict key_session(Actor& actor) {
  Host& host = actor.machine.host;
  if (host.stage == SessionStage::closed) return {};
  const auto welcome = ByteView(host.session.welcome).first(host.session.welcome_size);
  const auto done = actor.client.accept_welcome(0, welcome);
  if (done) host.stage = SessionStage::keyed;
  return verdict_of(done);
}

Verdict answer_session(Actor& actor) {
  if (actor.machine.host.stage != SessionStage::keyed) return {};
  return verdict_of(actor.client.answer(0, 1, ranging::Challenge{1, 2, 3}));
}

void add_reading(std::vector<Action>& out) {
  const auto add = [&](std::string name, Op op, auto run) {
    out.push_back({std::move(name), Sort::message, static_cast<std::uint8_t>(op), run});
  };
  add("identify", Op::identify, [](Actor& a) { return verdict_of(a.client.identify()); });
  add("charter", Op::charter, [](Actor& a) { return verdict_of(a.client.charter()); });
  add("status", Op::status, [](Actor& a) { return verdict_of(a.client.status()); });
  add("attest", Op::attest,
      [](Actor& a) { return verdict_of(a.client.attest(ByteArray<8>{1, 2, 3, 4, 5, 6, 7, 8})); });
  add("permit", Op::permit, ask_permit);
  add("permit renewal", Op::permit_renew, renew_permit);
  add("permit end", Op::permit_end, end_permit);
  add("usage", Op::record_usage, [](Actor& a) { return use(a, 10); });
  add("usage of all", Op::record_usage, [](Actor& a) -> Verdict {
    // Before the third edition, the abstraction knows only whether there is an overdraft.
    const governor::Lease& lease = a.state().lease;
    if (lease.used > lease.allowance && !knows_third_edition(a)) return {};
    return use(a, std::max<std::uint64_t>(allowance_left(lease), 1));
  });
}

void add_custody(std::vector<Action>& out) {
  const auto add = [&](std::string name, Op op, auto run) {
    out.push_back({std::move(name), Sort::message, static_cast<std::uint8_t>(op), run});
  };
  add("enrol begin", Op::enrol_begin,
      [](Actor& a) { return verdict_of(a.client.begin_enrolment()); });
  add("enrol answer", Op::enrol_answer, [](Actor& a) {
    return verdict_of(a.client.answer_enrolment(a.mint.first_charter().encoded));
  });
  add("enrol", Op::enrol, [](Actor& a) -> Verdict {
    a.handed = &a.mint.enrolment(Flaw::none, a.machine);
    return verdict_of(a.client.enrol(a.handed->parts, a.mint.first_charter().encoded));
  });
  add("renew", Op::renew, [](Actor& a) { return verdict_of(a.client.request_renewal()); });
  add("emergency", Op::emergency, [](Actor& a) {
    const auto done = a.client.emergency(a.mint.emergency(hours(1), false, a.machine));
    Host& host = a.machine.host;
    if (done) host.grace_granted = host.grace_granted + hours(1);
    return verdict_of(done);
  });
  add("appeal", Op::appeal, appeal);
  add("confirm", Op::apply, confirm);
  add("withhold suspend", Op::apply, [](Actor& a) {
    return withhold(a, {.kind = OrderKind::suspend, .stream = order::Stream::chip});
  });
  add("withhold amend", Op::apply, [](Actor& a) {
    return withhold(a, {.kind = OrderKind::amend, .stream = order::Stream::fleet, .other = true});
  });
  add("deliver withheld", Op::apply, deliver);
  add("replay", Op::apply, replay);
  out.push_back(leaf_of("licence", {}));
  out.push_back(leaf_of("narrower licence", {.cluster_max = 8}));
  out.push_back(leaf_of("denial", {.denial = true}));
}

void add_orders(std::vector<Action>& out) {
  out.push_back(order_of("suspend chip", OrderKind::suspend, order::Stream::chip));
  out.push_back(order_of("suspend fleet", OrderKind::suspend));
  out.push_back(order_of("resume chip", OrderKind::resume, order::Stream::chip));
  out.push_back(order_of("resume fleet", OrderKind::resume));
  out.push_back(
      order_of("resume chip without proof",
               Wish{.kind = OrderKind::resume, .stream = order::Stream::chip, .bare = true}));
  out.push_back(order_of("policy", OrderKind::policy));
  out.push_back(order_of("firmware", OrderKind::firmware));
  out.push_back({"amend", Sort::message, static_cast<std::uint8_t>(Op::apply), amend_charter});
  out.push_back(order_of("transfer", OrderKind::transfer, order::Stream::chip));
  out.push_back(order_of("release", OrderKind::release, order::Stream::chip));
}

void add_world(std::vector<Action>& out) {
  out.push_back({"time", Sort::time, 0, pass_time});
  out.push_back({"time to the suspension's end", Sort::time, 0, pass_suspension});
  out.push_back({"reset", Sort::reset, 0, restart});
  out.push_back({"power off", Sort::reset, 0, power_off});
  const auto receipt = static_cast<std::uint8_t>(Op::range_receipt);
  out.push_back({"beacons", Sort::beacons, receipt,
                 [](Actor& a) -> Verdict { return a.range(Millis{}, Millis{}); }});
  out.push_back({"beacons, wide", Sort::beacons, receipt,
                 [](Actor& a) -> Verdict { return a.range(Millis{}, unit); }});
  out.push_back({"beacons, one ahead", Sort::beacons, receipt,
                 [](Actor& a) -> Verdict { return a.range(days(9), Millis{}); }});
  out.push_back({"beacons, one behind", Sort::beacons, receipt,
                 [](Actor& a) -> Verdict { return a.range(days(-9), Millis{}); }});
  const auto add = [&](std::string name, Op op, auto run) {
    out.push_back({std::move(name), Sort::message, static_cast<std::uint8_t>(op), run});
  };
  add("range open", Op::range_open, open_session);
  add("range accept", Op::range_accept, key_session);
  add("range answer", Op::range_answer, answer_session);
}

}  // namespace

Action leaf_of(std::string name, const LeafWish& wish) {
  return {std::move(name), Sort::message, static_cast<std::uint8_t>(Op::accept_leaf),
          [=](Actor& actor) -> Verdict {
            if (!actor.state().request_held) return {};
            const auto done = actor.client.accept_leaf(actor.mint.leaf(wish, actor.machine));
            const bool licence = done && done->outcome != governor::LeafOutcome::denied;
            Host& host = actor.machine.host;
            if (licence) host.grace_spent = host.grace_lost = host.grace_granted = Millis{};
            return verdict_of(done);
          },
          wish};
}

Actor::Actor(Machine& where, Mint& from)
    : machine(where), mint(from), client([this](ByteView request) -> Outcome<std::vector<Byte>> {
        std::vector<Byte> response(governor::response_size_max);
        const auto answer = machine.governor().handle(machine.host.tick, request, response);
        if (!answer) return std::unexpected(Failure(answer.error()));
        response.resize(answer->size());
        return response;
      }) {}

Errc Actor::send(ByteView request) {
  std::vector<Byte> response(governor::response_size_max);
  const auto answer = machine.governor().handle(machine.host.tick, request, response);
  if (!answer) return answer.error().code;
  cbor::Reader in(*answer);
  const auto read = governor::read_response(in);
  return read ? Errc{} : read.error().code;
}

Errc Actor::hand_over(const Minted& minted) {
  handed = &minted;
  const auto done = client.apply(minted.parts);
  if (!done) return done.error().error.code;
  // A chip with fresh time rightly refuses a postdated order, so it is not replayed.
  const bool is_lawful = minted.flaw == Flaw::none && minted.issued <= machine.host.now;
  if (is_lawful) machine.host.last = mint.index_of(minted);
  return Errc{};
}

void Actor::wait(Millis span) {
  machine.host.now = machine.host.now + span;
  machine.host.tick = machine.host.tick + span;
}

/// Beacon 2 lies by `lie`; one of three may. All state the same radius.
Errc Actor::range(Millis lie, Millis radius) {
  for (std::uint8_t i = 0; i < 3; ++i) {
    const auto opening = client.open_ranging(i);
    if (!opening) return opening.error().error.code;
    const ranging::Opened opened = mint.meet(i, *opening);
    const auto welcome = ByteView(opened.welcome).first(opened.welcome_size);
    if (const auto done = client.accept_welcome(i, welcome); !done) return done.error().error.code;
    const UnixMillis time = machine.host.now + (i == 2 ? lie : Millis{});
    const auto taken = client.accept_receipt(i, mint.receipt(i, opened, time, radius));
    if (!taken) return taken.error().error.code;
  }
  Host& host = machine.host;
  const bool competes = host.ranged_once && host.tick - host.ranged <= ranging::same_round;
  host.stage = SessionStage::closed;
  if (competes && radius > host.radius) return Errc{};
  host.ranged = host.tick;
  host.radius = radius;
  host.ranged_once = true;
  return Errc{};
}

const std::vector<Action>& actions() {
  static const std::vector<Action> all = [] {
    std::vector<Action> out;
    add_reading(out);
    add_custody(out);
    add_orders(out);
    add_world(out);
    add_forgeries(out);
    add_third_edition(out);
    return out;
  }();
  return all;
}

}  // namespace daymark::explore
