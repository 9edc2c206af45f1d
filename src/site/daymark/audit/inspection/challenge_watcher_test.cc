#include "daymark/audit/inspection/challenge_watcher.h"

#include <filesystem>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "daymark/audit/inspection/inspection_testing.h"
#include "daymark/base/file.h"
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

class MovedClock final : public Clock {
 public:
  [[nodiscard]] UnixMillis now() override { return time; }

  [[nodiscard]] TickMillis tick() override { return TickMillis{time.value}; }

  UnixMillis time = testing::challenge().from;
};

/// Returns the smallest answer that parse_answer accepts.
std::vector<Byte> answer_to(const Digest& challenge) {
  const crypto::SecretKey key{{3}};
  stocktake::HostStatement statement;
  statement.challenge = challenge;
  statement.key = crypto::ed25519_public(key);
  statement.description = {'x'};
  return stocktake::print_answer(stocktake::sign_statement(statement, key), {});
}

class ChallengeFolders : public ::testing::Test {
 protected:
  void put(const std::string& name, const std::string& title) const {
    stocktake::Challenge challenge = testing::challenge();
    challenge.title = title;
    ASSERT_TRUE(write_file(folder.path() + "/" + name, stocktake::print_challenge(challenge)));
  }

  [[nodiscard]] ChallengeWatcher open() {
    return {folder.path(), "node7", [this](const std::string& line) { told.push_back(line); }};
  }

  void look(ChallengeWatcher& at) {
    at.look(clock, [this](const AnswerTask& task) -> Outcome<void> {
      asked.push_back(std::filesystem::path(task.answer).filename());
      if (fails) return refuse(errc::device_lost, "nvidia chip 0");
      return write_file(
          task.answer,
          answer_to(stocktake::digest_of_challenge(read_file(task.challenge).value())));
    });
  }

  tlog::testing::TemporaryFolder folder;
  MovedClock clock;
  bool fails = false;
  std::vector<std::string> asked;
  std::vector<std::string> told;
};

TEST(AnswerName, StandsBesideTheChallenge) {
  EXPECT_EQ(answer_beside("/x/hall.challenge", "node7"), "/x/hall.node7.answer");
  EXPECT_EQ(answer_beside("hall.challenge", "node7.example"), "hall.node7.example.answer");
  EXPECT_EQ(answer_beside("hall 1.2", "node7"), "hall 1.node7.answer");
}

TEST_F(ChallengeFolders, AnswerEachChallengeOnce) {
  put("a.challenge", "a");
  put("B.CHALLENGE", "b");
  put("other.txt", "c");
  put(".hidden.challenge", "d");
  ChallengeWatcher at = open();
  look(at);
  look(at);
  EXPECT_THAT(asked, ElementsAre("B.node7.answer", "a.node7.answer"));
  put("c.challenge", "c");
  look(at);
  EXPECT_EQ(asked.size(), 3U);
}

TEST_F(ChallengeFolders, KnowAfterARestartWhatWasAnswered) {
  put("a.challenge", "a");
  ChallengeWatcher first = open();
  look(first);
  ChallengeWatcher second = open();
  look(second);
  EXPECT_EQ(asked.size(), 1U);
  put("a.challenge", "another one of the same name");
  look(second);
  EXPECT_EQ(asked.size(), 2U);
}

TEST_F(ChallengeFolders, WaitForTheWindow) {
  put("a.challenge", "a");
  clock.time = testing::challenge().from - seconds(1);
  ChallengeWatcher at = open();
  look(at);
  look(at);
  EXPECT_THAT(asked, IsEmpty());
  EXPECT_THAT(
      told,
      ElementsAre(EndsWith("will be answered when its window opens at 1970-01-01T00:16:40Z")));
  clock.time = testing::challenge().from;
  look(at);
  EXPECT_EQ(asked.size(), 1U);
}

TEST_F(ChallengeFolders, SayWhatCameTooLate) {
  put("a.challenge", "a");
  clock.time = testing::challenge().until + Millis{1};
  ChallengeWatcher at = open();
  look(at);
  clock.time = clock.time + seconds(1);
  look(at);
  EXPECT_THAT(asked, IsEmpty());
  EXPECT_THAT(told, ElementsAre(HasSubstr("came too late")));
  clock.time = testing::challenge().until;  // The clock was wrong and has been corrected.
  look(at);
  EXPECT_EQ(asked.size(), 1U);
}

TEST_F(ChallengeFolders, TryAgainWhatFailedWhileThereIsTime) {
  put("a.challenge", "a");
  fails = true;
  ChallengeWatcher at = open();
  for (int i = 0; i < 5; ++i)
    look(at);
  EXPECT_EQ(asked.size(), 1U) << "not at once";
  clock.time = clock.time + seconds(30);
  look(at);
  EXPECT_EQ(asked.size(), 2U);
  EXPECT_THAT(told, ElementsAre(HasSubstr("nvidia chip 0")));
}

TEST_F(ChallengeFolders, OutliveBadFiles) {
  const std::string bad = folder.path() + "/a.challenge";
  ASSERT_TRUE(write_text(bad, "half a chall"));
  std::filesystem::create_directory(folder.path() + "/b.challenge");
  std::filesystem::create_symlink("/nonexistent", folder.path() + "/c.challenge");
  put("d.challenge", "d");
  ChallengeWatcher at = open();
  look(at);
  EXPECT_EQ(asked.size(), 1U);
  EXPECT_EQ(told.size(), 1U) << "it may still be on its way";
  look(at);
  look(at);
  ASSERT_EQ(told.size(), 2U);
  EXPECT_TRUE(told[1].starts_with(bad + ": "));
  put("a.challenge", "whole");
  look(at);
  EXPECT_EQ(asked.size(), 2U);
}

TEST_F(ChallengeFolders, WaitForAFolderThatIsNotThereYet) {
  const std::string later = folder.path() + "/later";
  ChallengeWatcher at(later, "node7", [this](const std::string& line) { told.push_back(line); });
  look(at);
  look(at);
  EXPECT_THAT(told, ElementsAre(HasSubstr(later)));
  std::filesystem::create_directory(later);
  put("later/a.challenge", "a");
  look(at);
  EXPECT_EQ(asked.size(), 1U);
}

}  // namespace
}  // namespace daymark::inspection
