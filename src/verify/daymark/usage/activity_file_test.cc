// The files of a GPU that are read by time: its utilisation, its records and its labels.
#include "daymark/usage/activity_file.h"

#include <fstream>

#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/ledger/ledger_testing.h"
#include "daymark/tlog/log_testing.h"
#include "daymark/usage/job_labels.h"
#include "daymark/usage/record_file.h"

namespace daymark::usage {
namespace {

class FilesByTimeTest : public ::testing::Test {
 protected:
  static UnixMillis minute(std::uint64_t number) { return ledger::record_number(number).start; }

  static ActivityInterval interval(std::uint64_t number) {
    return {{minute(number), minute(number + 1)}, {minutes(1), seconds(15), seconds(30)}};
  }

  void append_text(const std::string& text) const { std::ofstream(path, std::ios::app) << text; }

  tlog::testing::TemporaryFolder directory;
  std::string path = directory.path() + "/file";
};

TEST_F(FilesByTimeTest, ActivitySurvivesATornEntryAndZeros) {
  EXPECT_TRUE(read_activity(path, {minute(0), minute(9)}).value().empty());
  ASSERT_TRUE(append_activity(path, std::array{interval(0), interval(1), interval(0)}));
  append_text(std::string((3 * 24) + 5, '\0'));
  ASSERT_TRUE(append_activity(path, std::array{interval(4), interval(5), interval(6)}));
  const auto read = read_activity(path, {minute(1) + seconds(1), minute(6)}).value();
  EXPECT_EQ(read, (std::vector{interval(1), interval(4), interval(5)}));
  EXPECT_EQ(activity_during(read, {minute(4), minute(4) + seconds(20)}),
            (Activity{seconds(20), seconds(5), seconds(10)}));
  EXPECT_EQ(activity_during(read, {minute(2), minute(3)}), Activity{});
}

TEST_F(FilesByTimeTest, RecordsOfAnyRangeAreThoseThatReadingAllFinds) {
  std::string content;
  for (std::uint64_t number = 0; number < 2000; ++number) {
    ByteArray<ledger::record_size_max> space{};
    const ByteView record = ledger::encode(ledger::record_number(number), space).value();
    content += static_cast<char>(record.size()) + std::string(text_of(record));
  }
  content.replace(content.size() / 2 - 3000, 9000, 9000, '\0');
  append_text(content + content.substr(0, 40));
  ASSERT_TRUE(RecordFile::open(path));
  EXPECT_EQ(std::filesystem::file_size(path), content.size()) << "the unfinished record is cut off";
  const auto all = read_intact_records(path).value();
  for (const auto& [first, end] : {std::pair{0U, 2000U},
                                   {1U, 2U},
                                   {700U, 1500U},
                                   {1100U, 1101U},
                                   {1999U, 3000U},
                                   {2000U, 2001U}}) {
    std::vector<ledger::UsageRecord> expected = all;
    std::erase_if(expected,
                  [&](const auto& one) { return one.sequence < first || one.sequence >= end; });
    EXPECT_TRUE(read_records_within(path, {minute(first), minute(end)}).value() == expected)
        << first;
  }
  EXPECT_EQ(read_records_within(path, {minute(5), minute(900)}, 3).value().size(), 3U);
}

TEST_F(FilesByTimeTest, LabelsOfSomeJobsIncludeThoseOfEarlierReleases) {
  JobLabel pod{{1}, "pod:1", {}, "team", {}};
  pod.workload = "trainer";
  const JobLabel old{{}, "slurm:1", {}, {}, {}};
  append_text(R"({"account":"","name":"slurm:1","partition":"","salt":")" + std::string(32, '0') +
              R"(","user":""})"
              "\n" +
              print_job_label(pod) + print_job_label({{2}, "slurm:2", {}, {}, {}}));
  const JobLabels read = read_labels_of(path, {job_id(pod), job_id(old)}).value();
  EXPECT_EQ(read.size(), 2U);
  EXPECT_EQ(read.at(job_id(pod)).workload, "trainer");
}

}  // namespace
}  // namespace daymark::usage
