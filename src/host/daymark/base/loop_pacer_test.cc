#include "daymark/base/loop_pacer.h"

#include <atomic>
#include <thread>

#include <gtest/gtest.h>

namespace daymark {
namespace {

void expect_fresh_passes(Millis period) {
  LoopPacer pacer;
  std::atomic<int> input = 0;
  std::atomic<int> requested_passes = 0;
  const std::jthread loop([&](const std::stop_token& stop) {
    do {
      const int read = input;
      std::this_thread::yield();
      pacer.set_summary(std::to_string(read));
      if (pacer.is_pass_requested()) ++requested_passes;
    } while (pacer.pause(period, stop));
  });
  for (int i = 1; i <= 100; ++i) {
    input = i;
    ASSERT_EQ(pacer.run_pass({}), std::to_string(i));
    ASSERT_EQ(requested_passes.load(), i);
  }
}

TEST(LoopPacer, ARequestedPassSeesWhatPrecededTheRequest) {
  expect_fresh_passes(Millis{0});
  expect_fresh_passes(days(1));
}

TEST(LoopPacer, AnEarlyWakeUpIsNotLostAndAStopEndsAllWaits) {
  LoopPacer pacer;
  const std::stop_source stop;
  pacer.wake();
  EXPECT_TRUE(pacer.pause(days(1), stop.get_token()));
  EXPECT_FALSE(pacer.is_pass_requested());
  stop.request_stop();
  EXPECT_FALSE(pacer.pause(days(1), stop.get_token()));
  pacer.run_pass(stop.get_token());
}

}  // namespace
}  // namespace daymark
