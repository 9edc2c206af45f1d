#include "daymark/report/fence_map.h"

#include <gtest/gtest.h>

namespace daymark::report {
namespace {

/// Signals travel 200 km in a millisecond, so a round trip of 1 ms means a distance of 100 km.
locate::FenceTask task_with_three_beacons() {
  const geo::LatLon centre = geo::LatLon::of(50, 10).value();
  locate::FenceTask task{geo::Zone::within(centre, Metres{900e3}).value(), {}, {}, 1};
  task.speed.km_per_ms = 200;
  task.beacons = {{"a", centre, "alpha"}, {"b", centre, "beta"}, {"c", centre, "gamma"}};
  task.sites = {{"north", centre}, {"south", centre}};
  return task;
}

TEST(FenceMap, ShowsTheFirstAlternativeWithItsOptionalLimitsAsFaults) {
  locate::CompiledFence fence;
  fence.choices.push_back({2, {{2, 1000}, {0, 3000}, {1, 500}}});
  fence.choices.push_back({1, {{0, 9000}}});
  const MapScene map = scene_of_fence(fence, task_with_three_beacons());
  ASSERT_EQ(map.landmarks.size(), 3U);
  EXPECT_EQ(map.landmarks[0].label, "c");
  EXPECT_DOUBLE_EQ(map.landmarks[0].disc.radius_m, 100e3);
  EXPECT_DOUBLE_EQ(map.landmarks[1].disc.radius_m, 300e3);
  EXPECT_EQ(map.faults, 2U) << "one operator may lie, and one limit may be exceeded";
  EXPECT_EQ(map.verdict, geo::Verdict::inside);
}

TEST(FenceMap, CountsTheBeaconsOfOneOperatorAsOneFault) {
  locate::FenceTask task = task_with_three_beacons();
  task.beacons[2].operator_name = "alpha";
  locate::CompiledFence fence;
  fence.choices.push_back({3, {{0, 500}, {1, 3000}, {2, 500}}});
  const MapScene map = scene_of_fence(fence, task);
  ASSERT_EQ(map.landmarks.size(), 3U);
  EXPECT_EQ(map.landmarks[0].disc.operator_id, map.landmarks[2].disc.operator_id);
  EXPECT_NE(map.landmarks[0].disc.operator_id, map.landmarks[1].disc.operator_id);
}

TEST(FenceMap, ShowsOnlyTheSitesOfARefusedFence) {
  const MapScene map = scene_of_fence({}, task_with_three_beacons());
  EXPECT_EQ(map.subtitle, "refused");
  EXPECT_EQ(map.verdict, geo::Verdict::undecided);
  EXPECT_EQ(map.sites.size(), 2U);
  EXPECT_TRUE(map.landmarks.empty());
}

TEST(FenceMap, ShadesTheUnionOfThePlannedLocations) {
  const locate::FenceTask task = task_with_three_beacons();
  locate::FencePlan plan;
  plan.sites.resize(2);
  plan.sites[0].missing.rtt_ms = 1;
  plan.sites[1].missing.rtt_ms = 4;
  plan.posts.push_back({task.sites[1].place, "south", 2, {1}});
  plan.posts.push_back({task.sites[0].place, "north", 2, {0}});
  const MapScene map = scene_of_plan(plan, task);
  ASSERT_EQ(map.landmarks.size(), 2U);
  EXPECT_EQ(map.landmarks[0].label, "south");
  EXPECT_DOUBLE_EQ(map.landmarks[0].disc.radius_m, 400e3);
  EXPECT_EQ(map.faults, 1U);
  EXPECT_EQ(scene_of_plan({}, task).faults, 0U);
}

}  // namespace
}  // namespace daymark::report
