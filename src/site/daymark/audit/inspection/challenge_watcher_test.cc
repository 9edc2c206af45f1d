#include "daymark/audit/inspection/challenge_watcher.h"

#include <filesystem>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "daymark/audit/inspection/inspection_testing.h"
#include "daymark/base/file.h"
#include "daymark/base/manual_clock.h"
#include "daymark/crypto/ports.h"
#include "daymark/device/errors.h"
#include "daymark/inventory/stocktake/answer.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::inspection {
namespace {

using ::testing::ElementsAre;
using ::testing::EndsWith;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

/// Returns the smallest answer that parse_answer accepts.
std::vector<Byte> answer_to(const Digest& challenge) {
  const crypto::SecretKey key{{3}};
  stocktake::HostStatement statement;
  statement.challenge = challenge;
  statement.key = crypto::ed25519_public(key);
  statement.description = {'x'};
  return stocktake::print_answer(stocktake::sign_statement(statement, key), {});
}

class ChallengeWatchers : public ::testing::Test {
 protected:
  void put(const std::string& name, const std::string& title) const {
    stocktake::Challenge challenge = testing::challenge();
    challenge.title = title;
    ASSERT_TRUE(write_file(directory.path() + "/" + name, stocktake::print_challenge(challenge)));
  }

  [[nodiscard]] ChallengeWatcher open() {
    return {directory.path(), "node7", [this](const std::string& line) { logged.push_back(line); }};
  }

  void scan(ChallengeWatcher& watcher) {
    watcher.scan(clock, [this](const AnswerTask& task) -> Outcome<void> {
      asked.push_back(std::filesystem::path(task.answer).filename());
      if (fails) return refuse(errc::device_lost, "nvidia chip 0");
      return write_file(
          task.answer,
          answer_to(stocktake::digest_of_challenge(read_file(task.challenge).value())));
    });
  }

  tlog::testing::TemporaryFolder directory;
  ManualClock clock{testing::challenge().from};
  bool fails = false;
  std::vector<std::string> asked;
  std::vector<std::string> logged;
};

TEST(AnswerName, IsBesideTheChallenge) {
  EXPECT_EQ(answer_beside("/x/hall.challenge", "node7"), "/x/hall.node7.answer");
  EXPECT_EQ(answer_beside("hall.challenge", "node7.example"), "hall.node7.example.answer");
  EXPECT_EQ(answer_beside("hall 1.2", "node7"), "hall 1.node7.answer");
}

TEST_F(ChallengeWatchers, AnswerEachChallengeOnce) {
  put("a.challenge", "a");
  put("B.CHALLENGE", "b");
  put("other.txt", "c");
  put(".hidden.challenge", "d");
  ChallengeWatcher watcher = open();
  scan(watcher);
  scan(watcher);
  EXPECT_THAT(asked, ElementsAre("B.node7.answer", "a.node7.answer"));
  put("c.challenge", "c");
  scan(watcher);
  EXPECT_EQ(asked.size(), 3U);
}

TEST_F(ChallengeWatchers, KnowAfterARestartWhatWasAnswered) {
  put("a.challenge", "a");
  ChallengeWatcher first = open();
  scan(first);
  ChallengeWatcher second = open();
  scan(second);
  EXPECT_EQ(asked.size(), 1U);
  put("a.challenge", "another one of the same name");
  scan(second);
  EXPECT_EQ(asked.size(), 2U);
}

TEST_F(ChallengeWatchers, WaitForTheWindow) {
  put("a.challenge", "a");
  clock.set(testing::challenge().from - seconds(1));
  ChallengeWatcher watcher = open();
  scan(watcher);
  scan(watcher);
  EXPECT_THAT(asked, IsEmpty());
  EXPECT_THAT(
      logged,
      ElementsAre(EndsWith("will be answered when its window opens at 1970-01-01T00:16:40Z")));
  clock.set(testing::challenge().from);
  scan(watcher);
  EXPECT_EQ(asked.size(), 1U);
}

TEST_F(ChallengeWatchers, SayWhatCameTooLate) {
  put("a.challenge", "a");
  clock.set(testing::challenge().until + Millis{1});
  ChallengeWatcher watcher = open();
  scan(watcher);
  clock.advance(seconds(1));
  scan(watcher);
  EXPECT_THAT(asked, IsEmpty());
  EXPECT_THAT(logged, ElementsAre(HasSubstr("came too late")));
  clock.set(testing::challenge().until);  // The clock was wrong and has been corrected.
  scan(watcher);
  EXPECT_EQ(asked.size(), 1U);
}

TEST_F(ChallengeWatchers, TryAgainWhatFailedWhileThereIsTime) {
  put("a.challenge", "a");
  fails = true;
  ChallengeWatcher watcher = open();
  for (int i = 0; i < 5; ++i)
    scan(watcher);
  EXPECT_EQ(asked.size(), 1U) << "not at once";
  clock.advance(seconds(30));
  scan(watcher);
  EXPECT_EQ(asked.size(), 2U);
  EXPECT_THAT(logged, ElementsAre(HasSubstr("nvidia chip 0")));
}

TEST_F(ChallengeWatchers, OutliveBadFiles) {
  const std::string bad = directory.path() + "/a.challenge";
  ASSERT_TRUE(write_text(bad, "half a chall"));
  std::filesystem::create_directory(directory.path() + "/b.challenge");
  std::filesystem::create_symlink("/nonexistent", directory.path() + "/c.challenge");
  put("d.challenge", "d");
  ChallengeWatcher watcher = open();
  scan(watcher);
  EXPECT_EQ(asked.size(), 1U);
  EXPECT_EQ(logged.size(), 1U) << "it may still be on its way";
  scan(watcher);
  scan(watcher);
  ASSERT_EQ(logged.size(), 2U);
  EXPECT_TRUE(logged[1].starts_with(bad + ": "));
  put("a.challenge", "whole");
  scan(watcher);
  EXPECT_EQ(asked.size(), 2U);
}

TEST_F(ChallengeWatchers, WaitForAMissingDirectory) {
  const std::string later = directory.path() + "/later";
  ChallengeWatcher watcher(later, "node7",
                           [this](const std::string& line) { logged.push_back(line); });
  scan(watcher);
  scan(watcher);
  EXPECT_THAT(logged, ElementsAre(HasSubstr(later)));
  std::filesystem::create_directory(later);
  put("later/a.challenge", "a");
  scan(watcher);
  EXPECT_EQ(asked.size(), 1U);
}

}  // namespace
}  // namespace daymark::inspection
