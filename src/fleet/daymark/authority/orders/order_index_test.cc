#include "daymark/authority/orders/order_index.h"

#include <gtest/gtest.h>

#include "daymark/order/order_testing.h"

namespace daymark::authority {
namespace {

using order::OrderKind;
using order::OrderPlace;
using order::testing::World;

constexpr Digest charter_hash{1};

UnixMillis after_hours(std::int64_t hour) {
  return UnixMillis{} + hours(hour);
}

class OrderIndexTest : public ::testing::Test {
 protected:
  /// Order `name`, logged when it was issued; it binds three days later.
  void put(Byte name, OrderPlace place, std::int64_t hour, std::optional<ChipId> chip = {}) {
    BindingOrder order{Digest{name},      OrderKind::suspend,     place,
                       after_hours(hour), after_hours(hour + 72), {}};
    order.logged = {after_hours(hour), {name}};
    put(order, chip);
  }

  void put(const BindingOrder& order, std::optional<ChipId> chip = {}) {
    const std::vector<ChipId> chips = chip ? std::vector{*chip} : std::vector<ChipId>{};
    index.put(charter_hash, order, chips);
  }

  [[nodiscard]] std::string counting(const ChipId& chip) const {
    std::string out;
    for (const BindingOrder& order : index.counting(charter_hash, chip))
      out += static_cast<char>(order.hash.front());
    return out;
  }

