#include "daymark/node/gpu_status.h"

#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/base/temporary_directory.h"
#include "daymark/device/errors.h"
#include "daymark/governor/governor_testing.h"
#include "daymark/net/errors.h"

namespace daymark::node {
namespace {

TEST(GpuStatus, ReportsTheGovernorsIdentityAndState) {
  governor::testing::World world(1, order::Edition::second);
  governor::testing::Device device(world, 1);
  const agent::AgentState state = query_gpu(device.client()).value();
  EXPECT_EQ(state.chip, crypto::chip_id(device.client().identify().value().chip));
  EXPECT_EQ(state.status.status.standing, governor::Standing::unprovisioned);
}

TEST(GpuStatus, SuspendedGpuFailsTheHealthCheckUnlessItIsAbsent) {
  agent::AgentState state;
  state.status.status.standing = governor::Standing::licensed;
  EXPECT_TRUE(passes_health_check(state));
  state.status.status.standing = governor::Standing::suspended;
  EXPECT_FALSE(passes_health_check(state));
  state.absent = true;
  EXPECT_TRUE(passes_health_check(state));
}

TEST(GpuStatus, ListsTheSuspensionBeforeAnnouncedOrders) {
  governor::Status status;
  status.pending[0].order = Digest{2};
  EXPECT_TRUE(restricting_orders(status).empty());
  status.pending_count = 1;
  status.suspending = Digest{1};
  EXPECT_EQ(restricting_orders(status), (std::vector{Digest{1}, Digest{2}}));
}

TEST(GpuStatus, AddsTheAgentsReportOnlyForTheSameGpuAndDenial) {
  const TemporaryDirectory directory = TemporaryDirectory::make().value();
  const std::string file = directory.path() + "/state.json";
  agent::AgentState written;
  written.cycle = 7;
  written.time = {1'767'000'000'000};
  written.consistent = false;
  written.denial = "unpaid";
  written.appeal_until = {1'767'225'600'000};
  written.problems = {{"orders", Failure(errc::net_timeout, "http://a/feed", "slow")}};
  ASSERT_TRUE(write_text(file, agent::agent_state_json(written)));

  agent::AgentState same;
  same.denial = "unpaid";
  add_agent_report(file, same);
  EXPECT_EQ(agent::agent_state_json(same), agent::agent_state_json(written));

  agent::AgentState restored;
  add_agent_report(file, restored);
  EXPECT_EQ(restored.appeal_until.value, 0);

  agent::AgentState other;
  other.chip = crypto::chip_id(crypto::PublicKey{});
  add_agent_report(file, other);
  EXPECT_EQ(other.cycle, 0U);
  EXPECT_TRUE(other.consistent);
}

std::vector<governor::NextEvent> kinds_of_events(const governor::Status& status) {
  std::vector<governor::NextEvent> out;
  for (const UpcomingEvent& event : upcoming_events(status))
    out.push_back(event.kind);
  return out;
}

TEST(GpuStatus, RoutineTimeSyncAndAmendmentsHideNeitherLicenceNorSuspension) {
  using enum governor::NextEvent;
  const UnixMillis now{1'767'225'600'000};
  governor::Status status;
  status.standing = governor::Standing::licensed;
  status.clock.earliest = status.clock.latest = now;
  status.current.id = 1;
  status.current.not_after = now + days(6);
  status.next = time_ages;
  status.next_in = hours(47);
  EXPECT_EQ(kinds_of_events(status), std::vector{licence_ends});
  status.next_in = hours(5);
  status.pending_count = 2;
  status.pending[0] = {order::OrderKind::amend, {}, {}, now + days(1), {}};
  status.pending[1] = {order::OrderKind::suspend, {}, {}, now + days(3), {}};
  EXPECT_EQ(kinds_of_events(status),
            (std::vector{time_ages, restriction_binds, restriction_binds, licence_ends}));
  EXPECT_EQ(upcoming_events(status).at(2).order, order::OrderKind::suspend);
  EXPECT_EQ(upcoming_events(status).at(2).left, days(3));
}

TEST(GpuStatus, AGpuWithoutAFreshTimeWaitsForATimeSync) {
  using enum governor::NextEvent;
  governor::Status status;
  status.clock.earliest = UnixMillis{1'767'225'600'000};
  status.next = sunset;
  status.next_in = days(700);
  status.standing = governor::Standing::suspended;
  ASSERT_EQ(kinds_of_events(status), std::vector{time_ages});
  EXPECT_EQ(upcoming_events(status).front().left, Millis{});
  status.standing = governor::Standing::observing;
  EXPECT_EQ(kinds_of_events(status), std::vector{time_ages});
  status.clock.fresh = true;
  EXPECT_EQ(kinds_of_events(status), std::vector{sunset});
}

TEST(GpuHealthCheck, FailsForAMeteringFaultButNotForARelease) {
  agent::AgentState state;
  state.status.status.standing = governor::Standing::licensed;
  state.metering = refuse(errc::device_hanging, "GPU 0");
  EXPECT_FALSE(passes_health_check(state));
  state.metering = refuse(errc::device_released, {});
  EXPECT_TRUE(passes_health_check(state));
}

}  // namespace
}  // namespace daymark::node
