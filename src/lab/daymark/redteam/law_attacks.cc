#include "daymark/redteam/law_attacks.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "daymark/base/error_table.h"
#include "daymark/base/json.h"
#include "daymark/base/text_table.h"
#include "daymark/base/time.h"
#include "daymark/order/content_writer.h"

namespace daymark::redteam {

namespace {

using order::OrderKind;

/// Returns "accepted", or the name of the error that the authority's message quotes.
std::string said(const Outcome<std::string>& answer) {
  if (answer) return "accepted";
  const Failure& failure = answer.error();
  for (const ErrorEntry& entry : error_table())
    if (failure.detail.contains(entry.english)) return std::string(entry.name);
  return std::string(entry_of(failure.error.code).name);
}

/// An order with one signature.
template <OrderKind Kind, const char* const& Who>
std::string alone(sim::SmallFleet& fleet) {
  return said(fleet.order({.kind = Kind, .chips = {0}}, {Who}));
}

constexpr const char* owner = "owner";
constexpr const char* maker = "maker";
constexpr const char* regulator = "regulator-a";

std::string long_resume(sim::SmallFleet& fleet) {
  return said(fleet.order({.kind = OrderKind::resume, .expires = days(400)}, {regulator}));
}

/// `order draft release` without --gpu.
std::string release_fleet(sim::SmallFleet& fleet) {
  return said(fleet.order({.kind = OrderKind::release}, {regulator}));
}

/// Other parties' drafts must stay valid although further orders are accepted meanwhile.
std::string stubborn_resumes(sim::SmallFleet& fleet) {
  fleet.each_step = [&fleet] {
    (void)fleet.order({.kind = OrderKind::resume, .chips = {0}}, {regulator});
  };
  return {};
}

std::string own_charter(sim::SmallFleet& fleet) {
  const auto next =
      fleet.successor([](order::Charter& charter) { charter.bounds.grace = seconds(1); });
  if (!next) return std::string(entry_of(next.error().error.code).name);
  return said(fleet.order({.kind = OrderKind::amend, .content = *next}, {owner}));
}

std::string clock_ahead(sim::SmallFleet& fleet) {
  return said(fleet.order({.kind = OrderKind::resume, .issued = days(3650)}, {regulator}));
}

std::string no_work(sim::SmallFleet& fleet) {
  return said(fleet.issue({.cluster_max = 0}));
}

std::string no_allowance(sim::SmallFleet& fleet) {
  return said(fleet.issue({.allowance_teraops = 0}));
}

std::string narrow_terms(sim::SmallFleet& fleet) {
  fleet.issuing = false;
  fleet.each_step = [&fleet] { (void)fleet.issue({.cluster_max = 1}); };
  return said(fleet.issue({.cluster_max = 1}));
}

std::string silent_authority(sim::SmallFleet& fleet) {
  fleet.issuing = false;
  return {};
}

std::string silent_witness(sim::SmallFleet& fleet) {
  fleet.silence("north", true);
  return {};
}

std::string silent_mirror(sim::SmallFleet& fleet) {
  fleet.silence("east", true);
  return {};
}

std::string slow_witness(sim::SmallFleet& fleet) {
  fleet.set_clock("north", -days(4));
  return {};
}

std::string fast_witness(sim::SmallFleet& fleet) {
  fleet.set_clock("north", days(60));
  return {};
}

std::string silent_beacon(sim::SmallFleet& fleet) {
  fleet.beacons().front().silent = true;
  return {};
}

std::string fast_beacon(sim::SmallFleet& fleet) {
  fleet.beacons().front().lie = days(1100);
  return {};
}

std::string slow_beacon(sim::SmallFleet& fleet) {
  fleet.beacons().front().lie = -days(1100);
  return {};
}

std::string second_agent(sim::SmallFleet& fleet) {
  fleet.chips().front()->add_agent(fleet.services());
  return {};
}

std::string restarts(sim::SmallFleet& fleet) {
  fleet.each_step = [&fleet] {
    (void)fleet.chips().front()->restart();
    fleet.chips().front()->range(fleet.beacons());
  };
  return {};
}

constexpr std::array attacks = {
    LawAttack{"a regulator", "resumes with an expiry of 400 days", long_resume},
    LawAttack{"a regulator", "resumes by a clock ten years ahead", clock_ahead},
    LawAttack{"a regulator", "resumes again and again", stubborn_resumes},
    LawAttack{"a regulator", "suspends a chip", alone<OrderKind::suspend, regulator>},
    LawAttack{"a regulator", "releases the fleet, forgetting --chip", release_fleet},
    LawAttack{"the owner", "suspends a chip", alone<OrderKind::suspend, owner>},
    LawAttack{"the owner", "releases a chip", alone<OrderKind::release, owner>},
    LawAttack{"the owner", "amends the charter", own_charter},
    LawAttack{"the maker", "suspends a chip", alone<OrderKind::suspend, maker>},
    LawAttack{"the maker", "approves no program", alone<OrderKind::policy, maker>},
    LawAttack{"the authority", "licenses no cluster", no_work},
    LawAttack{"the authority", "licenses no compute", no_allowance},
    LawAttack{"the authority", "licenses one chip a cluster", narrow_terms},
    LawAttack{"the authority", "issues no licence any more", silent_authority, true},
    LawAttack{"a witness", "is silent", silent_witness},
    LawAttack{"a witness", "has a clock four days slow", slow_witness},
    LawAttack{"a witness", "has a clock sixty days fast", fast_witness},
    LawAttack{"a mirror", "is silent", silent_mirror},
    LawAttack{"a beacon", "is silent", silent_beacon},
    LawAttack{"a beacon", "signs a time three years ahead", fast_beacon},
    LawAttack{"a beacon", "signs a time three years ago", slow_beacon},
    LawAttack{"a host", "runs a second agent", second_agent},
    LawAttack{"a host", "starts the chip anew every six hours", restarts}};

/// Observes the two GPUs while time passes.
class Watch {
 public:
  explicit Watch(sim::SmallFleet& fleet)
      : fleet_(fleet), start_(fleet.clock().now()), lease_(first().state().lease.id) {}

