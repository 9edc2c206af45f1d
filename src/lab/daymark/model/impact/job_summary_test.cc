#include "daymark/model/impact/job_summary.h"

#include <gtest/gtest.h>

#include "daymark/model/throughput/throughput_testing.h"

namespace daymark::impact {
namespace {

TEST(JobSummary, DescribesACustomModelByItsSize) {
  EXPECT_EQ(model_words(throughput::dense_model(30e9, 1, 1).value()),
            "a model with 30 billion parameters");
}

TEST(JobSummary, ScalesAPublishedRunToTheStep) {
  throughput::StepReport report;
  report.training = throughput::testing_training("hgx-h100", 8, "70b");
  report.work.tokens = 1000;
  report.step.compute_s = 3;
  EXPECT_TRUE(step_summary(report, {}).ends_with("takes an estimated 3 seconds."));
  catalog::TrainingRun run;
  run.id = report.training.model.id;
  run.chip_hours = 8;
  run.tokens = 100'000;
  EXPECT_TRUE(step_summary(report, {run}).contains("it would take 36 seconds on 8 "));
}

}  // namespace
}  // namespace daymark::impact
