#include "daymark/sim/twin/plan.h"

#include <gtest/gtest.h>

#include "daymark/base/errors.h"
#include "daymark/sim/twin/errors.h"
#include "daymark/sim/twin/outcome.h"
#include "daymark/sim/twin/timeline.h"

namespace daymark::twin {
namespace {

TEST(PlanTest, SurvivesAJsonRoundTrip) {
  TwinPlan plan = usual_plan();
  plan.only = 17;
  plan.issuing_stops = hours(5);
  plan.hands.front().from = Millis{1234};
  const std::string text = plan_to_json(plan);
  const Outcome<TwinPlan> read = plan_from_json(text);
  ASSERT_TRUE(read) << read.error().detail;
  EXPECT_EQ(plan_to_json(*read), text);
  EXPECT_EQ(read->hands.front().from.value, 1234);
  EXPECT_EQ(read->only, 17);
}

TEST(PlanTest, RejectsUnknownFieldsAndInvalidValues) {
  for (const char* const text :
       {"", "[]", R"({"chip":5})", R"({"chips":-1})", R"({"chips":1.5})", R"({"wear":[]})",
        R"({"wear":{"failures":1}})", R"({"span_s":"7d"})", R"({"hands":{"conduct":"stolen"}})"}) {
    const Outcome<TwinPlan> read = plan_from_json(text);
    ASSERT_FALSE(read) << text;
    EXPECT_EQ(read.error().error.code, errc::json_malformed) << text;
  }
}

TEST(PlanTest, AJsonErrorNamesThePathOfTheField) {
  const Outcome<TwinPlan> read = plan_from_json(R"({"hands":[{"share":"half"}]})");
  ASSERT_FALSE(read);
  EXPECT_TRUE(read.error().detail.contains("hands[0].share")) << read.error().detail;
}

TEST(PlanTest, NamesTheInvalidField) {
  const auto fault_of = [](void (*change)(TwinPlan& plan)) {
    TwinPlan plan = usual_plan();
    change(plan);
    const Outcome<void> checked = check(plan);
    if (checked) return std::string("none");
    EXPECT_EQ(checked.error().error.code, errc::twin_plan);
    return checked.error().detail.substr(0, checked.error().detail.find(':'));
  };
  EXPECT_EQ(fault_of([](TwinPlan&) {}), "none");
  EXPECT_EQ(fault_of([](TwinPlan& plan) { plan.chips = 0; }), "chips");
  EXPECT_EQ(fault_of([](TwinPlan& plan) { plan.only = plan.chips; }), "only");
  EXPECT_EQ(fault_of([](TwinPlan& plan) { plan.timing.renewal = {}; }), "timing");
  EXPECT_EQ(fault_of([](TwinPlan& plan) { plan.step = hours(4); }), "step");
  EXPECT_EQ(fault_of([](TwinPlan& plan) { plan.span = minutes(90); }), "span");
  EXPECT_EQ(fault_of([](TwinPlan& plan) { plan.hands.front().share = 0.9999; }), "hands.share");
  EXPECT_EQ(fault_of([](TwinPlan& plan) { plan.hands.front().until = days(8); }), "hands");
  EXPECT_EQ(fault_of([](TwinPlan& plan) { plan.outages.log.availability = 0; }), "outages");
}

TEST(TimelineTest, DowntimeMatchesTheAvailability) {
  TwinPlan plan;
  plan.span = days(360);
  plan.outages.authority = {0.9, hours(6)};
  const std::vector<OutageState> outages = draw_outages(plan);
  const auto away = std::ranges::count_if(outages, &OutageState::authority);
  // 8640 hours contain about 144 outages, so the standard deviation is 0.1·√(2/144).
  EXPECT_NEAR(static_cast<double>(away) / 8640, 0.1, 0.036);
  EXPECT_EQ(std::ranges::count_if(outages, &OutageState::log), 0);
}

TEST(TimelineTest, TwoOfThreeWitnessesAndThreeOfFourBeaconsAreEnough) {
  OutageState away;
  away.witnesses = {true, false, false};
  away.beacons = {false, false, false, true};
  EXPECT_TRUE(away.issues() && away.tells_time());
  away.witnesses[2] = away.beacons[0] = true;
  EXPECT_FALSE(away.issues() || away.tells_time());
}

TEST(OutcomeJson, AcceptsTheSummaryThatTheCommandAdds) {
  EXPECT_EQ(outcome_from_json(R"({"summary":"A sentence.","log_entries":3})").value().log_entries,
            3U);
}

}  // namespace
}  // namespace daymark::twin
