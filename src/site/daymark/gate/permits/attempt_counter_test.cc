#include "daymark/gate/permits/attempt_counter.h"

#include <gtest/gtest.h>

#include "daymark/base/time.h"

namespace daymark::permits {
namespace {

kernel::Attempt attempt_by(std::uint32_t process, Millis ago = {}) {
  kernel::Attempt out;
  out.group = {7};
  out.device = {195, 2};
  out.process = process;
  out.user = 1000;
  out.ago = ago;
  out.name = "trainer";
  return out;
}

class AttemptCounterTest : public ::testing::Test {
 protected:
  UnixMillis now = from_rfc3339("2026-12-24T10:03:20Z").value();
  AttemptCounter tally{{[](kernel::GroupId id) { return "/group" + std::to_string(id.value); },
                        [](std::uint32_t user) { return "user" + std::to_string(user); }}};
};

TEST_F(AttemptCounterTest, TellsThoseOfAProcessWithinAMinuteAsOne) {
  for (int i = 0; i < 3; ++i)
    tally.add(attempt_by(42), now);
  tally.add(attempt_by(42, seconds(30)), now);
  tally.add(attempt_by(43), now);
  const auto before = tally.take(now);
  ASSERT_EQ(before.size(), 1U) << "that minute is over";
  EXPECT_EQ(to_rfc3339(before[0].what.when), "2026-12-24T10:02:00Z");
  const auto last = tally.take(now + minutes(1));
  ASSERT_EQ(last.size(), 2U);
  EXPECT_EQ(last[0].what.times, 3U);
  EXPECT_EQ(last[0].what.device, "195:2");
  EXPECT_EQ(last[0].what.program, "trainer");
  EXPECT_EQ(last[0].what.group, "/group7");
  EXPECT_EQ(last[0].what.user, "user1000");
  EXPECT_TRUE(tally.take(now + minutes(2)).empty());
}

TEST_F(AttemptCounterTest, AFloodIsOneAttemptOfOthers) {
  for (std::uint32_t i = 1; i <= 1000; ++i)
    tally.add(attempt_by(i), now);
  const auto told = tally.take(now, true);
  ASSERT_EQ(told.size(), 17U);
  std::uint64_t refused = 0;
  std::uint64_t others = 0;
  for (const CountedAttempt& one : told) {
    refused += one.refused ? one.what.times : 0;
    others += one.what.process == 0 ? one.what.times : 0;
  }
  EXPECT_EQ(refused, 1000U);
  EXPECT_EQ(others, 984U);
}

TEST_F(AttemptCounterTest, WhereNobodyWasRefusedAProgramIsToldOnceAnHour) {
  for (std::uint32_t process = 1; process <= 100; ++process) {
    kernel::Attempt passed = attempt_by(process);
    passed.refused = false;
    tally.add(passed, now);
  }
  EXPECT_TRUE(tally.take(now + minutes(50)).empty());
  const auto told = tally.take(now + hours(1));
  ASSERT_EQ(told.size(), 1U);
  EXPECT_FALSE(told[0].refused);
  EXPECT_EQ(told[0].what.times, 100U);
  EXPECT_EQ(told[0].what.process, 0U);
  EXPECT_EQ(told[0].what.program, "trainer");
}

TEST_F(AttemptCounterTest, AClockThatWasSetBackKeepsNothingWaiting) {
  tally.add(attempt_by(42), now);
  EXPECT_EQ(tally.take(now - hours(5)).size(), 1U);
}

}  // namespace
}  // namespace daymark::permits
