#include "daymark/net/clock_advance.h"

#include <atomic>
#include <filesystem>
#include <thread>

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/loop_pacer.h"
#include "daymark/net/clock_follower.h"
#include "daymark/net/errors.h"

namespace daymark::net {
namespace {

class ClockAdvanceTest : public ::testing::Test {
 protected:
  void SetUp() override {
    ASSERT_NE(::mkdtemp(directory_.data()), nullptr);
    file_ = directory_ + "/clock";
    ASSERT_TRUE(write_text(file_, "0\n"));
  }

  void TearDown() override { std::filesystem::remove_all(directory_); }

  Outcome<AdvancedClock> advance(Millis span, Millis step = {}, Millis timeout = minutes(1)) {
    SystemClock real_time;
    return advance_clock({file_, span, step, timeout}, real_time);
  }

  [[nodiscard]] int offset() const { return std::stoi(read_text(file_).value()); }

  /// It is longer than the address of a socket may be.
  std::string directory_ = ::testing::TempDir() + std::string(120, 'c') + "XXXXXX";
  std::string file_;
};

TEST_F(ClockAdvanceTest, WaitsForAChainOfServicesAfterEveryStep) {
  // The value travels against the order of the requests, so each link takes a round.
  std::atomic<int> first = -1;
  std::atomic<int> second = -1;
  std::atomic<int> third = -1;
  std::atomic<int> sum = 0;
  const ClockFollower signer(file_, "signer", [&](const std::stop_token&) {
    EXPECT_TRUE(is_clock_advancing(file_));
    return std::to_string(first = offset());
  });
  const ClockFollower authority(file_, "authority", [&](const std::stop_token&) {
    return std::to_string(second = first.load());
  });
  const ClockFollower host(file_, "host", [&](const std::stop_token&) {
    if (third.exchange(second) != second) sum += second;
    return std::to_string(third);
  });
  const AdvancedClock done = advance(Millis{25}, Millis{10}).value();
  EXPECT_EQ(done.offset, Millis{25});
  EXPECT_EQ(done.services, (std::vector<std::string>{"host", "authority", "signer"}));
  EXPECT_EQ(sum.load(), 10 + 20 + 25);
  EXPECT_FALSE(is_clock_advancing(file_));
}

TEST_F(ClockAdvanceTest, NamesAServiceThatHangsAndLeavesTheClock) {
  LoopPacer never_paused;
  const ClockFollower host(file_, "host", never_paused);
  const auto done = advance(hours(1), {}, Millis{50});
  ASSERT_FALSE(done);
  EXPECT_EQ(done.error().error.code, errc::clock_not_caught_up);
  EXPECT_THAT(done.error().subject, ::testing::HasSubstr("host (process"));
  EXPECT_THAT(done.error().detail, ::testing::HasSubstr("has not moved"));
  EXPECT_EQ(offset(), 0);
}

TEST_F(ClockAdvanceTest, GivesUpOnAServiceThatNeverSettles) {
  int calls = 0;
  const ClockFollower host(file_, "host",
                           [&](const std::stop_token&) { return std::to_string(++calls); });
  const auto done = advance(hours(1), {}, Millis{50});
  ASSERT_FALSE(done);
  EXPECT_EQ(done.error().error.code, errc::clock_not_caught_up);
}

TEST_F(ClockAdvanceTest, IgnoresTheSocketOfAKilledService) {
  const ClockDirectory directory = ClockDirectory::open(file_).value();
  ASSERT_EQ(::mknod(directory.new_socket_path("host").c_str(), S_IFSOCK | 0600, 0), 0);
  EXPECT_TRUE(advance(Millis{7}).value().services.empty());
  EXPECT_EQ(offset(), 7);
  EXPECT_FALSE(are_children_following(file_, {"host"}));
  EXPECT_TRUE(are_children_following(file_, {"witness"}));
}

TEST_F(ClockAdvanceTest, ConcurrentCallsAddUp) {
  const auto move = [this] { EXPECT_TRUE(advance(Millis{20}, Millis{1})); };
  std::thread other(move);
  move();
  other.join();
  EXPECT_EQ(offset(), 40);
}

TEST_F(ClockAdvanceTest, ChangesNoOtherFileAndCreatesOneOnlyForServices) {
  EXPECT_FALSE(advance(days(400'000)));
  ASSERT_TRUE(write_text(file_, "60 000"));
  EXPECT_EQ(advance(hours(1)).error().error.code, errc::clock_file_malformed);
  EXPECT_EQ(read_text(file_).value(), "60 000");
  file_ += "-new";
  EXPECT_EQ(advance(hours(1)).error().error.code, errc::file_not_opened);
  const ClockFollower host(file_, "host", [](const std::stop_token&) { return ""; });
  EXPECT_EQ(advance(hours(1)).value().offset, hours(1));
}

}  // namespace
}  // namespace daymark::net
