#include "daymark/redteam/threats/statistics.h"

#include <algorithm>
#include <bit>
#include <cmath>

#include <gtest/gtest.h>

namespace daymark::threats {
namespace {

struct PublishedInterval {
  Share share;
  double low;
  double high;
};

// R. G. Newcombe, "Two-sided confidence intervals for the single proportion", Statistics in
// Medicine 17 (1998), table I, method 3.
TEST(Share, AgreesWithPublishedIntervals) {
  const std::array<PublishedInterval, 4> published{{{{81, 263}, 0.2553, 0.3662},
                                                    {{15, 148}, 0.0624, 0.1605},
                                                    {{0, 20}, 0.0000, 0.1611},
                                                    {{1, 29}, 0.0061, 0.1718}}};
  for (const PublishedInterval& one : published) {
    EXPECT_NEAR(one.share.low(), one.low, 5e-5);
    EXPECT_NEAR(one.share.high(), one.high, 5e-5);
  }
}

TEST(Share, IsMirroredByItsOpposite) {
  for (std::uint64_t count = 0; count <= 17; ++count) {
    const Share share{count, 17};
    const Share opposite{17 - count, 17};
    EXPECT_NEAR(share.low(), 1 - opposite.high(), 1e-12);
    EXPECT_LE(share.low(), share.value());
    EXPECT_GE(share.high(), share.value());
  }
}

TEST(Share, CoversEverythingWithoutTries) {
  EXPECT_EQ(Share{}.low(), 0);
  EXPECT_EQ(Share{}.high(), 1);
}

/// How probable it is that the true median lies from the `rank`-th smallest to the `rank`-th
/// largest of `tries` observations: each lies below it or above it, all patterns alike.
double coverage(unsigned tries, unsigned rank) {
  std::uint64_t enclosed = 0;
  for (std::uint32_t pattern = 0; pattern < (1U << tries); ++pattern) {
    const auto below = static_cast<unsigned>(std::popcount(pattern));
    if (below >= rank && below <= tries - rank) ++enclosed;
  }
  return static_cast<double>(enclosed) / static_cast<double>(1U << tries);
}

TEST(MedianTime, HasTheNarrowestValidInterval) {
  for (unsigned tries = 1; tries <= 16; ++tries) {
    std::vector<Millis> times;
    for (unsigned i = tries; i > 0; --i)
      times.push_back(Millis{i});
    const MedianTime median = median_of(times, 0);
    ASSERT_TRUE(median.value);
    EXPECT_EQ(median.value->value, (tries + 1) / 2);
    ASSERT_EQ(median.low.has_value(), coverage(tries, 1) >= 0.95) << tries;
    if (!median.low) continue;
    const auto rank = static_cast<unsigned>(median.low->value);
    EXPECT_EQ(median.high->value, tries + 1 - rank);
    EXPECT_GE(coverage(tries, rank), 0.95);
    EXPECT_TRUE(2 * (rank + 1) > tries || coverage(tries, rank + 1) < 0.95) << tries;
  }
}

// The ranks for 100 and 2000 observations: the normal approximation is off by one at most.
TEST(MedianTime, HoldsForManyObservations) {
  for (const std::int64_t tries : {100, 2000}) {
    std::vector<Millis> times;
    for (std::int64_t i = 1; i <= tries; ++i)
      times.push_back(Millis{i});
    const MedianTime median = median_of(times, 0);
    const double half = 0.98 * std::sqrt(static_cast<double>(tries));
    EXPECT_NEAR(static_cast<double>(median.low->value), static_cast<double>(tries) / 2 - half, 1);
  }
}

TEST(MedianTime, CountsWhatNeverEndedAsLatest) {
  const std::vector<Millis> times{hours(1), hours(3), hours(2), hours(4), hours(5), hours(6)};
  const MedianTime most = median_of(times, 2);
  EXPECT_EQ(most.value, hours(4));
  EXPECT_EQ(most.low, hours(1));
  EXPECT_EQ(most.high, std::nullopt);
  EXPECT_EQ(median_of(times, 7).value, std::nullopt);
  EXPECT_EQ(median_of({}, 7).value, std::nullopt);
  EXPECT_EQ(median_of({}, 0), MedianTime{});
}

}  // namespace
}  // namespace daymark::threats
