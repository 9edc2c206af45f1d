#include "daymark/node/refusals.h"

#include <filesystem>

#include <gtest/gtest.h>

#include "daymark/tlog/log_testing.h"
#include "daymark/usage/opening_record.h"
#include "daymark/usage/refused_attempt.h"

namespace daymark::node {
namespace {

constexpr ledger::Peak refusal_peak{{1000}};

usage::JobLabel refused_by(const std::string& program) {
  usage::RefusedAttempt attempt;
  attempt.device = "195:0";
  attempt.program = program;
  return usage::refusal_label(attempt, {1});
}

class RefusalsTest : public ::testing::Test {
 protected:
  /// One minute at full speed, all of it used by a job.
  static governor::UsageRequest a_minute(std::int64_t number) {
    governor::UsageRequest out;
    out.start = UnixMillis{} + minutes(number);
    out.end = out.start + minutes(1);
    out.use = {{50'000}, {60'000}, {7}, {60'000}};
    out.level = Level::host_signed;
    out.job.bytes[0] = 9;
    return out;
  }

  std::vector<governor::UsageRequest> read() { return meter({}).value(); }

  /// The result of appending these records to the ledger of a GPU with this peak.
  static void expect_counted(const std::vector<governor::UsageRequest>& readings) {
    UnixMillis end = readings.front().start;
    for (const governor::UsageRequest& one : readings) {
      ledger::UsageRecord record;
      record.start = one.start;
      record.end = one.end;
      record.use = one.use;
      record.job = one.job;
      EXPECT_TRUE(ledger::check_plausible(record, refusal_peak));
      EXPECT_GE(one.start, end);
      end = one.end;
    }
  }

  tlog::testing::TemporaryFolder directory;
  std::string left = directory.path() + "/refused.labels";
  std::string labels = directory.path() + "/usage.labels";
  std::vector<governor::UsageRequest> said;
  agent::MeterReading meter = with_refusals(
      [this](const governor::Status& /*status*/) {
        return Outcome<std::vector<governor::UsageRequest>>(std::exchange(said, {}));
      },
      {left, labels, refusal_peak, directory.path() + "/openings"});
};

TEST_F(RefusalsTest, BecomeRecordsBeforeTheMetersReading) {
  ASSERT_TRUE(leave_labels(left, {refused_by("a"), refused_by("b"), {{2}, "slurm:7", "", "", ""}}));
  EXPECT_TRUE(read().empty()) << "they wait for the meter";
  EXPECT_FALSE(std::filesystem::exists(left));
  said = {a_minute(1), a_minute(2)};
  const auto readings = read();
  ASSERT_EQ(readings.size(), 4U);
  expect_counted(readings);
  const usage::JobLabels kept = usage::read_job_labels(labels).value();
  EXPECT_EQ(kept.size(), 3U) << "names of jobs are kept as well";
  EXPECT_TRUE(usage::refusal_of(kept.at(readings[0].job)));
  EXPECT_TRUE(usage::refusal_of(kept.at(readings[1].job)));
  EXPECT_EQ(readings[1].use, ledger::Sums{});
  EXPECT_EQ(readings[2].end, a_minute(1).end);
  EXPECT_EQ(readings[2].use.joules.value, 7U);
  EXPECT_EQ(readings[3].use, a_minute(2).use);
  said = {a_minute(3)};
  EXPECT_EQ(read().size(), 1U) << "once";
}

TEST_F(RefusalsTest, ManyOfThemShareAFewReadings) {
  std::vector<usage::JobLabel> many;
  many.reserve(30);
  for (int i = 0; i < 30; ++i)
    many.push_back(refused_by(std::to_string(i)));
  ASSERT_TRUE(leave_labels(left, many));
  std::size_t counted = 0;
  for (int i = 1; i < 4; ++i) {
    said = {a_minute(i)};
    const auto readings = read();
    expect_counted(readings);
    EXPECT_LE(readings.size(), 21U);
    counted += readings.size() - 1;
  }
  EXPECT_EQ(counted, 30U);
}

TEST_F(RefusalsTest, AFileThatWasNotTakenIsNotWrittenOver) {
  EXPECT_TRUE(leave_labels(left, {refused_by("a")}).value());
  EXPECT_FALSE(leave_labels(left, {refused_by("b")}).value());
  EXPECT_FALSE(leave_labels(directory.path() + "/none/refused.labels", {refused_by("a")}));
  (void)read();
  EXPECT_TRUE(leave_labels(left, {refused_by("b")}).value());
}

TEST_F(RefusalsTest, AnOpeningStaysOnDiskUntilItIsRecorded) {
  const usage::JobLabel label = usage::opening_label({{1000}, {2000}, "root", "a b"}, {1});
  const std::string file = directory.path() + "/openings/1.labels";
  std::filesystem::create_directory(directory.path() + "/openings");
  ASSERT_TRUE(leave_labels(file, {label}).value());
  EXPECT_TRUE(read().empty());
  EXPECT_TRUE(std::filesystem::exists(file));
  said = {a_minute(1)};
  const std::vector<governor::UsageRequest> readings = read();
  ASSERT_EQ(readings.size(), 2U);
  expect_counted(readings);
  EXPECT_EQ(readings[0].end - readings[0].start, usage::opening_span);
  EXPECT_EQ(usage::opening_of(usage::read_job_labels(labels)->at(readings[0].job))->reason, "a b");
}

}  // namespace
}  // namespace daymark::node
