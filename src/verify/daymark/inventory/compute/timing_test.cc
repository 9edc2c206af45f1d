#include "daymark/inventory/compute/timing.h"

#include <gtest/gtest.h>

#include "daymark/inventory/compute/errors.h"

namespace daymark::compute {
namespace {

catalog::Chip chip_like_h100() {
  catalog::Chip out;
  out.id = "h100-sxm";
  out.int8_tops = 1978.9;
  out.bf16_tflops = 989.4;
  out.fp8_tflops = 1978.9;
  out.mem_gb = 80;
  out.mem_gb_per_s = 3350;
  return out;
}

TEST(Timing, TakesTheFastestUnitsForBytes) {
  EXPECT_EQ(speed_of(chip_like_h100())->operations, 1978.9e12);
  catalog::Chip chip = chip_like_h100();
  chip.int8_tops = 165;
  EXPECT_EQ(speed_of(chip)->operations, 989.4e12);
  chip.int8_tops.reset();
  chip.bf16_tflops.reset();
  EXPECT_NEAR(speed_of(chip)->operations, 1978.9e12 / 3, 1e9);
  chip.fp8_tflops.reset();
  EXPECT_EQ(speed_of(chip).error().error.code, errc::compute_figures);
  chip = chip_like_h100();
  chip.mem_gb_per_s.reset();
  EXPECT_EQ(speed_of(chip).error().detail, "mem_gb_per_s");
}

TEST(Timing, FillsTheMemoryAndTheTime) {
  const ChipSpeed speed = speed_of(chip_like_h100()).value();
  const Task task = plan_task(speed, 8, 60);
  EXPECT_LE(bytes_of_chip(task), speed.bytes);
  EXPECT_GT(bytes_of_chip(task), 0.95 * speed.bytes);
  EXPECT_NEAR(seconds_expected(task, speed), 60 / 0.8 + 2.7, 1);
}

/// By hand: 4 chips keep 82.4e9 bytes each, 1 % may be missing; 3 chips have room for 257.7e9.
TEST(Timing, FewerChipsWaitForTheirHost) {
  const ChipSpeed speed = speed_of(chip_like_h100()).value();
  Task task = plan_task(speed, 4, 60);
  task.rounds = 1;
  const double missing = 4 * static_cast<double>(bytes_of_chip(task)) * 0.9899 - 3 * speed.bytes;
  const double again = 3 * speed.operations / 32'768;
  EXPECT_NEAR(seconds_least(task, speed, 3), missing / (1.7e12 + again), 1e-4);
  EXPECT_LT(seconds_least(task, speed, 4), seconds_expected(task, speed));
}

TEST(Timing, ShowsFourOfFourAndSevenOfEight) {
  const ChipSpeed speed = speed_of(chip_like_h100()).value();
  for (const auto& [stated, shown] : {std::pair{1U, 1U}, {2U, 2U}, {4U, 4U}, {8U, 7U}}) {
    const Task task = plan_task(speed, stated, 60);
    EXPECT_EQ(chips_shown(task, speed, seconds_expected(task, speed)), shown) << stated;
  }
}

TEST(Timing, ALateAnswerShowsFewerChips) {
  const ChipSpeed speed = speed_of(chip_like_h100()).value();
  const Task task = plan_task(speed, 4, 60);
  std::uint32_t last = task.chips;
  for (double seconds = 1; seconds < 1000; seconds *= 1.5) {
    const std::uint32_t shown = chips_shown(task, speed, seconds);
    EXPECT_LE(shown, last);
    last = shown;
  }
  EXPECT_EQ(last, 0U) << "the host's processors could do it alone";
}

}  // namespace
}  // namespace daymark::compute
