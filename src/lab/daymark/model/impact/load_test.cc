#include "daymark/model/impact/load.h"

#include <cmath>
#include <random>

#include <gtest/gtest.h>

#include "daymark/model/impact/errors.h"
#include "daymark/model/impact/impact_testing.h"

namespace daymark::impact {
namespace {

Outcome<Estimate> asked(double chips, Millis renewal) {
  LoadOptions options;
  options.chips = chips;
  options.renewal = renewal;
  return load_answer(options);
}

/// Figures worked out for these fleets elsewhere.
TEST(Load, FleetsAskAsOftenAsIsKnown) {
  const auto hourly = asked(1.5e6, hours(1));
  EXPECT_NEAR(figure(hourly, "renewals_per_s").value, 417, 0.5);
  EXPECT_NEAR(figure(hourly, "probes_per_s").value, 53'333, 1);
  EXPECT_NEAR(figure(hourly, "landmark_probes_per_s").value, 53'333 / 8.0, 1);
  const auto daily = asked(1.5e6, days(1));
  EXPECT_NEAR(figure(daily, "renewals_per_s").value, 17.4, 0.05);
  EXPECT_NEAR(figure(daily, "signatures_per_s").value, 52.1, 0.05);
  EXPECT_NEAR(figure(daily, "probes_per_s").value, 2222, 1);
  EXPECT_EQ(figure(daily, "entries_per_day").value, 1.5e6);
  EXPECT_EQ(figure(daily, "proof_bytes").value, 960);
  EXPECT_NEAR(figure(asked(524'288, hours(1)), "renewals_per_s").value, 146, 0.5);
  EXPECT_NEAR(figure(asked(524'288, days(1)), "renewals_per_s").value, 6.1, 0.05);
  EXPECT_NEAR(figure(asked(165'000, hours(1)), "renewals_per_s").value, 45.8, 0.05);
  EXPECT_NEAR(figure(asked(384, hours(1)), "renewals_per_s").value, 0.1, 0.01);
}

TEST(Load, BatchesAreSignedAndLoggedOnce) {
  const auto hourly = asked(1.5e6, hours(6));
  EXPECT_EQ(figure(hourly, "batch_entries_per_day").value, 24);
  EXPECT_EQ(figure(hourly, "batch_signatures_per_day").value, 72);
}

/// Requests at random, one by one, before a server that needs one unit of time for each.
QueueWait waits_of_random_requests(double load) {
  std::mt19937_64 random(3);
  std::exponential_distribution<double> gap(load);
  std::vector<double> waits(1'000'000);
  double wait = 0;
  for (double& one : waits) {
    one = wait;
    wait = std::max(0.0, wait + 1 - gap(random));
  }
  QueueWait out;
  for (const double one : waits)
    out.mean += one / static_cast<double>(waits.size());
  std::ranges::nth_element(waits, waits.begin() + 990'000);
  out.p99 = waits[990'000];
  return out;
}

TEST(Load, TheFormulaHoldsForRandomRequests) {
  EXPECT_EQ(random_arrivals_wait(0).mean, 0);
  EXPECT_EQ(random_arrivals_wait(0.005).p99, 0);
  for (const double load : {0.1, 0.5, 0.8, 0.9}) {
    const QueueWait drawn = waits_of_random_requests(load);
    const QueueWait formula = random_arrivals_wait(load);
    EXPECT_NEAR(drawn.mean / formula.mean, 1, 0.05) << load;
    EXPECT_NEAR(drawn.p99, formula.p99, std::max(0.1, 0.08 * formula.p99)) << load;
  }
}

Outcome<Estimate> at_load(double chips, double load) {
  LoadOptions options;
  options.chips = chips;
  options.capacity_per_s = chips / 21'600 / load;
  return load_answer(options);
}

TEST(Load, AFullServerQueuesLessThanTheFormulaSays) {
  const auto half = at_load(100'000, 0.5);
  EXPECT_TRUE(half->agrees()) << to_text(*half);
  const auto full = at_load(384, 0.97);
  EXPECT_FALSE(full->agrees());
  const EstimatedValue wait = figure(full, "wait_mean_ms");
  EXPECT_LT(*wait.simulated, wait.value / 1.5);
  EXPECT_NE(to_text(*full).find("a shorter queue"), std::string::npos);
}

TEST(Load, AnOverloadedServerHasNoWaitToName) {
  const auto over = at_load(10'000, 1.5);
  ASSERT_TRUE(over);
  EXPECT_THROW(static_cast<void>(figure(over, "wait_mean_ms")), std::runtime_error);
  EXPECT_NE(to_text(*over).find("grows without limit"), std::string::npos);
}

TEST(Load, OptionsOutOfRangeAreNamed) {
  for (const double chips : {0.0, -1.0, 1.5, 1e9, std::nan("")}) {
    const auto refused = asked(chips, hours(6));
    ASSERT_FALSE(refused) << chips;
    EXPECT_EQ(refused.error().error.code, errc::impact_value);
    EXPECT_EQ(refused.error().subject, "--gpus");
  }
  EXPECT_EQ(asked(1, Millis{}).error().subject, "--renewal");
}

}  // namespace
}  // namespace daymark::impact
