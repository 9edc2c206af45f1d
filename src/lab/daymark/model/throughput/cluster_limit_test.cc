#include "daymark/model/throughput/cluster_limit.h"

#include <gtest/gtest.h>

#include "daymark/base/errors.h"

namespace daymark::throughput {
namespace {

/// Llama 3 405B: 3.8e25 operations, steps of 16M tokens, on H100.
constexpr ClusterJob llama{.operations = 3.8e25,
                           .operations_per_step = 6 * 405e9 * 16e6,
                           .operations_per_s = 989.4e12,
                           .mfu = 0.4};

constexpr double gradient_bytes = 2 * 405e9;

TEST(ClusterLimit, TellsDaysAndTheSmallestLicence) {
  // 3.8e25 / (16384 x 3.9576e14) = 5.860e6 s.
  EXPECT_NEAR(days_of(llama, 16384), 67.83, 0.01);
  const double needed = chips_for(llama, 100);
  EXPECT_LE(days_of(llama, needed), 100);
  EXPECT_GT(days_of(llama, needed - 1), 100);
}

TEST(ClusterLimit, TakesOneClusterForItself) {
  const auto alone = joined_time(llama, 16384, {.clusters = 1});
  ASSERT_TRUE(alone);
  EXPECT_EQ(alone->exchange_s, 0);
  EXPECT_NEAR(alone->simulated_days, days_of(llama, 16384), 1e-9);
}

TEST(ClusterLimit, JoinsClustersOverASlowLink) {
  JoinedClusters two{.clusters = 2, .exchanged_bytes = gradient_bytes, .link_bit_per_s = 100e9};
  const auto joined = joined_time(llama, 8192, two);
  ASSERT_TRUE(joined);
  EXPECT_NEAR(joined->exchange_s, 64.8, 1e-9);  // 2 x 1/2 x 810e9 x 8 / 100e9
  // Each step waits for an exchange.
  const double steps = 3.8e25 / (6 * 405e9 * 16e6);
  EXPECT_NEAR(joined->days, days_of(llama, 16384) + steps * 64.8 / 86400, 1e-6);
  EXPECT_LT(joined->worth_chips, 8192);
  two.steps_apart = 500;
  EXPECT_GT(joined_time(llama, 8192, two)->worth_chips, 0.95 * 16384);
}

void expect_agreement(JoinedClusters joined) {
  for (const double overlap : {0.0, 0.5, 1.0}) {
    joined.overlap = overlap;
    const auto time = joined_time(llama, 4096, joined);
    EXPECT_NEAR(time->simulated_days / time->days, 1, 1e-9)
        << joined.clusters << " " << joined.steps_apart << " " << overlap;
  }
}

TEST(ClusterLimit, SimulatesWhatItComputes) {
  JoinedClusters joined{
      .exchanged_bytes = gradient_bytes, .link_bit_per_s = 400e9, .link_delay_s = 0.02};
  for (const std::uint32_t clusters : {2U, 3U, 10U}) {
    joined.clusters = clusters;
    joined.steps_apart = 1;
    expect_agreement(joined);
    joined.steps_apart = 20;
    expect_agreement(joined);
  }
}

TEST(ClusterLimit, RefusesImpossibleOnes) {
  const JoinedClusters good{.exchanged_bytes = 1e12, .link_bit_per_s = 1e9};
  const auto is_refused = [](const JoinedClusters& joined) {
    const auto time = joined_time(llama, 100, joined);
    return !time && time.error().error.code == errc::usage_wrong;
  };
  EXPECT_FALSE(is_refused(good));
  JoinedClusters wrong = good;
  wrong.clusters = 0;
  EXPECT_TRUE(is_refused(wrong));
  wrong = good;
  wrong.link_bit_per_s = 0;
  EXPECT_TRUE(is_refused(wrong));
  wrong = good;
  wrong.steps_apart = 0;
  EXPECT_TRUE(is_refused(wrong));
  wrong = good;
  wrong.overlap = 2;
  EXPECT_TRUE(is_refused(wrong));
}

}  // namespace
}  // namespace daymark::throughput
