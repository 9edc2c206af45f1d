#include "daymark/order/check_order.h"

#include <gtest/gtest.h>

#include "daymark/order/order_testing.h"

namespace daymark::order {
namespace {

using testing::World;

class CheckOrderTest : public ::testing::Test {
 protected:
  /// "ok", or the rule and its detail.
  [[nodiscard]] std::string said(const OrderFile& file, UnixMillis now) const {
    const auto lawful = check_order(file, world.charter(), now);
    if (lawful) return "ok";
    const std::string_view rule = entry_of(lawful.error().error.code).name;
    return std::string(rule) + (lawful.error().detail.empty() ? "" : " ") + lawful.error().detail;
  }

  [[nodiscard]] std::string said(const OrderFile& file) const { return said(file, world.now); }

  World world;
};

TEST_F(CheckOrderTest, ADraftNeedsNoSignature) {
  OrderFile file = world.suspend_fleet(days(4));
  EXPECT_EQ(said(file), "ok");
  world.sign(file, {"owner"});
  EXPECT_EQ(said(file), "ok");
  file.signatures.front().signature.bytes.back() ^= 1;
  EXPECT_EQ(said(file), "cose_signature");
}

TEST_F(CheckOrderTest, WhatNoChipTakesIsNotSigned) {
  EXPECT_EQ(said(world.suspend_fleet(days(30))),
            "order_bounds a suspension must end after it takes effect, and can last at most 14 d");
  EXPECT_EQ(said(world.scope_order(OrderKind::release, {})), "order_scope");
  EXPECT_EQ(said(world.scope_order(OrderKind::release, {{World::chip(1).id, 2, {}}})), "ok");
}

TEST_F(CheckOrderTest, TimePasses) {
  const OrderFile file = world.suspend_fleet(days(4));
  EXPECT_EQ(said(file, world.now + hours(23)), "ok");
  EXPECT_EQ(said(file, world.now + days(1)), "order_expired");
  EXPECT_EQ(said(file, world.now - days(1)), "ok");
  EXPECT_EQ(said(file, world.now - days(1) - seconds(1)),
            "order_bounds it was drafted more than a day after this machine's time");
}

TEST_F(CheckOrderTest, TheNextCharterIsChecked) {
  EXPECT_EQ(said(world.amend(world.successor())), "ok");
  const World later(1, Edition::second);
  Charter next = later.successor();
  EXPECT_EQ(said(world.amend(next)), "ok");
  next.quorums[static_cast<std::size_t>(OrderKind::release)] = "quorum owner";
  EXPECT_EQ(said(world.amend(next)), "charter_release release: owner");
  next.trial = true;
  EXPECT_EQ(said(world.amend(next)), "ok");
}

TEST_F(CheckOrderTest, SoIsTheCharterOfATransfer) {
  const testing::Chip chip = World::chip(1);
  Charter next = world.source();
  next.fleet.bytes.front() ^= 1;
  EXPECT_EQ(said(world.transfer({chip.id, 2, {}}, chip, next)), "ok");
  next.quorums[static_cast<std::size_t>(OrderKind::suspend)] = "quorum maker";
  EXPECT_EQ(said(world.transfer({chip.id, 2, {}}, chip, next)),
            "charter_one_party_restricts suspend: maker");
}

}  // namespace
}  // namespace daymark::order
