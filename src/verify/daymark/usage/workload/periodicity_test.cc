#include "daymark/usage/workload/periodicity.h"

#include <cmath>
#include <numbers>
#include <vector>

#include <gtest/gtest.h>

namespace daymark::workload {
namespace {

std::vector<double> swings(double period, std::size_t count, double trend = 0) {
  std::vector<double> out;
  for (std::size_t i = 0; i < count; ++i) {
    const auto at = static_cast<double>(i);
    out.push_back(600 + 40 * std::sin(2 * std::numbers::pi * at / period) + trend * at);
  }
  return out;
}

TEST(Periodicity, FindsThePeriod) {
  for (const double period : {4.0, 7.0, 58.0}) {
    const auto rhythm = rhythm_of(swings(period, 300));
    ASSERT_TRUE(rhythm) << period;
    // Every multiple of the period is as good.
    EXPECT_NEAR(std::remainder(rhythm->period, period), 0, 1) << period;
    EXPECT_GT(rhythm->strength, 0.95);
  }
}

TEST(Periodicity, AConstantOrShortSeriesHasNone) {
  EXPECT_FALSE(rhythm_of({}));
  EXPECT_FALSE(rhythm_of(std::vector<double>(300, 120.5)));
  EXPECT_FALSE(rhythm_of(swings(4, 11)));
}

TEST(Periodicity, ARampIsNone) {
  std::vector<double> ramp;
  for (int i = 0; i < 300; ++i)
    ramp.push_back(i);
  const auto rhythm = rhythm_of(ramp);
  EXPECT_TRUE(!rhythm || rhythm->strength < 0.5);
}

}  // namespace
}  // namespace daymark::workload