  OrderIndex index;
  ChipId one = World::chip(1).id;
  ChipId two = World::chip(2).id;
};

TEST_F(OrderIndexTest, OfEachPlaceTheLatestIssuedCounts) {
  EXPECT_EQ(counting(one), "");
  put('a', OrderPlace::fleet_suspension, 1);
  put('b', OrderPlace::chip_suspension, 2, one);
  put('c', OrderPlace::fleet_resume, 3);
  put('d', OrderPlace::fleet_suspension, 4);
  put('e', OrderPlace::chip_suspension, 5, two);
  EXPECT_EQ(counting(one), "bcd");
  EXPECT_EQ(counting(two), "cde");
  EXPECT_TRUE(index.counting(Digest{2}, one).empty()) << "another charter's";
}

TEST_F(OrderIndexTest, WhatWasIssuedEarlierDoesNotCountHoweverLateItIsLogged) {
  put('a', OrderPlace::fleet_resume, 9);
  BindingOrder late{Digest{'b'},    OrderKind::resume, OrderPlace::fleet_resume,
                    after_hours(8), after_hours(10),   {}};
  late.logged = {after_hours(10), {7}};
  put(late);
  EXPECT_EQ(counting(one), "a");
  // In one second the greater hash counts, as on the chip.
  late.hash = Digest{'z'};
  late.issued = after_hours(9);
  put(late);
  EXPECT_EQ(counting(one), "z");
}

TEST_F(OrderIndexTest, APolicyHoldsUntilTheNextOneBinds) {
  put('a', OrderPlace::policy, 1);
  put('b', OrderPlace::policy, 2);
  EXPECT_EQ(counting(one), "b") << "the first had not bound when the second came";
  put('c', OrderPlace::policy, 80);
  EXPECT_EQ(counting(one), "bc");
  put('d', OrderPlace::policy, 90);
  EXPECT_EQ(counting(one), "bd");
  put('e', OrderPlace::firmware, 95);
  EXPECT_EQ(counting(one), "bde");
}

TEST_F(OrderIndexTest, ConfirmationsSinceTheSuspensionCountAndTheLatestAlways) {
  put('a', OrderPlace::fleet_suspension, 1);
  put('b', OrderPlace::confirmation, 2);
  put('c', OrderPlace::confirmation, 3);
  EXPECT_EQ(counting(one), "abc");
  put('d', OrderPlace::fleet_suspension, 4);
  EXPECT_EQ(counting(one), "cd");
  put('e', OrderPlace::confirmation, 5, one);
  EXPECT_EQ(counting(one), "cde");
  EXPECT_EQ(counting(two), "cd");
}

TEST_F(OrderIndexTest, TransfersAndReleasesReachTheChipsThatTheyName) {
  BindingOrder sold{Digest{'a'},    OrderKind::transfer, {},
                    after_hours(1), after_hours(73),     {{after_hours(1)}, {1}}};
  put(sold, one);
  put('b', OrderPlace::fleet_resume, 2);
  EXPECT_EQ(counting(one), "ab");
  EXPECT_EQ(counting(two), "b");
  EXPECT_EQ(index.issue_times(charter_hash, one), order::IssueTimes{});
}

TEST_F(OrderIndexTest, AReliefCountsBeforeItIsLoggedAndIsStatedAfterwards) {
  BindingOrder relief{Digest{'r'},    OrderKind::resume, OrderPlace::fleet_resume,
                      after_hours(1), after_hours(1),    {}};
  relief.logged = unlogged;
  put(relief);
  put('s', OrderPlace::fleet_suspension, 2);
  EXPECT_EQ(counting(one), "sr") << "behind every entry of the log";
  const auto place = static_cast<std::size_t>(OrderPlace::fleet_resume);
  EXPECT_EQ(index.issue_times(charter_hash, {})[place], UnixMillis{});
  relief.logged = {after_hours(3), {9}};
  put(relief);
  EXPECT_EQ(counting(one), "sr");
  EXPECT_EQ(index.issue_times(charter_hash, {})[place], after_hours(1));
  EXPECT_EQ(index.latest_issued(charter_hash), after_hours(2));
}

class OvertakenTest : public OrderIndexTest {
 protected:
  /// An order of the world under the index's charter, issued at an hour.
  [[nodiscard]] bool overtaken(OrderKind kind, std::int64_t hour, std::vector<ChipId> chips = {}) {
    order::Order order;
    order.kind = kind;
    order.charter = charter_hash;
    order.has_prev = chips.empty();
    order.issued = after_hours(hour);
    order.until = after_hours(hour + 100);
    return index.is_overtaken(order, chips);
  }
};

TEST_F(OvertakenTest, AnOrderHasToBeIssuedAfterTheLatestOfItsPlace) {
  EXPECT_FALSE(overtaken(OrderKind::policy, 1));
  put('a', OrderPlace::policy, 5);
  EXPECT_TRUE(overtaken(OrderKind::policy, 4));
  EXPECT_TRUE(overtaken(OrderKind::policy, 5));
  EXPECT_FALSE(overtaken(OrderKind::policy, 6));
  EXPECT_FALSE(overtaken(OrderKind::firmware, 1)) << "another place";
  EXPECT_FALSE(overtaken(OrderKind::amend, 1)) << "charters have no place";
}

TEST_F(OvertakenTest, ASuspensionIssuedBeforeTheResumeIsLiftedAsItComes) {
  put('a', OrderPlace::fleet_resume, 5);
  EXPECT_TRUE(overtaken(OrderKind::suspend, 5));
  EXPECT_FALSE(overtaken(OrderKind::suspend, 6));
  EXPECT_FALSE(overtaken(OrderKind::suspend, 1, {one})) << "the fleet's resume lifts the fleet's";
  put('b', OrderPlace::chip_resume, 7, one);
  EXPECT_TRUE(overtaken(OrderKind::suspend, 7, {two, one}));
  EXPECT_FALSE(overtaken(OrderKind::suspend, 7, {two}));
  EXPECT_FALSE(overtaken(OrderKind::resume, 6)) << "a suspension overtakes no resume";
}

TEST_F(OvertakenTest, EachConfirmationNamesAnAppealOfItsOwn) {
  put('a', OrderPlace::confirmation, 5);
  order::Order order;
  order.kind = OrderKind::suspend;
  order.charter = charter_hash;
  order.has_prev = true;
  order.issued = after_hours(4);
  ASSERT_TRUE(order.is_confirmation());
  EXPECT_FALSE(index.is_overtaken(order, {}));
}

}  // namespace
}  // namespace daymark::authority
