#include "daymark/cluster/log_entry.h"

#include <gtest/gtest.h>

#include "daymark/base/error_table.h"
#include "daymark/cluster/errors.h"

namespace daymark::cluster {
namespace {

Entry opened() {
  Entry out;
  out.job.bytes.fill(7);
  out.name = hide_name(Digest{1}, "slurm:12");
  out.chips = 8;
  out.sum = 384;
  out.bound = {384, true};
  out.time = {1'796'083'200'000};
  out.reason = errc::pod_sum;
  return out;
}

TEST(LogEntry, IsReadAsItWasWritten) {
  const std::vector<Byte> bytes = write_entry(opened());
  const auto read = parse_entry(bytes);
  ASSERT_TRUE(read) << entry_of(read.error().code).name;
  EXPECT_EQ(write_entry(*read), bytes);
  EXPECT_EQ(read->sum, 384U);
  EXPECT_EQ(read->bound, (ClusterLimit{384, true}));
  EXPECT_EQ(read->reason, errc::pod_sum);
}

TEST(LogEntry, CutOrLongerBytesAreRefused) {
  std::vector<Byte> bytes = write_entry(opened());
  for (std::size_t size = 0; size < bytes.size(); ++size)
    EXPECT_FALSE(parse_entry(ByteView(bytes).first(size))) << size;
  bytes.push_back(0);
  EXPECT_FALSE(parse_entry(bytes));
  Entry large = opened();
  large.chips = chips_max + 1;
  EXPECT_FALSE(parse_entry(write_entry(large)));
}

TEST(LogEntry, NameIsHiddenBehindItsSalt) {
  EXPECT_EQ(hide_name(Digest{1}, "a"), hide_name(Digest{1}, "a"));
  EXPECT_NE(hide_name(Digest{1}, "a"), hide_name(Digest{2}, "a"));
  EXPECT_NE(hide_name(Digest{1}, "a"), hide_name(Digest{1}, "b"));
}

TEST(LogEntry, JobNamesHaveNoControlCharacters) {
  for (const char* good : {"slurm:12", "team/模型 7", "=1+1"})
    EXPECT_TRUE(is_job_name(good)) << good;
  for (const std::string& bad : {std::string(), std::string("a\nb"), std::string("\x1b[2J"),
                                 std::string("\xC2\x9B"), std::string(job_name_max + 1, 'a')})
    EXPECT_FALSE(is_job_name(bad)) << bad;
}

}  // namespace
}  // namespace daymark::cluster
