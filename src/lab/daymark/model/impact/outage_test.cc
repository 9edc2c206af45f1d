#include "daymark/model/impact/outage.h"

#include <gtest/gtest.h>

#include "daymark/model/impact/impact_testing.h"

namespace daymark::impact {
namespace {

TEST(Stop, TheUsualFleetStopsBetween66And72Hours) {
  const auto answer = stop_answer({});
  EXPECT_EQ(figure(answer, "first_stop_h").value, 66);
  EXPECT_EQ(figure(answer, "median_stop_h").value, 69);
  EXPECT_EQ(figure(answer, "last_stop_h").value, 72);
  EXPECT_NEAR(*figure(answer, "median_stop_h").simulated, 69, 0.2);
  EXPECT_TRUE(answer->agrees()) << to_text(*answer);
}

TEST(Stop, ChipsWithoutPowerStopLater) {
  StopOptions options;
  options.powered = 0.5;
  const auto answer = stop_answer(options);
  // Four days for 48 hours of power.
  EXPECT_EQ(figure(answer, "first_stop_h").value, 24 - 6 + 96);
  const double first = *figure(answer, "first_stop_h").simulated;
  EXPECT_GT(first, 24 - 6 + 96 - 12.1);
  EXPECT_LT(first, 24 - 6 + 96);
}

TEST(Stop, OneSeedGivesOneAnswer) {
  StopOptions options;
  options.chips = 100;
  EXPECT_EQ(to_json(*stop_answer(options)), to_json(*stop_answer(options)));
  const std::string first = to_json(*stop_answer(options));
  options.seed = 2;
  EXPECT_NE(first, to_json(*stop_answer(options)));
}

TEST(Stop, OptionsOutOfRangeAreNamed) {
  StopOptions options;
  options.powered = 0;
  EXPECT_EQ(stop_answer(options).error().subject, "--powered");
  options.powered = 1;
  options.timing.grace = -hours(1);
  EXPECT_EQ(stop_answer(options).error().subject, "--grace");
}

}  // namespace
}  // namespace daymark::impact
