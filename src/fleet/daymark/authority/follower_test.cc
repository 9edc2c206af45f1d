#include "daymark/authority/follower.h"

#include <gtest/gtest.h>

#include "daymark/authority/authority.h"
#include "daymark/authority/chip_testing.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/protocol/grants_testing.h"
#include "daymark/authority/serving_testing.h"

namespace daymark::authority {
namespace {

using testing::verdict;

/// Follows an authority over loopback and notes what it was handed.
class FollowerTest : public ::testing::Test {
 protected:
  testing::Office& office() { return fleet.office; }

  Outcome<Acceptance> announce_policy() {
    return office().submit(office().world.policy({}), {"owner", "regulator-a"});
  }

  Outcome<void> adopt(const governor::OrderParts& logged) {
    if (refusing) return refuse(errc::authority_batch_unknown, "order");
    adopted.push_back(logged.envelope);
    return {};
  }

  testing::Fleet fleet;
  testing::KeyRing ring{fleet.office.world.random()};
  Authority authority{{fleet.office.records.get(), &fleet.office.archive,
                       fleet.office.publisher.get(), fleet.office.renewals.get(),
                       &fleet.office.clock, &fleet.office.world.random(),
                       fleet.office.world.encoded_charter(), &ring}};
  testing::Serving served{
      [this](const net::HttpRequest& request) { return authority.handle(request); }};
  AuthorityClient leader{served.url(), {ring.grant(Role::auditor)}};
  Follower follower{leader, [this](const governor::OrderParts& logged) { return adopt(logged); }};
  std::vector<std::vector<Byte>> adopted;
  bool refusing = false;
};

TEST_F(FollowerTest, EachOrderIsTakenOverOnce) {
  fleet.enrol(1);
  ASSERT_EQ(verdict(announce_policy()), "ok");
  EXPECT_EQ(follower.catch_up().value(), 2U);
  EXPECT_EQ(follower.catch_up().value(), 0U);
  ASSERT_EQ(verdict(announce_policy()), "ok");
  EXPECT_EQ(follower.catch_up().value(), 1U);
  EXPECT_EQ(adopted.size(), 3U);
}

TEST_F(FollowerTest, WhatIsNotPublicYetIsTakenOverWhenItIs) {
  office().down = {"http://w0", "http://w1", "http://w2"};
  EXPECT_NE(verdict(announce_policy()), "ok");
  EXPECT_EQ(follower.catch_up().value(), 0U);
  office().down.clear();
  ASSERT_EQ(verdict(office().desk->publish_pending()), "ok");
  EXPECT_EQ(follower.catch_up().value(), 1U);
}

TEST_F(FollowerTest, ARefusedOrderIsToldAndOfferedAgain) {
  ASSERT_EQ(verdict(announce_policy()), "ok");
  refusing = true;
  EXPECT_EQ(verdict(follower.catch_up()), "authority_batch_unknown");
  refusing = false;
  EXPECT_EQ(follower.catch_up().value(), 1U);
}

TEST_F(FollowerTest, AWrongCredentialIsAnError) {
  const AuthorityClient stranger(served.url());
  Follower unheard(stranger, [](const governor::OrderParts&) { return Outcome<void>{}; });
  EXPECT_EQ(verdict(unheard.catch_up()), "authority_refused");
}

}  // namespace
}  // namespace daymark::authority
