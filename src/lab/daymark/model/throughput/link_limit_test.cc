#include "daymark/model/throughput/link_limit.h"

#include "daymark/base/errors.h"
#include "daymark/model/throughput/throughput_testing.h"

namespace daymark::throughput {
namespace {

constexpr Layout tensor_of_eight{.tensor = 8};

StepWork usual_batch() {
  return {.tokens = 16e6};
}

TEST(LinkLimit, MakesAnH800OfAnH100) {
  const Training h100 = testing_training("hgx-h100", 512, "70b");
  const Training h800 = testing_training("hgx-h800", 512, "70b");
  const auto cost = cost_of(h100, tensor_of_eight, usual_batch(), {.scale_up_gb_per_s = 200});
  ASSERT_TRUE(cost);
  const Step other = step_of(h800, tensor_of_eight, usual_batch()).value();
  EXPECT_NEAR(cost->limited.step.time_s() / other.time_s(), 1, 0.01);
  EXPECT_NEAR(cost->estimated_slowdown(), 0.23, 0.005);
  EXPECT_NEAR(cost->slowdown(), cost->estimated_slowdown(), 0.05);
}

TEST(LinkLimit, CostsMoreTheLowerItIs) {
  const Training h100 = testing_training("hgx-h100", 512, "70b");
  const auto curve = cost_curve(h100, tensor_of_eight, usual_batch(), LinkKind::scale_up);
  ASSERT_TRUE(curve);
  EXPECT_NEAR(curve->front().slowdown, 0, 1e-12);
  EXPECT_NEAR(curve->back().gb_per_s, 450.0 / 16, 1e-9);
  for (std::size_t i = 1; i < curve->size(); ++i) {
    EXPECT_GT((*curve)[i].slowdown, (*curve)[i - 1].slowdown);
    EXPECT_GT((*curve)[i].estimated_slowdown, (*curve)[i - 1].estimated_slowdown);
  }
}

TEST(LinkLimit, RefusesWhatIsNoLimit) {
  const Training h100 = testing_training("hgx-h100", 512, "70b");
  for (const double rate : {-1.0, 451.0}) {
    const auto cost = cost_of(h100, tensor_of_eight, usual_batch(), {.scale_up_gb_per_s = rate});
    ASSERT_FALSE(cost);
    EXPECT_EQ(cost.error().error.code, errc::usage_wrong);
  }
  const Training small = testing_training("hgx-h100", 8, "8b");
  EXPECT_FALSE(cost_of(small, tensor_of_eight, usual_batch(), {.scale_out_gb_per_s = 10}));
}

}  // namespace
}  // namespace daymark::throughput