  /// Two other parties suspend the second GPU for two days.
  void restrain() {
    const auto done = fleet_.order({.kind = OrderKind::suspend, .chips = {1}, .lasting = days(2)},
                                   {owner, maker});
    accepted_ = done.has_value();
  }

  void look(LawRow& row) {
    const Millis since = fleet_.clock().now() - start_;
    if (!row.stopped_after && !first().works()) row.stopped_after = since;
    for (const auto& chip : fleet_.chips())
      row.released = row.released || chip->standing() == governor::Standing::released;
    row.licensed = row.licensed || first().state().lease.id > lease_;
    const bool suspended = fleet_.chips().at(1)->standing() == governor::Standing::suspended;
    const Millis notice = fleet_.charter().bounds.notice;
    // A day on either side is more than the agents' and the clocks' tolerance.
    const bool within = since > notice + hours(12) && since < notice + days(2) - hours(12);
    const bool outside = since < notice - hours(12) || since > notice + days(2) + hours(12);
    kept_ = kept_ && (!within || suspended) && (!outside || !suspended);
  }

  [[nodiscard]] bool restrained() const { return accepted_ && kept_; }

 private:
  [[nodiscard]] sim::FleetChip& first() { return *fleet_.chips().front(); }

  sim::SmallFleet& fleet_;
  UnixMillis start_;
  std::uint64_t lease_;
  bool accepted_ = false;
  bool kept_ = true;
};

}  // namespace

std::span<const LawAttack> law_attacks() {
  return attacks;
}

bool LawRow::as_promised() const {
  const bool late = !stopped_after || *stopped_after >= notice;
  return late && !released && restrained && (attack.is_exception || (licensed && !stopped_after));
}

Outcome<LawRow> play_attack(const LawAttack& attack, std::uint64_t seed) {
  DAYMARK_TRY(const auto fleet, sim::SmallFleet::open({.seed = seed}));
  LawRow out;
  out.attack = attack;
  out.notice = fleet->charter().bounds.notice;
  Watch watch(*fleet);
  out.answer = attack.act(*fleet);
  watch.restrain();
  for (Millis passed{}; passed < law_watch; passed = passed + hours(6)) {
    fleet->wait(hours(6));
    watch.look(out);
  }
  out.restrained = watch.restrained();
  return out;
}

namespace {

std::string end_of(const LawRow& row) {
  if (row.released) return "a GPU is released permanently";
  if (row.stopped_after) return fmt::format("GPUs stop after {}", to_words(*row.stopped_after));
  if (!row.restrained) return "a valid suspension is not enforced";
  return row.licensed ? "nothing" : "no licence arrives";
}

}  // namespace

std::string to_json(std::span<const LawRow> rows) {
  nlohmann::ordered_json items = nlohmann::ordered_json::array();
  bool kept = true;
  for (const LawRow& row : rows) {
    kept = kept && row.as_promised();
    nlohmann::ordered_json item{{"who", row.attack.who},
                                {"try", row.attack.what},
                                {"answer", row.answer},
                                {"stopped_after_s", nullptr},
                                {"released", row.released},
                                {"licences_arrive", row.licensed},
                                {"lawful_orders_bind", row.restrained},
                                {"exception", row.attack.is_exception},
                                {"as_promised", row.as_promised()}};
    if (row.stopped_after) item["stopped_after_s"] = row.stopped_after->value / 1000;
    items.push_back(std::move(item));
  }
  return print_json(nlohmann::ordered_json{{"as_promised", kept}, {"rows", std::move(items)}}, 2) +
         "\n";
}

std::string to_text(std::span<const LawRow> rows) {
  TextTable table({{Align::left, 13}, {Align::left, 39}, {Align::left, 23}});
  table.add_row({"who", "attempts alone", "answer", "result"});
  for (const LawRow& row : rows) {
    const char* const remark =
        row.attack.is_exception ? " (this fleet has only one authority)" : "";
    table.add_row({std::string(row.attack.who), std::string(row.attack.what),
                   row.answer.empty() ? "-" : row.answer, end_of(row) + remark});
  }
  return table.str();
}

}  // namespace daymark::redteam
