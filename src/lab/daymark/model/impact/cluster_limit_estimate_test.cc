#include "daymark/model/impact/cluster_limit_estimate.h"

#include <gtest/gtest.h>

#include "daymark/catalog/errors.h"
#include "daymark/model/impact/impact_testing.h"
#include "daymark/model/throughput/throughput_testing.h"

namespace daymark::impact {
namespace {

catalog::TrainingRun run_at(double mfu, double parameters) {
  catalog::TrainingRun run;
  run.id = "another model";
  run.active_parameters = parameters;
  run.mfu = run.best_mfu = mfu;
  return run;
}

/// The job takes exactly one day at peak performance.
ClusterLimitQuery one_day_job() {
  ClusterLimitQuery query;
  query.model = throughput::dense_model(100e9, 1, 1).value();
  query.chip.bf16_tflops = 600;
  query.chip.fp8_tflops = 1200;
  query.licensed = 1000;
  query.training_tokens = 86'400e6;
  query.runs = {run_at(0.5, 70e9), run_at(0.1, 1e9), run_at(0.25, 70e9), run_at(0.4, 70e9)};
  return query;
}

TEST(ClusterLimitEstimate, UsesTheMedianAndRangeOfLargeRuns) {
  const Outcome<Estimate> result = estimate_cluster_limit(one_day_job());
  EXPECT_NEAR(figure(result, "days").value, 2.5, 1e-9);
  EXPECT_NEAR(figure(result, "days_low").value, 2, 1e-9);
  EXPECT_NEAR(figure(result, "days_high").value, 4, 1e-9);
}

TEST(ClusterLimitEstimate, DoublingThePeakWithFp8DoesNotHalveTheTime) {
  ClusterLimitQuery query = one_day_job();
  query.format = throughput::Format::fp8;
  EXPECT_NEAR(figure(estimate_cluster_limit(query), "days").value, 2.5, 1e-9);
}

TEST(ClusterLimitEstimate, PrefersARunOfTheSameModel) {
  ClusterLimitQuery query = one_day_job();
  query.runs[2].id = query.model.id;
  query.runs[2].chip_hours = 240'000;
  query.runs[2].tokens = 2 * query.training_tokens;
  const Outcome<Estimate> result = estimate_cluster_limit(query);
  EXPECT_NEAR(figure(result, "days").value, 4, 1e-9);
  EXPECT_NEAR(figure(result, "published_days").value, 5, 1e-9);
}

TEST(ClusterLimitEstimate, RejectsInvalidInput) {
  ClusterLimitQuery query = one_day_job();
  query.runs.clear();
  EXPECT_EQ(estimate_cluster_limit(query).error().error.code, errc::catalog_unknown);
  query.mfu = 1.5;
  EXPECT_EQ(estimate_cluster_limit(query).error().subject, "--mfu");
}

}  // namespace
}  // namespace daymark::impact
