// What chips do under a second-edition charter alone, and how a fleet comes to it.
#include <gtest/gtest.h>

#include "daymark/cbor/encode.h"
#include "daymark/governor/errors.h"
#include "daymark/governor/governor_testing.h"
#include "daymark/order/charter/check.h"
#include "daymark/order/errors.h"

namespace daymark::governor {
namespace {

using namespace daymark::governor::testing;
using order::Edition;
using order::OrderKind;
using order::OrderPlace;

class GovernorSecondEditionTest : public ::testing::Test {
 protected:
  World world{1, Edition::second};
  Device device{world};

  void SetUp() override {
    device.enrol();
    device.range();
  }

  [[nodiscard]] const State& state() { return device.governor().state(); }

  [[nodiscard]] Logged policy() { return world.prove(world.policy({}), {"owner", "regulator-a"}); }

  [[nodiscard]] Attestation attested() {
    const auto answer = device.client().attest(Digest{1});
    EXPECT_EQ(verdict(answer), "ok");
    return answer->content;
  }
};

TEST_F(GovernorSecondEditionTest, TheWorldsCharterIsFair) {
  EXPECT_TRUE(order::check_charter(world.charter()).empty());
}

/// Whoever withholds an order loses the renewal.
TEST_F(GovernorSecondEditionTest, ALeafWaitsForTheOrdersThatItNames) {
  const Logged order = policy();
  order::IssueTimes wanted{};
  wanted[static_cast<std::size_t>(OrderPlace::policy)] = world.now;
  const auto request = device.client().request_renewal();
  ASSERT_EQ(verdict(request), "ok");
  const LeafParts leaf = device.make_leaf(*request, {.issued = wanted});
  EXPECT_EQ(verdict(device.client().accept_leaf(leaf)), "gov_leaf_position");
  EXPECT_FALSE(state().next.held);
  ASSERT_EQ(verdict(device.apply(order)), "ok");
  EXPECT_EQ(verdict(device.client().accept_leaf(leaf)), "ok");
}

TEST_F(GovernorSecondEditionTest, EachPlaceIsNamed) {
  ASSERT_EQ(verdict(device.apply(policy())), "ok");
  for (std::size_t place = 0; place < order::order_place_count; ++place) {
    order::IssueTimes wanted = issue_times(state());
    wanted[place] = wanted[place] + seconds(1);
    EXPECT_EQ(verdict(device.try_license({.issued = wanted})), "gov_leaf_position") << place;
  }
  EXPECT_EQ(verdict(device.try_license()), "ok");
}

/// A leaf without them would let a host keep orders back.
TEST_F(GovernorSecondEditionTest, ALeafOfTheFirstEditionIsRefused) {
  const auto request = device.client().request_renewal();
  ASSERT_EQ(verdict(request), "ok");
  LeafParts leaf = device.make_leaf(*request, {});
  const auto parsed = order::parse_leaf(leaf.leaf);
  ASSERT_TRUE(parsed);
  order::Leaf old = *parsed;
  old.edition = Edition::first;
  const std::vector<std::vector<Byte>> leaves{order::testing::encoded(old)};
  std::vector<order::testing::LeafDelivery> deliveries;
  const Logged batch = world.prove(world.batch(leaves, deliveries), {"authority"});
  leaf = {parts_of(batch), deliveries[0].leaf, LeafIndex{0}, deliveries[0].path};
  EXPECT_EQ(verdict(device.client().accept_leaf(leaf)), "leaf_malformed");
}

/// The receipts replay the chain, and nothing else stands in it.
TEST_F(GovernorSecondEditionTest, ReceiptsReplayWhatWasTaken) {
  Taken chain = state().taken;
  EXPECT_EQ(chain, chain_order(chain_start({}, {}), state().own.hash)) << "the enrolment";
  const Logged stop = world.prove(world.suspend_fleet(days(2)), {"maker", "regulator-a"});
  device.live(minutes(1));
  const Logged resume = world.prove(world.scope_order(OrderKind::resume, {}), {"owner"});
  std::size_t obeyed = 0;
  for (const Logged& order : {stop, policy(), stop, resume, resume}) {
    const auto receipt = device.apply(order);
    ASSERT_EQ(verdict(receipt), "ok");
    EXPECT_EQ(receipt->content.edition, Edition::second);
    if (receipt->content.outcome != ApplyOutcome::without_effect) {
      chain = chain_order(chain, receipt->content.order);
      ++obeyed;
    }
    EXPECT_EQ(receipt->content.taken, chain);
    EXPECT_EQ(receipt->content.issued, issue_times(state()));
  }
  EXPECT_EQ(obeyed, 3U);
  const Attestation claims = attested();
  EXPECT_EQ(claims.edition, Edition::second);
  EXPECT_EQ(claims.taken, chain);
  EXPECT_EQ(claims.issued, issue_times(state()));
}

TEST_F(GovernorSecondEditionTest, ARequestStatesTheOrdersThatWereTaken) {
  ASSERT_EQ(verdict(device.apply(policy())), "ok");
  const auto request = device.client().request_renewal();
  ASSERT_EQ(verdict(request), "ok");
  const auto payload = cbor::open_sign1(*request, order::renewal_purpose, device.chip.key);
  ASSERT_TRUE(payload);
  const auto parsed = order::parse_request(*payload);
  ASSERT_TRUE(parsed);
  EXPECT_EQ(parsed->edition, Edition::second);
  EXPECT_EQ(parsed->issued, issue_times(state()));
  EXPECT_EQ(parsed->issued[static_cast<std::size_t>(OrderPlace::policy)], world.now);
}

TEST_F(GovernorSecondEditionTest, APolicyEndsByItself) {
  ASSERT_EQ(verdict(device.apply(policy())), "ok");
  device.live(days(3) + minutes(1));
  EXPECT_TRUE(state().policy.held);
  device.live(days(90));
  EXPECT_FALSE(state().policy.held);
  EXPECT_NE(state().mark(OrderPlace::policy).issued, UnixMillis{}) << "its place stays";
}

/// The chip itself refuses a charter by which silence would stop it before any notice.
TEST_F(GovernorSecondEditionTest, AnUnfairAmendmentIsVoid) {
  const auto amend = [&](const auto& change) {
    order::Charter next = world.successor();
    change(next);
    return verdict(device.apply(world.prove(world.amend(next), {"owner", "regulator-a"})));
  };
  EXPECT_EQ(amend([](auto& c) { c.bounds.grace = seconds(1); }), "charter_stop_before_notice");
  EXPECT_EQ(amend([](auto& c) { c.bounds.renewal = days(4); }), "charter_round_missed");
  EXPECT_EQ(amend([](auto& c) { c.beacon_count = 3; }), "charter_beacons");
  EXPECT_EQ(amend([&](auto& c) { c.silence.sunset = world.now + days(5); }), "charter_sunset");
  EXPECT_EQ(amend([](auto& c) { c.edition = Edition::first; }), "order_successor");
  EXPECT_EQ(amend([](auto&) {}), "ok");
}

/// A fleet of the first edition, amended.
TEST(EditionsTest, AFleetComesToTheSecondEdition) {
  World world;
  Device device(world);
  device.enrol();
  device.range();
  device.license({.length = days(7)});
  const State& state = device.governor().state();
  ASSERT_EQ(verdict(device.client().request_renewal()), "ok");
  EXPECT_EQ(device.client().attest(Digest{1})->content.edition, Edition::first);
  order::Charter next = world.successor();
  next.edition = Edition::second;
  next.trial = true;
  const auto receipt = device.apply(world.prove(world.amend(next), {"owner", "regulator-a"}));
  ASSERT_EQ(verdict(receipt), "ok");
  EXPECT_EQ(receipt->content.edition, Edition::first);
  device.live(days(3) + minutes(1));
  world.set_charter(next);
  EXPECT_EQ(device.client().status()->status.charter, world.charter().hash);
  EXPECT_EQ(state.taken, chain_start(state.fleet, state.own)) << "positions say what was before";
  EXPECT_FALSE(state.request_held) << "a request is of one edition";
  EXPECT_EQ(verdict(device.try_license()), "ok");
  EXPECT_EQ(device.client().attest(Digest{1})->content.edition, Edition::second);
}

}  // namespace
}  // namespace daymark::governor
