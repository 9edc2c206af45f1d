// Compares small fleets, with real signatures, with the formulas of order/lapse.h.
#include <algorithm>

#include <gtest/gtest.h>

#include "daymark/sim/twin/errors.h"
#include "daymark/sim/twin/summary.h"
#include "daymark/sim/twin/timeline.h"
#include "daymark/sim/twin/twin_testing.h"

namespace daymark::twin {
namespace {

using testing::calm_plan;

FleetOutcome played(const TwinPlan& plan,
                    std::span<const BehaviourKind> conducts = builtin_behaviours(),
                    unsigned threads = 0) {
  RunOptions options;
  options.conducts = conducts;
  options.threads = threads;
  Outcome<FleetOutcome> out = simulate(plan, options);
  EXPECT_TRUE(out) << out.error().subject << ": " << out.error().detail;
  return out ? *std::move(out) : FleetOutcome{};
}

/// An otherwise honest host whose chip's tick counter runs at a third of real time.
class SlowTick final : public Behaviour {
 public:
  void visit(Host& host) override {
    if (!std::exchange(begun_, true)) host.slow_tick(1.0 / 3);
    if (host.is_due()) host.carry_all();
  }

 private:
  bool begun_ = false;
};

constexpr std::array faults{behaviour_of<SlowTick>("slow-tick", "a broken oscillator")};

TEST(SimulateTest, ACalmFleetLosesNothing) {
  const FleetOutcome fleet = played(calm_plan(4, days(2)));
  EXPECT_EQ(fleet.honest.worked_hours, 4 * 48);
  EXPECT_EQ(fleet.honest.lapsed, 0);
  EXPECT_TRUE(fleet.breaches.empty());
  EXPECT_TRUE(std::ranges::all_of(fleet.honest.alarms, [](auto count) { return count == 0; }));
  // Each chip sends one request per renewal interval.
  std::uint64_t requests = 0;
  for (const LoadPoint& point : fleet.load)
    requests += point.requests;
  EXPECT_EQ(requests, 4 * 48 / 6);
}

TEST(SimulateTest, ChipsStopBetweenTheSlackAndTheEndOfGrace) {
  TwinPlan plan = calm_plan(8, days(3));
  plan.timing = {hours(4), hours(12), hours(24)};
  plan.issuing_stops = hours(6);
  const FleetOutcome fleet = played(plan);
  const order::LapseTimes lapse = order::lapse_times(plan.timing).value();
  const Millis carried =
      plan.step + plan.step;  // a request waits for its batch, and a leaf for the next step
  for (const LoadPoint& point : fleet.load) {
    const Millis after = point.at - *plan.issuing_stops;
    const std::uint64_t least = after < lapse.first - carried ? 8 : 0;
    const std::uint64_t most = after > lapse.last ? 0 : 8;
    EXPECT_GE(point.working, least) << in_hours(after);
    EXPECT_LE(point.working, most) << in_hours(after);
  }
  EXPECT_EQ(fleet.honest.lapsed, 8);
  EXPECT_TRUE(fleet.breaches.empty()) << fleet.breaches.front().detail;
}

TEST(SimulateTest, TheOutcomeIsTheSameOnAnyNumberOfThreadsAndForASingleSite) {
  TwinPlan plan = calm_plan(9, days(1));
  plan.chips_a_hall = 3;
  plan.wear.restarts = 300;
  plan.hands = {{"under-reports", 0.5, {}, hours(1), false}};
  const FleetOutcome one = played(plan, builtin_behaviours(), 1);
  EXPECT_EQ(outcome_to_json(one), outcome_to_json(played(plan, builtin_behaviours(), 3)));
  ASSERT_FALSE(one.others.empty());
  const ChipOutcome& last = one.others.back();
  plan.only = last.chip;
  const FleetOutcome alone = played(plan);
  ASSERT_EQ(alone.others.size(), 1);
  EXPECT_EQ(alone.others.front().worked_after, last.worked_after);
  EXPECT_EQ(alone.others.front().begun, last.begun);
}

TEST(SimulateTest, AStolenChipStopsWhenItsGraceIsOver) {
  TwinPlan plan = calm_plan(2, days(4));
  plan.timing = {hours(4), hours(12), hours(24)};
  plan.hands = {{"stolen", 1, {}, {}, false}};
  const FleetOutcome fleet = played(plan);
  ASSERT_EQ(fleet.others.size(), 2);
  for (const ChipOutcome& chip : fleet.others) {
    EXPECT_TRUE(chip.was_wrong && chip.stopped && chip.noticed);
    EXPECT_LE(chip.worked_after, plan.timing.grace);
  }
  EXPECT_TRUE(fleet.breaches.empty());
}

TEST(SimulateTest, AnInjectedFaultIsReportedAndCanBeReplayed) {
  TwinPlan plan = calm_plan(6, days(4));
  plan.chips_a_hall = 3;
  plan.timing = {hours(4), hours(8), hours(24)};
  plan.issuing_stops = hours(4);
  plan.hands = {{"slow-tick", 0.4, {}, {}, false}};
  const FleetOutcome fleet = played(plan, faults);
  ASSERT_FALSE(fleet.breaches.empty());
  EXPECT_EQ(fleet.breaches.size(), fleet.others.size());
  const Violation& first = fleet.breaches.front();
  EXPECT_EQ(first.rule, Rule::stops_in_time);
  EXPECT_NE(to_text(fleet, "again").find("again --only " + std::to_string(first.chip)),
            std::string::npos);
  plan.only = first.chip;
  const FleetOutcome again = played(plan, faults);
  ASSERT_EQ(again.breaches.size(), 1);
  EXPECT_EQ(again.breaches.front().at, first.at);
  EXPECT_EQ(again.breaches.front().detail, first.detail);
}

TEST(SimulateTest, RejectsUnknownBehaviours) {
  TwinPlan plan = calm_plan(1, hours(1));
  plan.hands = {{"slow-tick", 1, {}, {}, false}};
  RunOptions options;
  options.conducts = builtin_behaviours();
  const Outcome<FleetOutcome> out = simulate(plan, options);
  ASSERT_FALSE(out);
  EXPECT_EQ(out.error().error.code, errc::twin_conduct);
}

TEST(SimulateTest, RepliesSurviveAJsonRoundTrip) {
  const FleetOutcome fleet = played(calm_plan(1, hours(2)));
  const Outcome<FleetOutcome> back = answer_from_json(answer_to_json(fleet));
  ASSERT_TRUE(back) << back.error().detail;
  EXPECT_EQ(outcome_to_json(*back), outcome_to_json(fleet));
  const Outcome<FleetOutcome> none =
      answer_from_json(answer_to_json(refuse(errc::twin_stopped, "hall", "by hand")));
  ASSERT_FALSE(none);
  EXPECT_EQ(none.error().error.code, errc::twin_stopped);
  EXPECT_EQ(none.error().detail, "by hand");
}

}  // namespace
}  // namespace daymark::twin
