#include "daymark/gate/permits/slices.h"

#include <gtest/gtest.h>

#include "daymark/gate/kernel/errors.h"
#include "daymark/gate/permits/permits_testing.h"

namespace daymark::permits {
namespace {

TEST(Slices, AnUnknownSliceIsNotReplacedByTheDefaults) {
  const auto found = find_slices({"no-such.slice"});
  ASSERT_FALSE(found);
  EXPECT_EQ(found.error().error.code, errc::enforce_group);
  EXPECT_EQ(found.error().subject, "no-such.slice");
}

TEST(Slices, OnlyJobsThatTheGateFrozeAreThawed) {
  GateState state;
  state.jobs = {{.name = "slurm:1", .id = {}, .stage = gate::StopStage::asked},
                {.name = "slurm:2", .id = {}, .stage = gate::StopStage::frozen}};
  testing::MockJobControl control;
  thaw_frozen_jobs(state, {{"slurm:1", {}}, {"slurm:2", {}}, {"slurm:3", {}}}, control);
  EXPECT_EQ(control.done, std::vector<std::string>{"thaw slurm:2"});
}

}  // namespace
}  // namespace daymark::permits
