#include "daymark/node/job_claims.h"

#include <gtest/gtest.h>

#include "daymark/tlog/log_testing.h"

namespace daymark::node {
namespace {

class JobClaimsTest : public ::testing::Test {
 protected:
  [[nodiscard]] std::optional<GpuClaim> take() const {
    return GpuClaim::take(directory.path()).value();
  }

  /// What a meter with one reading, from 1 s to 61 s, returns while `job` has the permit.
  [[nodiscard]] std::vector<governor::UsageRequest> read(bool is_simulated) const {
    const auto meter = [](const governor::Status& status) {
      governor::UsageRequest reading;
      reading.start = UnixMillis{1000};
      reading.end = UnixMillis{61'000};
      reading.use = {{60}, {120}, {1001}, {60'000}};
      reading.job = status.job;
      return std::vector{reading};
    };
    governor::Status status;
    status.job = job;
    return with_gated_jobs(meter, directory.path(), is_simulated)(status).value();
  }

  tlog::testing::TemporaryFolder directory;
  JobId job{{5}};
};

TEST_F(JobClaimsTest, OneRunHasAGpuUntilItEndsOrIsKilled) {
  std::optional<GpuClaim> first = take();
  ASSERT_TRUE(first);
  EXPECT_FALSE(take());
  EXPECT_TRUE(claimed_jobs(directory.path()).empty());
  ASSERT_TRUE(first->begin(job, UnixMillis{1}));
  EXPECT_EQ(claimed_jobs(directory.path()), std::vector{job});
  first.reset();
  const std::optional<GpuClaim> second = take();
  EXPECT_TRUE(second);
  EXPECT_TRUE(claimed_jobs(directory.path()).empty()) << "the killed job gains no more hours";
  EXPECT_FALSE(GpuClaim::take(directory.path() + "/missing"));
}

TEST_F(JobClaimsTest, AJobGetsOnlyTheTimeInWhichItRan) {
  EXPECT_EQ(read(false).at(0).job, job) << "the holder of a permit from another gate keeps it";
  std::optional<GpuClaim> claim = take();
  ASSERT_TRUE(claim->begin(job, UnixMillis{11'000}));
  EXPECT_EQ(read(false).at(0).job, JobId{});
  EXPECT_EQ(read(true).at(1).use.chip_millis.value, 50'000U);
  ASSERT_TRUE(claim->end(UnixMillis{31'000}));
  const std::vector<governor::UsageRequest> parts = read(true);
  ASSERT_EQ(parts.size(), 3U);
  EXPECT_EQ(parts[1].job, job);
  EXPECT_EQ(parts[1].use.chip_millis.value, 20'000U);
  EXPECT_EQ(parts[1].use.ops_high.value, 40U);
  EXPECT_TRUE(parts[0].job == JobId{} && parts[2].job == JobId{});
  EXPECT_EQ(parts[0].use.joules.value + parts[1].use.joules.value + parts[2].use.joules.value,
            1001U);
}

TEST_F(JobClaimsTest, RunsThatShareAGpuShareItsTime) {
  const JobId other{{6}};
  std::optional<GpuClaim> first = take();
  std::optional<GpuClaim> second = GpuClaim::share(directory.path()).value();
  ASSERT_TRUE(first->begin(job, UnixMillis{1000}));
  ASSERT_TRUE(second->begin(other, UnixMillis{21'000}));
  EXPECT_EQ(claimed_jobs(directory.path()).size(), 2U);
  std::map<JobId, std::uint64_t> millis;
  for (const governor::UsageRequest& part : read(true))
    millis[part.job] += part.use.chip_millis.value;
  EXPECT_EQ(millis, (std::map<JobId, std::uint64_t>{{job, 40'000}, {other, 20'000}}));
  first.reset();
  EXPECT_EQ(claimed_jobs(directory.path()), std::vector{other});
}

}  // namespace
}  // namespace daymark::node
