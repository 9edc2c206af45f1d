#include "daymark/model/impact/recovery.h"

#include <gtest/gtest.h>

#include "daymark/model/impact/impact_testing.h"

namespace daymark::impact {
namespace {

RecoveryOptions of_large_fleet(double capacity_per_s) {
  RecoveryOptions out;
  out.chips = 1.5e6;
  out.timing.renewal = days(1);
  out.capacity_per_s = capacity_per_s;
  return out;
}

/// Figures worked out for this fleet elsewhere.
TEST(Recovery, TheQueueDrainsInTheKnownTime) {
  EXPECT_NEAR(figure(recovery_answer(of_large_fleet(50)), "drain_h").value, 6.4, 0.05);
  EXPECT_NEAR(figure(recovery_answer(of_large_fleet(100)), "drain_h").value, 2.5, 0.05);
  const auto fast = recovery_answer(of_large_fleet(500));
  EXPECT_NEAR(figure(fast, "drain_h").value, 0.43, 0.005);
  EXPECT_EQ(figure(fast, "waiting_chips").value, 750'000);
  EXPECT_EQ(figure(fast, "stopped_chips").value, 0);
  EXPECT_TRUE(fast->agrees()) << to_text(*fast);
}

TEST(Recovery, AfterALongOutageItIsOverSoonerThanTheFormulaSays) {
  RecoveryOptions options = of_large_fleet(50);
  options.outage = hours(30);
  const auto answer = recovery_answer(options);
  const EstimatedValue drain = figure(answer, "drain_h");
  EXPECT_FALSE(drain.agrees());
  // All wait, and nobody asks twice before the queue is empty.
  EXPECT_NEAR(*drain.simulated, 1.5e6 / 50 / 3600, 0.01);
  EXPECT_NE(to_text(*answer).find("clears sooner"), std::string::npos);
}

TEST(Recovery, ChipsStopInAnOutageLongerThanTheirSlack) {
  RecoveryOptions options;
  options.outage = hours(69);
  const EstimatedValue stopped = figure(recovery_answer(options), "stopped_chips");
  EXPECT_EQ(stopped.value, 5000);
  EXPECT_TRUE(stopped.agrees()) << *stopped.simulated;
}

TEST(Recovery, SomeStopInTheQueueAfterIt) {
  RecoveryOptions options;
  options.outage = hours(69);
  // Hardly more than come anyway.
  options.capacity_per_s = 0.5;
  const auto answer = recovery_answer(options);
  const EstimatedValue stopped = figure(answer, "stopped_chips");
  EXPECT_EQ(stopped.value, 5000);
  EXPECT_EQ(*stopped.simulated, 10'000);
  EXPECT_NE(to_text(*answer).find("Others stop while they wait in the queue"), std::string::npos);
}

TEST(Recovery, ACapacityBelowTheUsualRateIsRefused) {
  EXPECT_EQ(recovery_answer(of_large_fleet(17)).error().subject, "--capacity");
  RecoveryOptions options;
  options.timing.renewal = hours(25);
  EXPECT_EQ(recovery_answer(options).error().subject, "--renewal");
}

}  // namespace
}  // namespace daymark::impact
