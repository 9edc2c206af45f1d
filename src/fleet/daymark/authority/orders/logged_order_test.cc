// What the authority believes of another log, and what not.
#include "daymark/authority/orders/logged_order.h"

#include <gtest/gtest.h>

#include "daymark/authority/chip_testing.h"

namespace daymark::authority {
namespace {

using order::testing::World;
using testing::verdict;

class LoggedOrderTest : public ::testing::Test {
 protected:
  std::string_view take_in(const Handover& handover) {
    const auto former = order::parse_charter(handover.charter);
    return verdict(office.desk->take_in(handover.transfer, *former));
  }

  testing::Office office;
  World seller{2};
  order::testing::Chip chip = World::chip(9);
};

TEST_F(LoggedOrderTest, ABoughtChipIsKnownFromThenOn) {
  ASSERT_EQ(take_in(testing::transferred(chip, seller, office.world)), "ok");
  const auto known = office.records->chip(chip.id).value();
  ASSERT_TRUE(known);
  EXPECT_EQ(known->key, chip.key);
}

TEST_F(LoggedOrderTest, WithoutItsProofATransferIsNone) {
  Handover handover = testing::transferred(chip, seller, office.world);
  handover.transfer.proof.clear();
  EXPECT_EQ(take_in(handover), "order_unlogged");
}

TEST_F(LoggedOrderTest, ATransferToAnotherFleetIsNotOurs) {
  const World stranger(3);
  EXPECT_EQ(take_in(testing::transferred(chip, seller, stranger)), "order_charter");
}

TEST_F(LoggedOrderTest, AnotherKindOfOrderTransfersNothing) {
  Handover handover = testing::transferred(chip, seller, office.world);
  handover.transfer =
      governor::testing::parts_of(seller.prove(seller.policy({}), {"owner", "regulator-a"}));
  EXPECT_EQ(take_in(handover), "order_kind_forbidden");
  EXPECT_FALSE(office.records->chip(chip.id).value());
}

/// Licences and other fleets' orders.
TEST_F(LoggedOrderTest, OnlyOrdersOfThisFleetAreAdopted) {
  const auto policy = seller.prove(seller.policy({}), {"owner", "regulator-a"});
  EXPECT_EQ(verdict(office.desk->adopt(governor::testing::parts_of(policy))), "order_charter");
  std::vector<order::testing::LeafDelivery> deliveries;
  const std::vector<std::vector<Byte>> leaves = {
      order::testing::encoded(order::testing::licence_for(chip, {}, seller.now, days(1)))};
  const auto batch = seller.prove(seller.batch(leaves, deliveries), {"authority"});
  EXPECT_EQ(verdict(office.desk->adopt(governor::testing::parts_of(batch))),
            "authority_batch_unknown");
  EXPECT_TRUE(office.records->orders()->empty());
}

}  // namespace
}  // namespace daymark::authority
