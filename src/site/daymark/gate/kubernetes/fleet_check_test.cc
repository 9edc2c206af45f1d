#include "daymark/gate/kubernetes/fleet_check.h"

#include <gtest/gtest.h>

#include "daymark/base/error_table.h"
#include "daymark/gate/admission_errors.h"
#include "daymark/net/errors.h"

namespace daymark::kubernetes {
namespace {

using authority::FleetLimits;

class FleetCheckTest : public ::testing::Test {
 protected:
  FleetCheckTest() {
    sources.authority = [this] { return fleet; };
    sources.node = [this] { return node; };
  }

  void use_quota() {
    sources.quota = [this](const std::string& job) {
      return job == "reserved" ? cluster::ClusterUsage() : usage;
    };
  }

  /// "ok", or the name of the error.
  [[nodiscard]] std::string_view answer(const gate::JobRequest& request) const {
    FleetCheck check(sources);
    check.refresh();
    const Outcome<void> out = check.check(request);
    EXPECT_EQ(!check.ready(), !out && out.error().error.code == errc::admission_no_limits);
    return out ? "ok" : entry_of(out.error().error.code).name;
  }

  const std::unexpected<Failure> silence = refuse(errc::net_timeout, "peer");
  Outcome<FleetLimits> fleet = FleetLimits{64, 64};
  Outcome<FleetLimits> node = FleetLimits{8, 8};
  Outcome<cluster::ClusterUsage> usage = cluster::ClusterUsage{60, {32}};
  LimitSources sources;
};

TEST_F(FleetCheckTest, ThisNodeNeverRefusesWhatOthersCouldRun) {
  for (const auto& state : std::vector<Outcome<FleetLimits>>{node, FleetLimits(), silence}) {
    node = state;
    EXPECT_EQ(answer({.chips = 64}), "ok");
    EXPECT_EQ(answer({.chips = 65}), "gov_cluster");
  }
  node = FleetLimits{128, 64};
  EXPECT_EQ(answer({.chips = 128}), "ok");
}

TEST_F(FleetCheckTest, SilenceMeansNotReady) {
  EXPECT_FALSE(FleetCheck(sources).ready());
  fleet = silence;
  EXPECT_EQ(answer({.chips = 9}), "admission_no_limits");
  sources.is_single_machine = true;
  EXPECT_EQ(answer({.chips = 9}), "gov_cluster");
  node = silence;
  EXPECT_EQ(answer({.chips = 9}), "admission_no_limits");
}

TEST_F(FleetCheckTest, AuthorityOfAnEarlierReleaseLeavesThisNodesLimit) {
  fleet = refuse(errc::admission_node_only, "authority");
  EXPECT_EQ(answer({.chips = 8}), "ok");
  EXPECT_EQ(answer({.chips = 9}), "admission_node_only");
}

TEST_F(FleetCheckTest, OtherJobsCountWhileTheQuotaServiceResponds) {
  use_quota();
  EXPECT_EQ(answer({.chips = 4}), "ok");
  EXPECT_EQ(answer({.chips = 5}), "pod_sum");
  EXPECT_EQ(answer({.chips = 5, .is_queued = true}), "ok");
  EXPECT_EQ(answer({.job = "reserved", .chips = 60}), "ok");
  usage = silence;
  EXPECT_EQ(answer({.chips = 5}), "ok");
  EXPECT_EQ(answer({.chips = 65}), "gov_cluster");
}

TEST_F(FleetCheckTest, QuotaServiceStandsInForTheAuthority) {
  use_quota();
  usage->others = 0;
  fleet = silence;
  EXPECT_EQ(answer({.chips = 32}), "ok");
  EXPECT_EQ(answer({.chips = 33}), "pod_sum");
  usage->bound.chips = 0;
  EXPECT_EQ(answer({.chips = 33}), "admission_no_limits");
  sources.authority = {};
  EXPECT_EQ(answer({.chips = 33}), "ok") << "a head node has no other source";
  usage = silence;
  EXPECT_EQ(answer({.chips = 33}), "admission_no_limits");
}

TEST_F(FleetCheckTest, FleetInObserveOnlyModeOnlyWarns) {
  fleet = FleetLimits{0, 8};
  FleetCheck check(sources);
  check.refresh();
  EXPECT_TRUE(check.check({.chips = 9}));
  EXPECT_FALSE(check.foresee({.chips = 9}));
  EXPECT_TRUE(check.foresee({.chips = 8}));
}

}  // namespace
}  // namespace daymark::kubernetes
