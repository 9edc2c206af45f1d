#include "daymark/node/job_shares.h"

#include <gtest/gtest.h>

#include "daymark/node/pod_devices.h"

namespace daymark::node {
namespace {

std::vector<long> percentages_of(const std::vector<JobHold>& holds) {
  std::vector<long> out;
  for (const JobShare& share : shares_of(holds))
    out.push_back(std::lround(share.fraction * 100));
  return out;
}

TEST(JobShares, NeverAddUpToMoreThanTheCard) {
  using Percent = std::vector<long>;
  const JobId a{{1}};
  const JobId b{{2}};
  const JobId c{{3}};
  EXPECT_EQ(percentages_of({{a}, {b}, {a}}), (Percent{50, 50}));
  EXPECT_EQ(percentages_of({{a, "x", 0.25}, {b, "y", 0.5}}), (Percent{25, 50}));
  EXPECT_EQ(percentages_of({{a, "die", 0.5}, {b, "die", 0.5}}), (Percent{25, 25}));
  EXPECT_EQ(percentages_of({{a, "x", 0.75}, {b, "y", 0.75}}), (Percent{50, 50}));
  EXPECT_EQ(percentages_of({{a, "x", 0.25}, {b}}), (Percent{25, 75}));
  EXPECT_EQ(percentages_of({{a, "x", 0.5}, {b, "y", 0.5}, {c}}), (Percent{33, 33, 33}));
}

TEST(JobShares, ADividedReadingKeepsItsTimeAndEnergy) {
  governor::UsageRequest reading;
  reading.start = UnixMillis{1000};
  reading.end = UnixMillis{61'000};
  reading.use = {{0}, {600}, {30'001}, {60'000}};
  std::vector<governor::UsageRequest> parts;
  divide_reading(reading, std::array{JobShare{{{1}}, 3.0 / 7}, JobShare{{{2}}, 1.0 / 7}}, parts);
  ASSERT_EQ(parts.size(), 3U);
  EXPECT_EQ(parts[0].use.chip_millis.value, 25'714U);
  EXPECT_EQ(parts[1].start, parts[0].end);
  EXPECT_EQ(parts[2].job, JobId{});
  EXPECT_EQ(parts[2].end, reading.end);
  EXPECT_EQ(parts[0].use.joules.value + parts[1].use.joules.value + parts[2].use.joules.value,
            30'001U);
}

TEST(JobShares, AMigProfileIsItsComputeSlices) {
  EXPECT_EQ(mig_fraction("3g.40gb", "NVIDIA H100 80GB HBM3"), 3.0 / 7);
  EXPECT_EQ(mig_fraction("nvidia_a100_1c.3g.20gb", "NVIDIA A100-SXM4-40GB"), 1.0 / 7);
  EXPECT_EQ(mig_fraction("nvidia_a30_2g.12gb", "NVIDIA A30"), 0.5);
  EXPECT_EQ(mig_fraction("a100", "NVIDIA A100"), 0);
}

TEST(PodNames, AWorkloadIsThePodWithoutGeneratedSuffixes) {
  const std::map<std::string, std::string> cases{
      {"server-6d4cf56db6-x2x8k", "server"}, {"train-5rwd7", "train"}, {"train-3-5rwd7", "train"},
      {"nightly-29348760-zq9hn", "nightly"}, {"web-0", "web"},         {"my-model", "my-model"}};
  for (const auto& [pod, workload] : cases)
    EXPECT_EQ(workload_of(pod), workload);
}

}  // namespace
}  // namespace daymark::node
