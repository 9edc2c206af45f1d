// Charters that change under a chip: amend and transfer, also for one that comes back late.
#include <gtest/gtest.h>

#include "daymark/base/error_table.h"
#include "daymark/governor/editions_testing.h"
#include "daymark/governor/errors.h"
#include "daymark/order/errors.h"

namespace daymark::governor {
namespace {

using namespace daymark::governor::testing;
using order::OrderKind;

class CustodyTest : public EditionsTest {
 protected:
  void SetUp() override {
    device.enrol();
    device.range();
    device.license({.length = days(7)});
  }

  [[nodiscard]] Logged amend(const order::Charter& next) {
    return world.prove(world.amend(next), {"owner", "regulator-a"});
  }
};

TEST_P(CustodyTest, AmendBindsAfterItsNotice) {
  const Digest old_hash = world.charter().hash;
  order::Charter next = world.successor();
  next.bounds.grace = hours(30);
  const auto receipt = device.apply(amend(next));
  ASSERT_EQ(verdict(receipt), "ok");
  EXPECT_EQ(receipt->content.outcome, ApplyOutcome::announced);
  auto status = device.client().status();
  ASSERT_EQ(verdict(status), "ok");
  EXPECT_EQ(status->status.charter, old_hash);
  device.live(hours(73));
  world.set_charter(next);
  status = device.client().status();
  ASSERT_EQ(verdict(status), "ok");
  EXPECT_EQ(status->status.charter, world.charter().hash);
  EXPECT_TRUE(status->status.clock.fresh) << "the same beacons: what was measured still counts";
  EXPECT_EQ(status->status.standing, Standing::licensed) << "the licence stands";
  ASSERT_TRUE(device.reboot());
  device.range();
  EXPECT_EQ(device.standing(), Standing::licensed);
}

TEST_P(CustodyTest, OrdersUnderTheWaitingCharterWait) {
  const order::Charter next = world.successor();
  ASSERT_EQ(verdict(device.apply(amend(next))), "ok");
  world.set_charter(next);
  const Logged stop =
      world.prove(world.suspend_chip(device.target(), days(1)), {"maker", "regulator-a"});
  EXPECT_EQ(verdict(device.apply(stop)), "gov_charter_waiting");
  device.live(hours(73));
  EXPECT_EQ(verdict(device.apply(stop)), "ok");
}

TEST_P(CustodyTest, ALateChipStillTakesWhatWasLoggedUnderTheCharterBefore) {
  const order::Charter next = world.successor();
  const Logged amendment = amend(next);
  const Logged policy = world.prove(world.policy({}), {"owner", "regulator-a"});
  const order::Target mine = device.target();
  const Logged too_late = world.prove(world.scope_order(OrderKind::suspend, {mine}),
                                      {"maker", "regulator-a"}, {.time = world.now + hours(23)});
  device.sleep(days(10));
  device.range();
  ASSERT_EQ(verdict(device.apply(amendment)), "ok");
  EXPECT_EQ(verdict(device.apply(policy)), "ok") << "logged before the amendment bound";
  EXPECT_EQ(verdict(device.apply(too_late)), "ok");
  device.wait(minutes(1));
  const Logged after = world.prove(world.policy({}), {"owner", "regulator-a"});
  EXPECT_EQ(verdict(device.apply(after)), "gov_charter_left")
      << "made under a charter that is gone";
  EXPECT_EQ(device.governor().state().policy.held, is_third()) << "PROTOCOL §2.2 and §14.4";
}

/// Nobody vouches for the issue time of what was never logged.
TEST_P(CustodyTest, WhatWasNeverLoggedBindsNoCharter) {
  const Digest holds = world.charter().hash;
  const order::Charter next = world.successor();
  ASSERT_EQ(verdict(device.apply(amend(next))), "ok");
  world.set_charter(next);
  world.now = world.now + days(30);
  Logged resume = world.prove(world.scope_order(OrderKind::resume, {}), {"regulator-a"});
  world.now = world.now - days(30);
  resume.proof.clear();
  EXPECT_EQ(verdict(device.apply(resume)), "gov_charter_waiting");
  EXPECT_EQ(device.client().status()->status.charter, holds);
}

/// An amendment must cost nobody a licence.
TEST_P(CustodyTest, TheOpenRequestOutlivesAnAmendment) {
  const auto request = device.client().request_renewal();
  ASSERT_EQ(verdict(request), "ok");
  const order::Charter next = world.successor();
  ASSERT_EQ(verdict(device.apply(amend(next))), "ok");
  device.live(hours(73));
  world.set_charter(next);
  ASSERT_EQ(device.client().status()->status.charter, world.charter().hash);
  EXPECT_EQ(verdict(device.client().accept_leaf(device.make_leaf(*request, {}))), "ok");
}

/// Of two amendments the first logged counts, whichever the chip heard of first.
TEST_P(CustodyTest, TheFirstLoggedAmendmentCounts) {
  order::Charter one = world.successor();
  one.bounds.grace = hours(30);
  order::Charter two = world.successor();
  two.bounds.grace = hours(40);
  const Logged first = amend(one);
  device.live(hours(1));
  const Logged second = amend(two);
  ASSERT_EQ(verdict(device.apply(second)), "ok");
  ASSERT_EQ(verdict(device.apply(first)), "ok");
  const auto late = device.apply(second);
  ASSERT_EQ(verdict(late), "ok");
  EXPECT_EQ(late->content.outcome, ApplyOutcome::without_effect);
  device.live(hours(73));
  world.set_charter(one);
  EXPECT_EQ(device.client().status()->status.charter, world.charter().hash);
}

TEST_P(CustodyTest, AChipStepsBackWhereItHeardOfTheFirstAmendmentTooLate) {
  order::Charter one = world.successor();
  one.bounds.grace = hours(30);
  order::Charter two = world.successor();
  two.bounds.grace = hours(40);
  const Logged first = amend(one);
  device.live(hours(1));
  ASSERT_EQ(verdict(device.apply(amend(two))), "ok");
  device.live(hours(80));
  const auto receipt = device.apply(first);
  ASSERT_EQ(verdict(receipt), "ok");
  EXPECT_EQ(receipt->content.outcome, ApplyOutcome::in_effect);
  world.set_charter(one);
  EXPECT_EQ(device.client().status()->status.charter, world.charter().hash);
}

/// The log's time proves that the notice is over: no beacon is needed.
TEST_P(CustodyTest, ABatchUnderTheWaitingCharterBindsIt) {
  const order::Charter next = world.successor();
  ASSERT_EQ(verdict(device.apply(amend(next))), "ok");
  device.wait(hours(80));
  world.set_charter(next);
  EXPECT_EQ(verdict(device.try_license()), "ok");
  EXPECT_EQ(device.client().status()->status.charter, world.charter().hash);
}

TEST_P(CustodyTest, AnAmendmentMustBeTheNextRevision) {
  order::Charter next = world.successor();
  next.revision += 1;
  EXPECT_EQ(verdict(device.apply(amend(next))), "order_successor");
}

TEST_P(CustodyTest, TransferPinsTheOtherFleetAndTheChipGoesOn) {
  ASSERT_EQ(verdict(device.apply(world.prove(world.policy({}), {"owner", "regulator-a"}))), "ok");
  const order::Charter next = world.other_fleet();
  const Logged transfer =
      world.prove(world.transfer(device.target(), device.chip, next), {"owner", "regulator-a"});
  const auto receipt = device.apply(transfer);
  ASSERT_EQ(verdict(receipt), "ok");
  EXPECT_EQ(receipt->content.outcome, ApplyOutcome::announced);
  const std::uint64_t own = device.governor().state().own.seq;
  device.live(hours(73));
  const auto status = device.client().status();
  ASSERT_EQ(verdict(status), "ok");
  EXPECT_EQ(status->status.fleet, next.fleet);
  EXPECT_EQ(status->status.fleet_head, order::StreamHead{});
  EXPECT_EQ(status->status.own_head.seq, own);
  EXPECT_EQ(status->status.standing, Standing::licensed) << "and its licence to its end";
  EXPECT_FALSE(device.governor().state().policy.held) << "but not the old fleet's policy";
}

TEST_P(CustodyTest, AfterATransferTheOldFleetHasNoSay) {
  const order::Charter next = world.other_fleet();
  const Logged early = world.prove(world.suspend_fleet(days(14)), {"maker", "regulator-a"});
  const Logged transfer =
      world.prove(world.transfer(device.target(), device.chip, next), {"owner", "regulator-a"});
  ASSERT_EQ(verdict(device.apply(transfer)), "ok");
  device.live(hours(73));
  EXPECT_EQ(verdict(device.apply(early)), "gov_charter_left");
  EXPECT_EQ(device.governor().state().fleet.seq, 0U);
  const Logged stop =
      world.prove(world.suspend_chip(device.target(), days(3)), {"maker", "regulator-a"});
  EXPECT_EQ(verdict(device.apply(stop)), "gov_charter_left");
}

TEST_P(CustodyTest, ATransferThatWasObeyedIsNotObeyedAgain) {
  const order::Charter home = world.source();
  const Logged away = world.prove(world.transfer(device.target(), device.chip, world.other_fleet()),
                                  {"owner", "regulator-a"});
  ASSERT_EQ(verdict(device.apply(away)), "ok");
  device.live(hours(73));
  world.set_charter(world.other_fleet());
  const Logged home_again = world.prove(world.transfer(device.target(), device.chip, home),
                                        {"owner", "regulator-a", "authority"});
  ASSERT_EQ(verdict(device.apply(home_again)), "ok");
  device.live(hours(73));
  world.set_charter(home);
  ASSERT_EQ(device.client().status()->status.fleet, home.fleet);
  const auto again = device.apply(away);
  ASSERT_EQ(verdict(again), "ok");
  EXPECT_EQ(again->content.outcome, ApplyOutcome::without_effect);
}

TEST_P(CustodyTest, TheNewFleetLicensesAndStops) {
  const order::Charter next = world.other_fleet();
  const Logged transfer =
      world.prove(world.transfer(device.target(), device.chip, next), {"owner", "regulator-a"});
  ASSERT_EQ(verdict(device.apply(transfer)), "ok");
  device.live(hours(73));
  world.set_charter(next);
  EXPECT_EQ(verdict(device.try_license({.length = days(7)})), "ok");
  const Logged stop =
      world.prove(world.suspend_chip(device.target(), days(1)), {"maker", "regulator-a"});
  EXPECT_EQ(verdict(device.apply(stop)), "ok");
}

INSTANTIATE_TEST_SUITE_P(Editions, CustodyTest, editions(), edition_name);

}  // namespace
}  // namespace daymark::governor
