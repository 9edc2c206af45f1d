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

/// By hand: 1024 MiB for the driver, 513 for fixed buffers, and 257 for each state with its tree.
TEST(Timing, FillsOnlyTheFreeMemory) {
  constexpr double mebibyte = 1U << 20U;
  const ChipSpeed speed{640e12, 65'536 * mebibyte, 1.6e12};
  EXPECT_EQ(plan_task(speed, 8, 60, 62'110 * mebibyte).links, 235U);
  EXPECT_EQ(plan_task(speed, 8, 60, 2048 * mebibyte).links, 1U);
  EXPECT_EQ(plan_task(speed, 8, 60).links, 231U);
}

/// By hand, for 290 states: a round takes 31.14 ms for tags and 2.85 ms for 14.25 million hash
/// blocks. Filling takes 63.77 s for products and 0.25 s for hashes, and opening takes 1.09 s.
TEST(Timing, IncludesHashingAndAssumesNoTensorCores) {
  const ChipSpeed speed = speed_of(chip_like_h100()).value();
  const Task task = plan_task(speed, 8, 60);
  EXPECT_EQ(task.links, 290U);
  EXPECT_EQ(task.rounds, 1765U);
  EXPECT_NEAR(seconds_expected(task, speed), 60 + 63.77 + 0.25 + 1.09, 0.05);
}

/// By hand: 4 chips keep 77.8e9 bytes each, 1 % may be missing; 3 chips have room for 257.7e9.
TEST(Timing, FewerChipsWaitForTheirHost) {
  const ChipSpeed speed = speed_of(chip_like_h100()).value();
  Task task = plan_task(speed, 4, 60);
  task.rounds = 1;
  const double missing = 4 * static_cast<double>(bytes_of_chip(task)) * 0.9899 - 3 * speed.bytes;
  const double again = 3 * speed.operations / 32'768;
  EXPECT_NEAR(seconds_least(task, speed, 3), missing / (1.7e12 + again), 1e-4);
  EXPECT_LT(seconds_least(task, speed, 4), seconds_expected(task, speed));
}

TEST(Timing, ShowsSmallCountsExactlyAndLargerOnesInPart) {
  const ChipSpeed speed = speed_of(chip_like_h100()).value();
  for (const auto& [stated, shown] : {std::pair{1U, 1U}, {2U, 2U}, {4U, 3U}, {8U, 7U}}) {
    const Task task = plan_task(speed, stated, 600);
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
