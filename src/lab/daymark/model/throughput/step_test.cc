#include "daymark/model/throughput/step.h"

#include "daymark/base/errors.h"
#include "daymark/model/throughput/errors.h"
#include "daymark/model/throughput/estimate.h"
#include "daymark/model/throughput/throughput_testing.h"

namespace daymark::throughput {
namespace {

constexpr Layout eight_wide{.tensor = 8};

StepWork batch_of_16m() {
  return {.tokens = 16e6};
}

Step step_on(const std::string& system, std::uint32_t chips) {
  return step_of(testing_training(system, chips, "70b"), eight_wide, batch_of_16m()).value();
}

StepEstimate estimate_on(const std::string& system, std::uint32_t chips) {
  const Training training = testing_training(system, chips, "70b");
  return estimate_of(training, step_on(system, chips), batch_of_16m()).value();
}

Errc refusal(const Training& training, const Layout& layout, const StepWork& work) {
  const auto step = step_of(training, layout, work);
  return step ? Errc{} : step.error().error.code;
}

/// Figures computed apart from this program, to the digits that were written down.
TEST(StepEstimate, MeetsKnownFigures) {
  const StepEstimate h100 = estimate_on("hgx-h100", 512);
  EXPECT_NEAR(h100.compute_s, 26.5, 0.05);
  EXPECT_NEAR(h100.tensor_s, 6.2, 0.05);
  EXPECT_NEAR(h100.data_s, 0.7, 0.05);
  const StepEstimate h800 = estimate_on("hgx-h800", 512);
  EXPECT_NEAR(h800.tensor_s, 14.0, 0.05);
  EXPECT_NEAR(h800.time_s() / h100.time_s(), 1.23, 0.005);
  const StepEstimate h20 = estimate_on("hgx-h20", 512);
  EXPECT_NEAR(h20.compute_s, 177, 0.5);
  EXPECT_NEAR(h20.tensor_s, 6.2, 0.05);
  const StepEstimate many = estimate_on("hgx-h100", 16384);
  const StepEstimate many_slow = estimate_on("hgx-h800", 16384);
  EXPECT_NEAR(many.time_s(), 1.75, 0.02);
  EXPECT_NEAR(many_slow.time_s(), 2.00, 0.03);
  EXPECT_NEAR(many_slow.time_s() / many.time_s(), 1.14, 0.005);
}

TEST(Step, AgreesWithTheEstimate) {
  for (const char* system : {"hgx-h100", "hgx-h800", "hgx-h20"}) {
    const Step step = step_on(system, 512);
    const StepEstimate estimate = estimate_on(system, 512);
    EXPECT_NEAR(step.time_s() / estimate.time_s(), 1, 0.1) << system;
    EXPECT_NEAR(step.compute_s, estimate.compute_s, 1e-9 * step.compute_s);
  }
}

TEST(Step, CountsWhatExpertsExchange) {
  const Training training = testing_training("hgx-h800", 2048, "deepseek-v3");
  const StepWork work{.tokens = 63e6, .sequence = 4096, .mfu = 0.5};
  const Layout published{.pipeline = 16, .expert = 64};
  const auto step = step_of(training, published, work);
  ASSERT_TRUE(step) << step.error().detail;
  EXPECT_EQ(step->layout.data, 128U);
  EXPECT_EQ(step->tensor.time_s, 0);
  const auto estimate = estimate_of(training, *step, work);
  // Dispatch takes the scale-out network even within a server, which the estimate leaves out.
  EXPECT_NEAR(step->expert.closed_form_s / estimate->expert_s, 1, 0.15);
  // Here the estimate has the losses of rings, and more latencies.
  EXPECT_NEAR(step->data.closed_form_s / estimate->data_s, ring_share, 0.1);
}

/// arXiv:2412.19437: 180,000 hours of an H800 for a trillion tokens, in steps of 15360 x 4096, with
/// most communication hidden. The program is not known better than by these bounds.
TEST(Step, BoundsDeepSeeksTraining) {
  const Training training = testing_training("hgx-h800", 2048, "deepseek-v3");
  StepWork work{.tokens = 15360 * 4096.0, .sequence = 4096};
  const double published_s = 180e3 * 3600 * work.tokens / 1e12 / 2048;
  const Layout published{.pipeline = 16, .expert = 64};
  EXPECT_GT(step_of(training, published, work)->time_s(), published_s);
  work.overlap = 1;
  EXPECT_LT(step_of(training, published, work)->time_s(), published_s);
}

/// arXiv:2407.21783, Table 4: 430 and 400 teraflops for each of 8,192 and 16,384 H100. Twice the
/// copies get half of the microbatches each, so that more of their time is waiting.
TEST(Step, LosesAsLlamaDidWithMoreCopies) {
  const StepWork work{.tokens = 2048 * 8192.0, .activation_bytes = 25};
  const auto time_on = [&](std::uint32_t chips) {
    const Layout published{.tensor = 8, .pipeline = 16, .interleave = 7};
    return step_of(testing_training("hgx-h100", chips, "405b"), published, work).value().time_s();
  };
  const double kept = time_on(8192) / time_on(16384) / 2;
  EXPECT_NEAR(kept, 400.0 / 430, 0.03);
}

TEST(Step, RefusesWhatDoesNotFit) {
  const Training training = testing_training("hgx-h100", 512, "405b");
  const auto step = step_of(training, eight_wide, batch_of_16m());
  ASSERT_FALSE(step);
  EXPECT_EQ(step.error().error.code, errc::throughput_memory);
  // 405e9 x 2 bytes / 8; 12 bytes / 8 / 64; 34 x 8065 x 16384 x 126 / 8.
  EXPECT_EQ(step.error().detail,
            "each GPU needs weights 101.2 + gradients 101.2 + optimizer 9.5 + activations 70.8 = "
            "282.7 GB "
            "but has 80 GB");
  StepWork saving = batch_of_16m();
  saving.recomputes = true;
  const auto split = step_of(training, {.tensor = 8, .pipeline = 8}, saving);
  ASSERT_TRUE(split);
  EXPECT_GT(split->pipeline.time_s, 0);
}

TEST(Step, FindsTheQuickestLayout) {
  const Training training = testing_training("hgx-h100", 512, "70b");
  const auto best = best_step(training, {.tensor = 0, .pipeline = 0, .expert = 0}, batch_of_16m());
  ASSERT_TRUE(best);
  for (const std::uint32_t tensor : {1U, 2U, 4U, 8U}) {
    const auto other = step_of(training, {.tensor = tensor}, batch_of_16m());
    EXPECT_TRUE(!other || best->time_s() <= other->time_s()) << tensor;
    const auto split = step_of(training, {.tensor = tensor, .pipeline = 8}, batch_of_16m());
    EXPECT_TRUE(!split || best->time_s() <= split->time_s()) << tensor;
  }
  // 165,000 accelerators have no pipeline of 2, 4 or 8 stages beside tensor groups of 8.
  const Training fleet = testing_training("atlas900-sc", 165'000, "405b");
  EXPECT_TRUE(best_step(fleet, {.tensor = 8, .pipeline = 0}, {.tokens = 64e6}));
  const Training one = testing_training("hgx-h100", 8, "405b");
  const auto none = best_step(one, {.tensor = 0, .pipeline = 0, .expert = 0}, batch_of_16m());
  EXPECT_EQ(none.error().error.code, errc::throughput_memory);
}

TEST(Step, RefusesImpossibleWork) {
  const Training training = testing_training("hgx-h100", 512, "70b");
  EXPECT_EQ(refusal(training, eight_wide, {.tokens = 0}), errc::usage_wrong);
  EXPECT_EQ(refusal(training, eight_wide, {.tokens = 16e6, .mfu = 1.1}), errc::usage_wrong);
  EXPECT_EQ(refusal(training, eight_wide, {.tokens = 16e6, .overlap = -1}), errc::usage_wrong);
  EXPECT_EQ(refusal(training, eight_wide, {.tokens = 10}), errc::throughput_layout);
  Training unknown = training;
  unknown.chip.fp8_tflops.reset();
  EXPECT_EQ(refusal(unknown, eight_wide, {.tokens = 16e6, .format = Format::fp8}),
            errc::throughput_unknown);
}

}  // namespace
}  // namespace daymark::throughput
