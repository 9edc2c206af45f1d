#include "daymark/model/throughput/pipeline.h"

#include <algorithm>
#include <vector>

#include <gtest/gtest.h>

#include "daymark/model/throughput/errors.h"

namespace daymark::throughput {
namespace {

/// When each stage ends each microbatch, forwards and backwards.
using Ends = std::vector<std::vector<double>>;

/// One stage's work in the order of 1F1B, as soon as its neighbours' ends allow; the last end.
double run_stage(const Pipeline& line, std::size_t stage, Ends& forward, Ends& backward) {
  const std::size_t ahead = line.stages - stage;
  double now = 0;
  std::size_t begun = 0;
  for (std::size_t done = 0; done < line.microbatches; ++done) {
    for (; begun < line.microbatches && begun < done + ahead; ++begun) {
      const double ready = stage == 0 ? 0 : forward[stage - 1][begun] + line.transfer_s;
      now = forward[stage][begun] = std::max(now, ready) + line.forward_s;
    }
    const bool is_last = ahead == 1;
    const double ready =
        is_last ? forward[stage][done] : backward[stage + 1][done] + line.transfer_s;
    now = backward[stage][done] = std::max(now, ready) + line.backward_s;
  }
  return now;
}

/// A pipeline without interleaving, run again and again until nothing moves any more.
double naive_time_s(const Pipeline& line) {
  Ends forward(line.stages, std::vector<double>(line.microbatches));
  Ends backward = forward;
  double last = -1;
  double now = 0;
  while (now != last) {
    last = now;
    now = 0;
    for (std::size_t stage = 0; stage < line.stages; ++stage)
      now += run_stage(line, stage, forward, backward);
  }
  return backward.front().back();
}

void expect_closed_form(std::uint32_t stages, std::uint32_t parts) {
  for (const std::uint32_t rounds : {1U, 3U, 20U}) {
    const auto time = time_of(Pipeline{stages, parts, rounds * stages, 1, 2, 0});
    ASSERT_TRUE(time);
    EXPECT_NEAR(time->idle_s(), time->bubble_s, 1e-9 * time->time_s);
    EXPECT_NEAR(time->bubble_s, 3.0 * (stages - 1) / parts, 1e-9);
  }
}

TEST(Pipeline, MeetsTheClosedFormWithoutTransfers) {
  for (const std::uint32_t stages : {1U, 2U, 4U, 16U}) {
    for (const std::uint32_t parts : {1U, 2U, 8U})
      expect_closed_form(stages, parts);
  }
}

void expect_recurrence(std::uint32_t stages, std::uint32_t batches) {
  for (const double transfer : {0.0, 0.01, 0.5, 4.0}) {
    const Pipeline line{stages, 1, batches, 1, 1.5, transfer};
    // What follows in a rhythm may be off by a part of one transfer.
    const double doubt = batches > 8 * stages ? transfer + 1e-6 : 1e-6;
    EXPECT_NEAR(time_of(line)->time_s, naive_time_s(line), doubt) << stages << " " << batches;
  }
}

TEST(Pipeline, WaitsForTransfersAsARecurrenceDoes) {
  for (const std::uint32_t stages : {2U, 3U, 8U}) {
    for (const std::uint32_t batches : {1U, 2U, 7U, 40U, 200U})
      expect_recurrence(stages, batches);
  }
}

TEST(Pipeline, InterleavesWholeRoundsOnly) {
  EXPECT_EQ(time_of(Pipeline{4, 2, 6, 1, 2, 0}).error().error.code, errc::throughput_layout);
  EXPECT_TRUE(time_of(Pipeline{4, 1, 6, 1, 2, 0}));
}

}  // namespace
}  // namespace daymark::throughput
