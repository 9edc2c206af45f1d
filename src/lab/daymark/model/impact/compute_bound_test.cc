#include "daymark/model/impact/compute_bound.h"

#include <gtest/gtest.h>

#include "daymark/model/impact/impact_testing.h"

namespace daymark::impact {
namespace {

/// 384 chips of 148·10^12 operations, 4·10^12 bytes a second and 400 W for a day.
ComputeBoundOptions of_a_day() {
  ComputeBoundOptions out;
  out.chip = {"h20-sxm", 148e12, 4e12, 400};
  out.chips = 384;
  out.time = days(1);
  return out;
}

Outcome<Estimate> answered(const ComputeBoundOptions& options) {
  DAYMARK_TRY(const ComputeBound out, used_answer(options));
  return out.answer;
}

TEST(Used, NoChipExceedsItsPeakItsMemoryOrItsEnergy) {
  ComputeBoundOptions options = of_a_day();
  options.intensity = 10;
  options.energy_kwh = 384 * 0.2 * 24;  // half of its power
  const auto answer = answered(options);
  EXPECT_NEAR(figure(answer, "peak_flop").value / (384 * 86'400 * 148e12), 1, 1e-9);
  EXPECT_NEAR(figure(answer, "roofline_flop").value / (384 * 86'400 * 40e12), 1, 1e-9);
  EXPECT_NEAR(figure(answer, "energy_flop").value / (384 * 86'400 * 74e12), 1, 1e-9);
}

TEST(Used, ProgramsStayBelowTheRoofline) {
  ComputeBoundOptions options = of_a_day();
  for (const double intensity : {0.1, 37.0, 1e5}) {
    options.intensity = intensity;
    const EstimatedValue bound = figure(answered(options), "roofline_flop");
    EXPECT_LE(*bound.simulated, bound.value * (1 + 1e-9)) << intensity;
    // Far from the balance of memory and arithmetic all parts wait for the same.
    EXPECT_EQ(bound.agrees(), intensity != 37) << intensity;
  }
}

TEST(Used, WhatCannotHaveBeenIsSaid) {
  ComputeBoundOptions options = of_a_day();
  options.declared = 4e21;
  const auto possible = used_answer(options);
  EXPECT_TRUE(possible->fits);
  EXPECT_NEAR(figure(possible->answer, "undeclared_flop").value, 384 * 86'400 * 148e12 - 4e21,
              1e15);
  options.declared = 5e21;
  const auto impossible = used_answer(options);
  EXPECT_FALSE(impossible->fits);
  EXPECT_EQ(figure(impossible->answer, "undeclared_flop").value, 0);
  options.declared = 4e21;
  options.counted = CountedFlop{1e21, 2e21};
  EXPECT_FALSE(used_answer(options)->fits);
  options.declared = 1.5e21;
  EXPECT_TRUE(used_answer(options)->fits);
  options.declared = 0.5e21;
  EXPECT_FALSE(used_answer(options)->fits);
}

TEST(Used, EnergyAloneAccusesNobody) {
  ComputeBoundOptions options = of_a_day();
  options.energy_kwh = 1;
  options.declared = 1e21;
  const auto answer = used_answer(options);
  EXPECT_TRUE(answer->fits);
  EXPECT_NE(to_text(answer->answer).find("than that energy allows"), std::string::npos);
}

TEST(Used, UnknownFiguresOfAChipGiveNoBound) {
  ComputeBoundOptions options = of_a_day();
  options.chip = {"stranger", 1e15, {}, {}};
  options.energy_kwh = 1;
  const auto answer = answered(options);
  EXPECT_EQ(answer->figures.size(), 1U);
  EXPECT_TRUE(answer->simulation.empty());
  options.busy = 1.1;
  EXPECT_EQ(answered(options).error().subject, "--busy");
}

}  // namespace
}  // namespace daymark::impact
