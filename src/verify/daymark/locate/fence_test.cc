#include "daymark/locate/fence.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "daymark/geo/errors.h"
#include "daymark/locate/errors.h"
#include "daymark/locate/fence_internal.h"
#include "daymark/locate/locate_testing.h"

namespace daymark::locate {
namespace {

/// Paths that take twice as long as glass along the shortest line, all of them.
PathLaw exact_law() {
  const std::string nodes =
      "id,lat,lon,city,country\na,0,0,A,\nb,0,0.2,B,\nc,0,1,C,\nd,0,4,D,\n"
      "e,0,10,E,\nf,0,30,F,\ng,0,80,G,\n";
  DelayMatrix matrix;
  matrix.nodes = NodeTable::parse(nodes, "nodes").value();
  const auto& all = matrix.nodes.nodes();
  for (std::uint32_t i = 0; i < all.size(); ++i) {
    for (std::uint32_t j = 0; j < all.size(); ++j) {
      const double km = geo::distance(all[i].place, all[j].place).value / 1000;
      for (int copy = 0; i != j && copy < 20; ++copy)
        matrix.delays.push_back({i, j, 2 * (0.5 + 2 * km / fiber.km_per_ms)});
    }
  }
  return PathLaw(matrix);
}

FenceTask germany() {
  FenceTask out{within(at(50, 10), 900), {}, {}, 1, light, 0.05};
  out.beacons = {{"frankfurt", at(50.1, 8.7), "alpha"},
                 {"nuremberg", at(49.5, 11.1), "beta"},
                 {"leipzig", at(51.3, 12.4), "gamma"},
                 {"spare", at(50.2, 8.8), "alpha"}};
  out.sites = {{"wuerzburg", at(49.8, 9.9), 1000}};
  return out;
}

TEST(PathLaw, IsWhatItWasLearntFrom) {
  const PathLaw law = exact_law();
  for (const double km : {3.0, 100.0, 5000.0}) {
    const double ms = 2 * (0.5 + 2 * km / fiber.km_per_ms);
    EXPECT_NEAR(law.rtt_ms(km, 0.5), ms, 1e-9);
    EXPECT_EQ(law.share_within(km, ms * 1.001), 1);
    EXPECT_EQ(law.share_within(km, ms * 0.999), 0);
  }
  const PathLaw cloud(shipped_cloud());
  EXPECT_LT(cloud.rtt_ms(1000, 0.5), cloud.rtt_ms(1000, 0.9));
  EXPECT_NEAR(cloud.share_within(1000, cloud.rtt_ms(1000, 0.7)), 0.7, 0.02);
  EXPECT_EQ(PathLaw(DelayMatrix{}).share_within(1, 1e6), 0);
}

TEST(Fence, IsCompiledAndProvesItsZone) {
  const FenceTask task = germany();
  const CompiledFence fence = compile_fence(task, exact_law()).value();
  ASSERT_TRUE(fence.holds());
  ASSERT_FALSE(fence.choices.empty());
  for (const FenceChoice& choice : fence.choices)
    EXPECT_TRUE(is_sound(choice, task));
  EXPECT_EQ(fence.sites[0].fails, 0);
  const double exact = 900 - geo::distance(at(50, 10), at(49.8, 9.9)).value / 1000;
  EXPECT_LE(fence.sites[0].depth_km, exact);
  EXPECT_GE(fence.sites[0].depth_km, 0.98 * exact);
}

TEST(Fence, SoundMeansEverySetAndEveryLiar) {
  const FenceTask task = germany();
  const auto limits = [](std::uint32_t us) {
    return std::vector<FenceLimit>{{0, us}, {1, us}, {2, us}};
  };
  EXPECT_TRUE(is_sound({2, limits(3000)}, task));
  EXPECT_TRUE(is_sound({3, limits(3000)}, task));
  // One beacon alone proves nothing if one operator may lie; nor do two of one operator.
  EXPECT_FALSE(is_sound({1, limits(3000)}, task));
  EXPECT_FALSE(is_sound({2, {{0, 3000}, {3, 3000}}}, task));
  EXPECT_FALSE(is_sound({0, limits(3000)}, task));
  EXPECT_FALSE(is_sound({4, limits(3000)}, task));
  // 9 ms are 1349 km: beyond the zone from anywhere.
  EXPECT_FALSE(is_sound({2, limits(9000)}, task));
  // Discs without a place in common are no proof.
  EXPECT_FALSE(is_sound({3, limits(100)}, task));
}

TEST(Fence, AChipBeyondTheZoneNeverPassesWhateverPathsItHas) {
  // Outside, even the speed of light is too slow for the limits, also with one operator's help.
  const FenceTask task = germany();
  const CompiledFence fence = compile_fence(task, exact_law()).value();
  for (double azimuth = -180; azimuth < 180; azimuth += 5) {
    const geo::LatLon outside = geo::destination(at(50, 10), azimuth, Metres{901e3});
    for (const FenceChoice& choice : fence.choices) {
      std::size_t kept = 0;
      for (const FenceLimit& limit : choice.limits) {
        const FenceBeacon& beacon = task.beacons[limit.beacon];
        const double ms = 2 * geo::distance(outside, beacon.place).value / 1000 / light.km_per_ms;
        kept += beacon.operator_name == "alpha" || ms * 1000 <= limit.rtt_us ? 1U : 0U;
      }
      EXPECT_LT(kept, choice.needed);
    }
  }
}

TEST(Fence, IsRefusedWithTheMissingBeaconNamed) {
  FenceTask task = germany();
  task.beacons.resize(1);
  const CompiledFence fence = compile_fence(task, exact_law()).value();
  EXPECT_FALSE(fence.holds());
  EXPECT_TRUE(fence.choices.empty());
  EXPECT_EQ(terms_of(fence, task), "null");
  EXPECT_TRUE(nlohmann::json::parse(to_json(fence, task))["fence"].is_null());
  const MissingBeacons missing = fence.sites[0].missing.value();
  EXPECT_EQ(missing.operators, 1U);
  EXPECT_TRUE(missing.possible);
  // What it says is enough: one more operator at that distance, in the worst direction.
  const double away = missing.within_km * 1000;
  for (double azimuth = -180; azimuth < 180; azimuth += 90) {
    FenceTask mended = task;
    const geo::LatLon place = geo::destination(task.sites[0].place, azimuth, Metres{away - 200});
    mended.beacons.push_back({"new", place, "beta"});
    EXPECT_TRUE(compile_fence(mended, exact_law()).value().holds()) << azimuth;
  }
  EXPECT_NE(to_text(fence, task).find("missing: beacons from 1 more operators"), std::string::npos);
  // Where the zone is too small for any answer, no beacon helps.
  task.zone = within(at(49.8, 9.9), 100);
  EXPECT_FALSE(compile_fence(task, exact_law()).value().sites[0].missing->possible);
}

TEST(Fence, NeedsSitesWithinTheZone) {
  FenceTask task = germany();
  task.sites.push_back({"singapore", at(1.35, 103.8), 1});
  EXPECT_EQ(compile_fence(task, exact_law()).error().subject, "singapore");
  EXPECT_EQ(plan_fence(task, exact_law(), 1).error().error.code, errc::locate_fence_site);
}

TEST(Fence, IsSaidInTheFormOfLicenceTerms) {
  const FenceTask task = germany();
  const CompiledFence fence = compile_fence(task, exact_law()).value();
  const auto json = nlohmann::json::parse(to_json(fence, task));
  EXPECT_EQ(json["fence"]["faults"], 1);
  EXPECT_EQ(json["fence"]["alternatives"].size(), fence.choices.size());
  EXPECT_EQ(json["fence"]["alternatives"][0]["clauses"][0]["rtt_us"],
            fence.choices[0].limits[0].rtt_us);
  EXPECT_EQ(json["holds"], true);
}

TEST(Plan, PutsOnePostWhereItServesMost) {
  FenceTask task = germany();
  task.beacons.clear();
  task.sites = {{"a", at(49.8, 9.9), 10}, {"b", at(49.9, 10.0), 1000}, {"c", at(55, 18.5), 1}};
  const FencePlan plan = plan_fence(task, exact_law(), 5).value();
  ASSERT_GE(plan.posts.size(), 1U);
  EXPECT_EQ(plan.posts[0].operators, 2U);
  EXPECT_GE(plan.posts[0].serves.size(), 2U);
  EXPECT_EQ(plan.sites[0].post, plan.sites[1].post);
  EXPECT_GT(plan.sites[1].cost, plan.sites[0].cost);
  double sum = 0;
  for (const SitePlan& site : plan.sites)
    sum += site.cost;
  EXPECT_NEAR(sum, plan.cost, 1e-9);
  // Built as planned, the fence holds for all that were served.
  for (const PlannedPost& post : plan.posts)
    for (const char* name : {"one", "two"})
      task.beacons.push_back({post.near + name, post.place, name});
  const FencePlan after = plan_fence(task, exact_law(), 5).value();
  for (const SitePlan& site : after.sites)
    EXPECT_TRUE(!plan.sites[site.site].post || site.missing.operators == 0);
  EXPECT_EQ(nlohmann::json::parse(to_json(plan, task))["posts"].size(), plan.posts.size());
  EXPECT_NE(to_text(plan, task).find("plan for"), std::string::npos);
}

TEST(Fence, MeasuredDelaysCountInsteadOfTheLaw) {
  FenceTask task = germany();
  ASSERT_TRUE(compile_fence(task, exact_law()).value().holds());
  // The site's own paths are much slower than the law says.
  for (std::size_t beacon = 0; beacon < task.beacons.size(); ++beacon)
    task.measured.push_back({0, beacon, 60});
  const CompiledFence slow = compile_fence(task, exact_law()).value();
  EXPECT_FALSE(slow.holds());
  EXPECT_EQ(slow.sites[0].missing.value().operators, 2U);
  // One time in ten each, two of three needed: 2.8 %, too often for 2 % and not for 3 %.
  task.measured.clear();
  for (std::size_t beacon = 0; beacon < 3; ++beacon)
    for (int sample = 0; sample < 10; ++sample)
      task.measured.push_back({0, beacon, sample == 0 ? 60.0 : 2.0});
  task.beacons.pop_back();
  task.fail_most = 0.03;
  const CompiledFence held = compile_fence(task, PathLaw(DelayMatrix{})).value();
  EXPECT_TRUE(held.holds());
  EXPECT_NEAR(held.sites[0].fails, 0.028, 1e-9);
  EXPECT_NE(to_text(held, task).find("as measured"), std::string::npos);
  task.fail_most = 0.02;
  EXPECT_FALSE(compile_fence(task, PathLaw(DelayMatrix{})).value().holds());
}

TEST(Fence, OldReceiptsTakeAwayFromTheLimits) {
  FenceTask task = germany();
  const CompiledFence young = compile_fence(task, exact_law()).value();
  task.age_s = 3600;  // 7.2 ms of movement
  const CompiledFence old = compile_fence(task, exact_law()).value();
  EXPECT_TRUE(young.holds());
  EXPECT_FALSE(old.holds());
}

TEST(Fence, TakesNoMoreBeaconsThanALicenceNames) {
  FenceTask task = germany();
  while (task.beacons.size() < 9)
    task.beacons.push_back({std::to_string(task.beacons.size()), at(50, 9), "delta"});
  EXPECT_EQ(compile_fence(task, exact_law()).error().error.code, errc::locate_fence_beacons);
  task.beacons.clear();
  EXPECT_EQ(compile_fence(task, exact_law()).error().error.code, errc::locate_fence_beacons);
}

TEST(FenceTables, SiteDelaysNameTheTask) {
  const FenceTask task = germany();
  const auto good =
      parse_site_delays("site,beacon,rtt_ms\nwuerzburg,leipzig,7.5\nwuerzburg,leipzig,8\n", task,
                        "f")
          .value();
  EXPECT_EQ(good.size(), 2U);
  EXPECT_EQ(good[0].beacon, 2U);
  EXPECT_EQ(good[1].rtt_ms, 8);
  for (const char* rows :
       {"x,leipzig,1\n", "wuerzburg,x,1\n", "wuerzburg,leipzig,0\n", "wuerzburg,leipzig,-2\n",
        "wuerzburg,leipzig\n", "wuerzburg,leipzig,2000000\n"})
    EXPECT_FALSE(parse_site_delays(std::string("site,beacon,rtt_ms\n") + rows, task, "f")) << rows;
}

TEST(FenceTables, HoldWhatTheFenceNeeds) {
  const auto beacons = parse_beacons("id,lat,lon,operator\nx,1,2,alpha\n", "f").value();
  EXPECT_EQ(beacons[0].operator_name, "alpha");
  EXPECT_EQ(parse_sites("id,lat,lon,chips\nx,1,2,64\n", "f").value()[0].chips, 64);
  for (const char* text :
       {"", "id,lat,lon\n", "id,lat,lon,operator\nx,1,2\n", "id,lat,lon,operator\nx,91,2,a\n",
        "id,lat,lon,operator\nx,1,2,\n", "id,lat,lon,operator\nx,1,2,a\nx,1,2,b\n",
        "id,lat,lon,operator\n,1,2,a\n", "id,lat,lon,operator\n"})
    EXPECT_FALSE(parse_beacons(text, "f")) << text;
  for (const char* text : {"id,lat,lon,chips\nx,1,2,0\n", "id,lat,lon,chips\nx,1,2,a\n"})
    EXPECT_FALSE(parse_sites(text, "f")) << text;
}

}  // namespace
}  // namespace daymark::locate
