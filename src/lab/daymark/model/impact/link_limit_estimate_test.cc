#include "daymark/model/impact/link_limit_estimate.h"

#include <gtest/gtest.h>

#include "daymark/model/impact/impact_testing.h"
#include "daymark/model/throughput/throughput_testing.h"

namespace daymark::impact {
namespace {

TEST(LinkLimitEstimate, ALimitSlowsCommunicationAndIsMarkedInThePlot) {
  const Outcome<Estimate> result =
      estimate_link_limit({.system_name = "H100",
                           .training = throughput::testing_training("hgx-h100", 512, "70b"),
                           .layout = {.tensor = 8, .pipeline = 4},
                           .work = {.tokens = 16e6},
                           .limit = {.scale_up_gb_per_s = 225}});
  EXPECT_NEAR(figure(result, "limited_tensor_s").value / figure(result, "tensor_s").value, 2, 0.1);
  const double ratio = figure(result, "limited_step_s").value / figure(result, "step_s").value;
  EXPECT_NEAR(figure(result, "slowdown_percent").value, 100 * (ratio - 1), 1e-9);
  EXPECT_EQ(result->plot.marks, std::vector<double>{225});
  EXPECT_TRUE(result->summary.contains("225 GB/s one way within a server")) << result->summary;
}

}  // namespace
}  // namespace daymark::impact
