#include "daymark/model/impact/diversion.h"

#include <cmath>

#include <gtest/gtest.h>

#include "daymark/model/impact/impact_testing.h"

namespace daymark::impact {
namespace {

/// Figures worked out for these fleets elsewhere.
TEST(Diversion, SamplesMeetTheKnownFigures) {
  EXPECT_EQ(sample_for({384, 1}, 0.95), 365);
  EXPECT_EQ(sample_for({10'000, 10}, 0.95), 2588);
  EXPECT_EQ(sample_for({10'000, 10}, 0.99), 3689);
  EXPECT_EQ(sample_for({10'000, 100}, 0.95), 294);
  EXPECT_EQ(sample_for({10'000, 100}, 0.99), 448);
  EXPECT_EQ(sample_for({10'000, 100}, 1 - 1e-6), 1284);
  EXPECT_EQ(sample_for({1.5e6, 1000}, 0.95), 4486);
  EXPECT_EQ(sample_for({1.5e6, 1000}, 0.99), 6890);
  EXPECT_EQ(sample_for({100, 1}, 0.95), 95);
  EXPECT_EQ(sample_for({100, 100}, 0.95), 1);
}

/// One chip after the other, without factorials.
TEST(Diversion, MissingAllIsTheProductOfMissingEach) {
  for (const double sample : {1.0, 7.0, 40.0, 90.0}) {
    double miss = 1;
    for (int looked_at = 0; looked_at < static_cast<int>(sample); ++looked_at)
      miss *= (100.0 - 8 - looked_at) / (100 - looked_at);
    EXPECT_NEAR(probability_to_miss({100, 8}, sample), miss, 1e-12) << sample;
  }
  EXPECT_EQ(probability_to_miss({100, 8}, 93), 0);
}

TEST(Diversion, DrawnSamplesFindAsOften) {
  for (const double chips : {384.0, 10'000.0, 1.5e6}) {
    DiversionOptions options;
    options.chips = chips;
    options.confidence = 0.8;
    const auto answer = diversion_answer(options);
    EXPECT_NEAR(figure(answer, "found_by_sample").value, 0.8, 0.01);
    EXPECT_TRUE(answer->agrees()) << to_text(*answer);
  }
}

TEST(Diversion, CheckInsNoticeAfterTheKnownTime) {
  DiversionOptions options;
  options.detection = 0.6;
  options.challenged = 0.1;
  options.renewal = days(1);
  const auto answer = diversion_answer(options);
  const EstimatedValue mean = figure(answer, "notice_mean_h");
  EXPECT_NEAR(mean.value, 400, 1e-9);
  // The first check-in is half a day away.
  EXPECT_NEAR(*mean.simulated, 388, 4);
  EXPECT_NEAR(figure(answer, "noticed_within").value, 1 - std::pow(0.94, 30), 1e-9);
  EXPECT_TRUE(answer->agrees()) << to_text(*answer);
  options.detection = std::nullopt;
  EXPECT_THROW(static_cast<void>(figure(diversion_answer(options), "notice_mean_h")),
               std::runtime_error);
}

TEST(Diversion, OptionsOutOfRangeAreNamed) {
  DiversionOptions options;
  options.diverted = 10'001;
  EXPECT_EQ(diversion_answer(options).error().subject, "--diverted");
  options.diverted = 1;
  options.confidence = 1;
  EXPECT_EQ(diversion_answer(options).error().subject, "--probability");
  options.confidence = 0.5;
  options.sample = 10'001;
  EXPECT_EQ(diversion_answer(options).error().subject, "--sample");
}

}  // namespace
}  // namespace daymark::impact
