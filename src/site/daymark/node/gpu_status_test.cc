#include "daymark/node/gpu_status.h"

#include <gtest/gtest.h>

#include "daymark/governor/governor_testing.h"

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

}  // namespace
}  // namespace daymark::node
