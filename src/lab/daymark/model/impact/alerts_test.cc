#include "daymark/model/impact/alerts.h"

#include <gtest/gtest.h>

#include "daymark/model/impact/impact_testing.h"

namespace daymark::impact {
namespace {

/// 256 of 16,384 in 54 days.
constexpr double failures_of_llama = 256.0 / 16'384 / 54 * 365;

AlertOptions hourly() {
  AlertOptions out;
  out.renewal = hours(1);
  out.yearly_failures = failures_of_llama;
  return out;
}

/// Figures worked out for this fleet elsewhere.
TEST(Alarms, AreAsFrequentAsIsKnown) {
  AlertOptions options = hourly();
  const auto three = alarms_answer(options);
  EXPECT_NEAR(figure(three, "false_alarms_per_year").value, 87, 0.5);
  EXPECT_NEAR(figure(three, "failures_per_day").value, 2.9, 0.01);
  EXPECT_EQ(figure(three, "misses_wanted").value, 4);
  EXPECT_TRUE(three->agrees()) << to_text(*three);
  options.misses = 4;
  EXPECT_NEAR(figure(alarms_answer(options), "false_alarms_per_year").value, 0.87, 0.01);
  options.chips = 1.5e6;
  EXPECT_NEAR(figure(alarms_answer(options), "failures_per_day").value, 434, 0.5);
}

TEST(Alarms, SimulatedMessagesAreLostAsOften) {
  AlertOptions options = hourly();
  options.loss = 0.2;
  options.misses = 5;
  const EstimatedValue lost = figure(alarms_answer(options), "false_alarms_per_year");
  ASSERT_TRUE(lost.simulated);
  EXPECT_NEAR(*lost.simulated / lost.value, 1, 0.1);
}

TEST(Alarms, TheBaseRateStandsBesideThem) {
  AlertOptions options = hourly();
  options.yearly_diversions = 10;
  const auto answer = alarms_answer(options);
  const double all = 10 + figure(answer, "false_alarms_per_year").value +
                     figure(answer, "failures_per_year").value;
  EXPECT_NEAR(figure(answer, "diverted_share").value, 10 / all, 1e-12);
  EXPECT_LT(figure(answer, "diverted_share").value, 0.01);
}

TEST(Alarms, WhatWasNeverDrawnIsNotSaidToBeSimulated) {
  AlertOptions options = hourly();
  options.misses = 12;
  const auto answer = alarms_answer(options);
  EXPECT_FALSE(figure(answer, "false_alarms_per_year").simulated);
  EXPECT_NE(to_text(*answer).find("caused no alert in"), std::string::npos);
  options.misses = 13;
  EXPECT_EQ(alarms_answer(options).error().subject, "--misses");
}

}  // namespace
}  // namespace daymark::impact
