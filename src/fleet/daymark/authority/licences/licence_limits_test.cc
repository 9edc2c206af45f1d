#include "daymark/authority/licences/licence_limits.h"

#include <gtest/gtest.h>

#include "daymark/authority/authority_testing.h"
#include "daymark/authority/licences/leaf_archive_testing.h"
#include "daymark/authority/storage/records_testing.h"

namespace daymark::authority {
namespace {

class LicenceLimitsTest : public ::testing::Test {
 protected:
  static UnixMillis day(int number) { return order::testing::world_start + days(number); }

  /// Publishes a batch of licences that are valid for seven days, with one limit for each GPU.
  void publish(int on_day, const std::vector<std::uint32_t>& limits) {
    const auto writer = archive.begin().value();
    std::uint64_t slot = 0;
    for (const std::uint32_t limit : limits) {
      order::Leaf leaf = order::testing::licence_for(order::testing::World::chip(slot++), {},
                                                     day(on_day), days(7));
      leaf.cluster_max = limit;
      ASSERT_TRUE(writer->add(order::testing::encoded(leaf)));
    }
    const Digest root = writer->finish(slot, day(on_day))->root;
    StoredOrder stored;
    stored.hash = root;
    stored.kind = order::OrderKind::license;
    stored.file = {1};
    ASSERT_TRUE(records.add_licence(stored, {root, ++batches, slot, slot}));
    ASSERT_TRUE(records.publish_order(root, {{batches}, "proof", day(on_day), day(on_day)}));
  }

  FleetLimits on(int number) { return limits.at(day(number), days(3)).value(); }

  testing::MemoryRecords records;
  testing::MemoryArchive archive;
  LicenceLimits limits{records, archive, 4};
  std::uint64_t batches = 0;
};

TEST_F(LicenceLimitsTest, LargestLimitAppliesFromTheEndOfTheNoticeUntilItExpires) {
  EXPECT_EQ(on(0).next_cluster_max, 0U);
  publish(0, {8, 64, 8});
  EXPECT_EQ(on(2).cluster_max, 0U);
  EXPECT_EQ(on(2).next_cluster_max, 64U);
  EXPECT_EQ(on(3).cluster_max, 64U);
  EXPECT_EQ(on(7).cluster_max, 0U);
}

TEST_F(LicenceLimitsTest, WiderLimitAppliesAtOnceAndNarrowerOneAfterTheNotice) {
  publish(0, {8});
  publish(4, {64});
  EXPECT_EQ(on(4).cluster_max, 64U);
  publish(5, {4});
  EXPECT_EQ(on(7).cluster_max, 64U);
  EXPECT_EQ(on(7).next_cluster_max, 4U);
  EXPECT_EQ(on(8).cluster_max, 4U);
}

TEST_F(LicenceLimitsTest, PartlyReadBatchNeverGivesTooSmallALimit) {
  publish(0, {8, 8, 8, 8, 8, 64});
  EXPECT_EQ(on(3).cluster_max, 0U);
  EXPECT_EQ(on(3).cluster_max, 64U);
}

}  // namespace
}  // namespace daymark::authority
