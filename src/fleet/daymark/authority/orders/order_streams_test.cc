#include "daymark/authority/orders/order_streams.h"

#include <gtest/gtest.h>

#include "daymark/authority/storage/records_testing.h"
#include "daymark/order/order_testing.h"

namespace daymark::authority {
namespace {

using order::OrderKind;
using order::testing::World;

class OrderStreamsTest : public ::testing::Test {
 protected:
  /// A stored order of the fleet's stream.
  StatedPlace stored(Byte name, std::uint64_t seq, Byte prev) {
    EXPECT_TRUE(records.add_order({Digest{name}, OrderKind::policy, {name}, {}}, {}));
    return {{{}, seq}, prev == 0 ? Digest{} : Digest{prev}};
  }

  void enter(Byte name, const StatedPlace& place) {
    EXPECT_TRUE(enter_streams(records, Digest{name}, {&place, 1}));
    placed[name] = place;
  }

  [[nodiscard]] bool is_in(Byte name) {
    return is_in_streams(records, Digest{name}, {&placed[name], 1}).value();
  }

  testing::MemoryRecords records;
  std::map<Byte, StatedPlace> placed;
  World world;
};

TEST_F(OrderStreamsTest, OnlyWhatFollowsTheLastOneHasAPlace) {
  enter('a', stored('a', 1, 0));
  enter('b', stored('b', 1, 0));
  enter('c', stored('c', 2, 'b'));
  enter('d', stored('d', 2, 'a'));
  EXPECT_TRUE(is_in('a'));
  EXPECT_FALSE(is_in('b')) << "taken";
  EXPECT_FALSE(is_in('c')) << "it follows what has no place";
  EXPECT_TRUE(is_in('d'));
  enter('d', placed['d']);
  EXPECT_EQ(records.head({})->seq, 2U) << "the same again";
}

TEST_F(OrderStreamsTest, WhatLeavesTakesAlongWhatFollowsIt) {
  enter('a', stored('a', 1, 0));
  enter('b', stored('b', 2, 'a'));
  enter('c', stored('c', 3, 'b'));
  ASSERT_TRUE(leave_streams(records, Digest{'x'}, {&placed['b'], 1}));
  EXPECT_TRUE(is_in('c')) << "another order has that place";
  ASSERT_TRUE(leave_streams(records, Digest{'b'}, {&placed['b'], 1}));
  EXPECT_TRUE(is_in('a'));
  EXPECT_FALSE(is_in('b'));
  EXPECT_FALSE(is_in('c'));
  enter('d', stored('d', 2, 'a'));
  EXPECT_TRUE(is_in('d'));
}

TEST_F(OrderStreamsTest, PlacesAreThoseThatTheOrderStates) {
  const ChipId one = World::chip(1).id;
  const ChipId two = World::chip(2).id;
  const auto places = [](const order::OrderFile& file) {
    return stated_places(order::parse_order(file.payload).value(), file.content).value();
  };
  const auto stop =
      places(world.scope_order(OrderKind::suspend, {{one, 3, Digest{1}}, {two, 1, Digest{2}}}));
  EXPECT_EQ(named_chips(stop).size(), 2U);
  EXPECT_EQ(stop.front().at.seq + stop.back().at.seq, 4U);
  const auto fleet = places(world.policy({}));
  ASSERT_EQ(fleet.size(), 1U);
  EXPECT_EQ(fleet.front().at.seq, 1U);
  EXPECT_TRUE(named_chips(fleet).empty());
  const auto joined = places(world.enrol(World::chip(1), Digest{1}));
  ASSERT_EQ(joined.size(), 1U);
  EXPECT_EQ(joined.front().at.chip, one);
  EXPECT_EQ(joined.front().at.seq, 1U);
  std::vector<order::testing::LeafDelivery> deliveries;
  EXPECT_TRUE(places(world.batch(std::vector<std::vector<Byte>>{{1}}, deliveries)).empty());
}

/// What release 810b736 refused although it is lawful.
TEST_F(OrderStreamsTest, AFirstEditionImageLooksAtMore) {
  const order::Bounds& bounds = world.charter().bounds;
  order::Order order;
  order.kind = OrderKind::resume;
  order.issued = world.now;
  order.expires = order.issued + days(365);
  EXPECT_TRUE(fits_first_image(order, bounds, world.now));
  order.expires = order.issued + days(400);
  EXPECT_FALSE(fits_first_image(order, bounds, world.now));
  order.expires = order.issued;
  EXPECT_FALSE(fits_first_image(order, bounds, world.now));
  order.kind = OrderKind::suspend;
  order.until = world.now + bounds.notice + bounds.suspension_longest;
  EXPECT_TRUE(fits_first_image(order, bounds, world.now));
  // Its signer's clock is ahead: the notice counts from there, and such an image does not know it.
  EXPECT_FALSE(fits_first_image(order, bounds, world.now - hours(1)));
  order.kind = OrderKind::policy;
  EXPECT_TRUE(fits_first_image(order, bounds, world.now - hours(1)));
}

}  // namespace
}  // namespace daymark::authority
