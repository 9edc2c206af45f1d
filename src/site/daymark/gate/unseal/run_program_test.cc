#include "daymark/gate/unseal/run_program.h"

#include <chrono>
#include <filesystem>
#include <string>
#include <thread>
#include <vector>

#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/base/temporary_directory.h"
#include "daymark/gate/unseal/cleanup_guard.h"
#include "daymark/sealing/errors.h"

namespace daymark::unseal {

namespace {

using enum StopSchedule::Action;

TEST(StopSchedule, TerminatesOnceBeforeExpiryAndKillsAtExpiry) {
  StopSchedule schedule(seconds(30));
  EXPECT_EQ(schedule.next(seconds(31), 0), wait);
  EXPECT_EQ(schedule.next(seconds(30), 0), terminate);
  EXPECT_EQ(schedule.next(seconds(1), 0), wait);
  EXPECT_FALSE(schedule.expired());
  EXPECT_EQ(schedule.next(seconds(0), 0), kill);
  EXPECT_TRUE(schedule.expired());
}

TEST(StopSchedule, AnInterruptStartsTheNoticeAndASecondOneKills) {
  StopSchedule schedule(seconds(30));
  EXPECT_EQ(schedule.next(seconds(100), 1), terminate);
  EXPECT_EQ(schedule.next(seconds(71), 1), wait);
  EXPECT_EQ(schedule.next(seconds(70), 1), kill);
  EXPECT_FALSE(schedule.expired());
  EXPECT_EQ(StopSchedule(seconds(30)).next(seconds(100), 2), kill);
}

TEST(RunProgram, ReplacesOnlyWholePlaceholders) {
  const std::vector<std::string> expected{"train", "/d", "--in=/d", "a{}", "{}x"};
  EXPECT_EQ(with_data_path({"train", "{}", "--in={}", "a{}", "{}x"}, "/d"), expected);
  EXPECT_EQ(decrypted_name("dir/train.parquet.sealed"), "train.parquet");
  EXPECT_EQ(decrypted_name("dir/.sealed"), "data");
}

TEST(RunProgram, RefusesAProgramThatThePolicyDoesNotList) {
  sealing::ReleasePolicy policy;
  const Digest shell = open_allowed_program("sh", policy).value().digest;
  policy.programs = {Digest{1}};
  EXPECT_EQ(open_allowed_program("sh", policy).error().error.code, errc::grant_program);
  policy.programs.push_back(shell);
  EXPECT_TRUE(open_allowed_program("sh", policy));
}

TEST(CleanupGuard, RemovesItsPathOnceTheOwnerIsGone) {
  const TemporaryDirectory root = TemporaryDirectory::make().value();
  const std::string path = root.path() + "/part";
  {
    const CleanupGuard guard = CleanupGuard::start(path).value();
    ASSERT_TRUE(make_folder(path + "/inner"));
  }
  for (int tries = 0; tries < 3000 && std::filesystem::exists(path); ++tries)
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  EXPECT_FALSE(std::filesystem::exists(path));
}

}  // namespace

}  // namespace daymark::unseal
