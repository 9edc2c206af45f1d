#include "daymark/cluster/allocation_table.h"

#include <numeric>

#include <gtest/gtest.h>
#include <rapidcheck.h>
#include <rapidcheck/gtest.h>

#include "daymark/cluster/errors.h"

namespace daymark::cluster {
namespace {

JobId numbered(Byte number) {
  JobId out;
  out.bytes.front() = number;
  return out;
}

TEST(AllocationTable, JobsOfEightFillTheLicenceLikeOneOfAll) {
  AllocationTable table;
  constexpr ClusterLimit licence{384};
  for (Byte job = 0; job < 48; ++job) {
    ASSERT_TRUE(check_sum(table.sum_with(numbered(job), 8), licence)) << int{job};
    table.set(numbered(job), 8);
  }
  EXPECT_EQ(table.sum(), 384U);
  const Result<void> next = check_sum(table.sum_with(numbered(48), 1), licence);
  ASSERT_FALSE(next);
  EXPECT_EQ(next.error().code, errc::pod_sum);
  table.set(numbered(5), 0);
  EXPECT_TRUE(check_sum(table.sum_with(numbered(48), 8), licence));
}

TEST(AllocationTable, UnreportedLimitRefusesNothing) {
  EXPECT_TRUE(check_sum(1'000'000, {}));
  EXPECT_FALSE(check_sum(2, {1, true}));
}

RC_GTEST_PROP(AllocationTable, SumIsThatOfAllJobs,
              (const std::vector<std::pair<Byte, Byte>>& steps)) {
  AllocationTable table;
  std::array<std::uint64_t, 256> naive{};
  for (const auto& [job, chips] : steps) {
    naive.at(job) = chips;
    const std::uint64_t all = std::accumulate(naive.begin(), naive.end(), std::uint64_t{0});
    RC_ASSERT(table.sum_with(numbered(job), chips) == all);
    table.set(numbered(job), chips);
    RC_ASSERT(table.sum() == all);
    RC_ASSERT(table.chips_of(numbered(job)) == chips);
  }
}

}  // namespace
}  // namespace daymark::cluster
