// The actions that the third edition adds. Most exist only while such a charter is in force.
#include "abstraction.h"
#include "actions.h"

namespace daymark::explore {

namespace {

using governor::Op;
using order::OrderKind;

constexpr Wish chip_restoration{.kind = OrderKind::resume, .restores = true};
constexpr Wish postdated_restoration{
    .kind = OrderKind::resume, .bare = true, .restores = true, .postdated = true};

bool is_enrolled(Actor& actor) {
  return actor.state().life == governor::Life::enrolled;
}

bool is_under_third(Actor& actor) {
  return is_enrolled(actor) && is_third(actor.mint.charter_of(actor.machine));
}

Action only_under_third(Action action) {
  action.run = [run = std::move(action.run)](Actor& actor) -> Verdict {
    return is_under_third(actor) ? run(actor) : std::nullopt;
  };
  return action;
}

Verdict send_order(Actor& actor, const Wish& wish) {
  return actor.hand_over(actor.mint.order(wish, actor.machine));
}

Verdict send_finding(Actor& actor, const Minted& finding) {
  actor.handed = &finding;
  return verdict_of(actor.client.take_finding(finding.parts));
}

Verdict send_finding(Actor& actor, order::Stream stream, Flaw flaw) {
  return send_finding(actor, actor.mint.finding(stream, flaw, actor.machine));
}

Verdict keep_back(Actor& actor, const Minted& minted) {
  Host& host = actor.machine.host;
  if (host.withheld >= 0) return {};
  host.withheld = actor.mint.index_of(minted);
  return Errc{};
}

Verdict deliver_finding(Actor& actor) {
  Host& host = actor.machine.host;
  if (host.withheld < 0 || !actor.mint.at(host.withheld).is_finding) return {};
  return send_finding(actor, actor.mint.at(std::exchange(host.withheld, -1)));
}

/// To just after the start of a denial by the chip's clock.
Verdict pass_to_denial(Actor& actor) {
  const governor::ClockReading clock = actor.machine.governor().clock();
  for (const governor::DenialPeriod& denial : actor.state().third.denials) {
    if (!clock.fresh || !denial.held || denial.from < clock.earliest) continue;
    // The chip rounds the time that has passed down by a millisecond.
    actor.wait(denial.from - clock.earliest + Millis{2});
    const auto moved = actor.machine.governor().advance(actor.machine.host.tick);
    return moved ? Errc{} : moved.error().code;
  }
  return {};
}

/// Two amendments of one second are ranked by their hashes, which the abstraction leaves out.
Verdict amend_to_third(Actor& actor, Wish wish) {
  if (!is_enrolled(actor) || actor.state().other_role == governor::OtherCharter::waiting) return {};
  wish.kind = OrderKind::amend;
  wish.upgrades = true;
  return send_order(actor, wish);
}

/// Names one restriction: the first or the last of those that the chip holds.
Verdict amend_naming(Actor& actor, bool names_first) {
  const std::vector<Digest> held = restrictions_of(actor.state());
  if (held.size() < (names_first ? 1U : 2U)) return {};
  return amend_to_third(actor, {.ends = names_first ? held.front() : held.back()});
}

void add_third_leaves(std::vector<Action>& out) {
  const auto add = [&](std::string name, const LeafWish& wish) {
    out.push_back(only_under_third(leaf_of(std::move(name), wish)));
  };
  add("lower allowance", {.allowance = 100});
  add("higher allowance", {.allowance = 4000});
  add("narrowest licence", {.cluster_max = 2, .link = 10'000});
  add("wider licence", {.cluster_max = 128, .link = 100'000, .job_classes = 0b11});
  add("denial with a finding", {.denial = true, .cites_finding = true});
  // Terms that wait during an upgrade need this one under the older charter too.
  Action other_class = leaf_of("licence for another class", {.job_classes = 0b10});
  other_class.run = [run = std::move(other_class.run)](Actor& actor) -> Verdict {
    const bool is_near =
        is_under_third(actor) || is_third(actor.mint.charter_of(actor.state().other));
    return is_near ? run(actor) : std::nullopt;
  };
  out.push_back(std::move(other_class));
}

void add_third_messages(std::vector<Action>& out) {
  const auto add = [&](std::string name, Op op, auto run) {
    out.push_back(
        only_under_third({std::move(name), Sort::message, static_cast<std::uint8_t>(op), run}));
  };
  add("finding", Op::finding,
      [](Actor& a) { return send_finding(a, order::Stream::chip, Flaw::none); });
  add("finding about the fleet", Op::finding,
      [](Actor& a) { return send_finding(a, order::Stream::fleet, Flaw::none); });
  add("withhold finding", Op::finding, [](Actor& a) {
    return keep_back(a, a.mint.finding(order::Stream::chip, Flaw::none, a.machine));
  });
  add("deliver withheld finding", Op::finding, deliver_finding);
  add("restore chip", Op::apply, [](Actor& a) { return send_order(a, chip_restoration); });
  add("restore fleet", Op::apply, [](Actor& a) {
    return send_order(
        a, {.kind = OrderKind::resume, .stream = order::Stream::fleet, .restores = true});
  });
  add("restore chip without proof", Op::apply, [](Actor& a) {
    return send_order(a, {.kind = OrderKind::resume, .bare = true, .restores = true});
  });
  add("postdated restoration", Op::apply, [](Actor& a) -> Verdict {
    if (a.machine.governor().clock().fresh) return {};
    return send_order(a, postdated_restoration);
  });
  add("withhold restoration", Op::apply,
      [](Actor& a) { return keep_back(a, a.mint.order(chip_restoration, a.machine)); });
  add("amend to shorter bounds", Op::apply,
      [](Actor& a) { return amend_to_third(a, {.shortens = true}); });
}

void add_for_any_edition(std::vector<Action>& out) {
  const auto add = [&](std::string name, Op op, auto run) {
    out.push_back({std::move(name), Sort::message, static_cast<std::uint8_t>(op), run});
  };
  add("edition", Op::edition, [](Actor& a) { return verdict_of(a.client.newest_edition()); });
  add("upgrade", Op::apply,
      [](Actor& a) -> Verdict { return is_under_third(a) ? std::nullopt : amend_to_third(a, {}); });
  add("amend, ending the first", Op::apply, [](Actor& a) { return amend_naming(a, true); });
  add("amend, ending the last", Op::apply, [](Actor& a) { return amend_naming(a, false); });
  add("enrol with restrictions", Op::enrol, [](Actor& a) -> Verdict {
    if (!is_third(a.mint.first_charter())) return {};
    a.handed = &a.mint.enrolment(Flaw::none, a.machine, true);
    return verdict_of(a.client.enrol(a.handed->parts, a.mint.first_charter().encoded));
  });
}

void add_third_forgeries(std::vector<Action>& out) {
  const auto add = [&](std::string name, Op op, auto run) {
    out.push_back({std::move(name), Sort::forgery, static_cast<std::uint8_t>(op), run});
  };
  add("finding: one flaw", Op::finding, [](Actor& a) -> Verdict {
    if (!is_under_third(a)) return {};
    const auto flaw = static_cast<Flaw>(1 + a.variant % (flaw_count - 1));
    return send_finding(a, order::Stream::chip, flaw);
  });
  add("finding: under an older edition", Op::finding, [](Actor& a) -> Verdict {
    if (is_under_third(a)) return {};
    return send_finding(a, order::Stream::chip, Flaw::none);
  });
  add("restoration: under an older edition or postdated", Op::apply, [](Actor& a) -> Verdict {
    if (!is_under_third(a)) return send_order(a, chip_restoration);
    if (!a.machine.governor().clock().fresh) return {};
    return send_order(a, postdated_restoration);
  });
}

}  // namespace

void add_third_edition(std::vector<Action>& out) {
  add_third_leaves(out);
  add_third_messages(out);
  out.push_back({"time to a denial's start", Sort::time, 0, pass_to_denial});
  add_for_any_edition(out);
  add_third_forgeries(out);
}

}  // namespace daymark::explore
