#include "daymark/inventory/compute/planning.h"

#include <gtest/gtest.h>

#include "daymark/inventory/compute/prover.h"

namespace daymark::compute {
namespace {

TEST(Planning, TrialIsAValidTaskForACpu) {
  const Task task = parse_task(print_task(trial_task(8))).value();
  EXPECT_EQ(task.chips, 8U);
  EXPECT_TRUE(is_trial(task));
  EXPECT_TRUE(is_for_processors(task));
}

TEST(Planning, FindsAModelByIdOrDriverName) {
  const catalog::Catalog known = catalog::load_catalog(DAYMARK_SOURCE_DIR "/data/catalog").value();
  EXPECT_EQ(find_model(known, "h100-sxm").value().id, "h100-sxm");
  EXPECT_EQ(find_model(known, "NVIDIA H100 80GB HBM3").value().id, "h100-sxm");
  const auto unknown = find_model(known, "abacus");
  ASSERT_FALSE(unknown);
  EXPECT_TRUE(unknown.error().detail.contains("h100-sxm"));
}

TEST(Planning, FastHostMemoryLowersTheNumberOfGpusShown) {
  const ChipSpeed speed{2e15, 8e10, 3e12};
  const Task task = plan_task(speed, 4, 60);
  EXPECT_FALSE(is_trial(task));
  const Prediction slow_host = predict(task, speed, assume_host_bandwidth(100));
  EXPECT_EQ(slow_host.chips_shown, 4U);
  EXPECT_GT(slow_host.seconds_one_fewer, slow_host.seconds);
  EXPECT_EQ(predict(task, speed, assume_host_bandwidth(20'000)).chips_shown, 0U);
  EXPECT_EQ(assume_host_bandwidth(0).host_reads, SpeedAssumptions().host_reads);
}

TEST(Planning, AnAnswerAfterTheDeadlineShowsFewerGpus) {
  const ChipSpeed speed{2e15, 8e10, 3e12};
  const Task task = plan_task(speed, 8, 600);
  const Prediction plan = predict(task, speed, {});
  EXPECT_EQ(chips_shown(task, speed, plan.deadline_seconds - 0.001), plan.chips_shown);
  EXPECT_EQ(chips_shown(task, speed, plan.deadline_seconds), plan.chips_shown - 1);
}

}  // namespace
}  // namespace daymark::compute
