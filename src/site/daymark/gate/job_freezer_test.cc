#include "daymark/gate/job_freezer.h"

#include <string>

#include <gtest/gtest.h>

namespace daymark::gate {
namespace {

class JobFreezerTest : public ::testing::Test {
 protected:
  /// Advances the sequence once a minute, up to and including `end`.
  void run_until(Millis end) {
    for (; elapsed <= end; elapsed = elapsed + minutes(1)) {
      advance_stop(
          stage, elapsed, policy,
          {[&] { steps += "signal "; }, [&] { steps += "freeze "; }, [&] { steps += "kill "; }});
    }
  }

  void cancel() {
    cancel_stop(stage, [&] { steps += "thaw "; });
    elapsed = {};
  }

  StopPolicy policy;
  StopStage stage = StopStage::none;
  Millis elapsed{};
  std::string steps;
};

TEST_F(JobFreezerTest, PerformsEachStepOnceAndOnTime) {
  policy.kill_after = minutes(10);
  run_until(minutes(4));
  EXPECT_EQ(steps, "signal ");
  run_until(minutes(5));
  EXPECT_EQ(steps, "signal freeze ");
  run_until(minutes(14));
  EXPECT_EQ(steps, "signal freeze ");
  run_until(minutes(30));
  EXPECT_EQ(steps, "signal freeze kill ");
}

TEST_F(JobFreezerTest, WaitsForTheDrainTimeEvenWithoutASignal) {
  policy.ask = false;
  run_until(minutes(4));
  EXPECT_EQ(steps, "");
  run_until(hours(2));
  EXPECT_EQ(steps, "freeze ");
}

TEST_F(JobFreezerTest, ThawsOnlyAFrozenJob) {
  run_until(minutes(1));
  cancel();
  run_until(minutes(5));
  cancel();
  cancel();
  EXPECT_EQ(steps, "signal signal freeze thaw ");
}

}  // namespace
}  // namespace daymark::gate
