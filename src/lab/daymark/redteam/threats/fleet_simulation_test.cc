#include "daymark/redteam/threats/fleet_simulation.h"

#include <gtest/gtest.h>

#include "daymark/sim/twin/errors.h"
#include "daymark/sim/twin/twin_testing.h"

namespace daymark::threats {
namespace {

TEST(FleetSimulation, KnowsTheBehavioursOfBothModules) {
  twin::TwinPlan plan = twin::testing::calm_plan(1, hours(1));
  for (const char* const name : {"stolen", "hides-orders"}) {
    plan.hands = {{name, 1, {}, {}}};
    EXPECT_EQ(simulate_fleet(plan, {}).value().others.at(0).conduct, name);
  }
  plan.hands.front().conduct = "unknown";
  EXPECT_EQ(simulate_fleet(plan, {}).error().error.code, errc::twin_conduct);
}

}  // namespace
}  // namespace daymark::threats
