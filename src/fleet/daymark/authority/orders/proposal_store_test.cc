#include "daymark/authority/orders/proposal_store.h"

#include <gtest/gtest.h>

#include "daymark/authority/authority_testing.h"
#include "daymark/authority/orders/appeal_desk.h"
#include "daymark/authority/postgres/records.h"
#include "daymark/authority/postgres/session_testing.h"

namespace daymark::authority {
namespace {

using testing::verdict;

class ProposalStoreTest : public ::testing::Test {
 protected:
  ProposalStore store() { return {*office.records, *office.desk, office.clock}; }

  static Caller caller_named(const std::string& grant) {
    Caller out;
    out.grant = grant;
    return out;
  }

  Outcome<ProposalList> post(order::OrderFile file, std::initializer_list<std::string> signers,
                             const std::string& grant = "one") {
    world.sign(file, signers);
    return store().take(order::print_order_file(file), caller_named(grant));
  }

  Outcome<Decline> decline(const order::OrderFile& file, const std::string& party) {
    crypto::SecretSigner key(world.party(party).key.sign);
    return store().decline(sign_decline(id_of(file), world.charter().fleet, key).value(), {});
  }

  static Digest id_of(const order::OrderFile& file) {
    return order::parse_order(file.payload)->hash;
  }

  bool is_logged(const order::OrderFile& file) {
    const auto stored = office.records->order(id_of(file)).value();
    return stored && stored->publication;
  }

  ProposalList listed() { return store().list({}).value(); }

  testing::Office office{order::Edition::second};
  order::testing::World& world = office.world;
};

TEST_F(ProposalStoreTest, SignaturesFromSeveralPlacesAreSubmittedOnQuorum) {
  const order::OrderFile file = world.suspend_fleet(days(2));
  ASSERT_EQ(verdict(post(file, {})), "ok");
  ASSERT_EQ(verdict(post(file, {"maker"})), "ok");
  ASSERT_EQ(verdict(post(file, {"maker.spare"})), "ok");
  EXPECT_FALSE(is_logged(file)) << "a key and its spare are one party";
  ASSERT_EQ(verdict(office.reopen_desk()), "ok");
  ASSERT_EQ(listed().proposals.size(), 1U);
  const ProposalList answer = post(file, {"regulator-b"}, "two").value();
  EXPECT_TRUE(is_logged(file));
  EXPECT_TRUE(listed().proposals.empty());
  EXPECT_EQ(post(file, {"regulator-b"}).value(), answer) << "the answer was lost";
}

TEST_F(ProposalStoreTest, StoresNothingThatItCannotVerify) {
  order::OrderFile file = world.suspend_fleet(days(2));
  ASSERT_EQ(verdict(post(file, {"maker"})), "ok");
  const ProposalList before = listed();
  world.sign(file, {"owner"});
  file.signatures.front().signature.bytes[0] ^= 1U;
  EXPECT_EQ(verdict(post(file, {})), "cose_signature");
  EXPECT_EQ(verdict(post(world.suspend_fleet(days(20)), {})), "order_bounds");
  EXPECT_EQ(verdict(post(world.enrol(order::testing::World::chip(1), Digest{1}), {})),
            "order_kind_forbidden");
  EXPECT_EQ(verdict(post(order::testing::World(2).policy({}), {})), "order_charter");
  EXPECT_EQ(verdict(decline(world.policy({}), "owner")), "authority_not_found");
  EXPECT_EQ(listed(), before);
}

TEST_F(ProposalStoreTest, ProposalsAndTheirDeclinesExpire) {
  const order::OrderFile file = world.policy({});
  ASSERT_EQ(verdict(post(file, {"owner"})), "ok");
  ASSERT_EQ(verdict(decline(file, "maker")), "ok");
  world.now = order::parse_order(file.payload)->expires;
  EXPECT_TRUE(listed().proposals.empty());
  EXPECT_EQ(verdict(post(file, {"regulator-a"})), "authority_order_late");
  const order::OrderFile next = world.policy({});
  ASSERT_TRUE(post(next, {}) && decline(next, "owner"));
  EXPECT_EQ(office.records->documents(DocumentKind::proposal, {})->size(), 1U);
  EXPECT_EQ(listed().declines.size(), 1U);
}

TEST_F(ProposalStoreTest, OneCredentialIsBoundedUntilAProposalIsBlocked) {
  const order::OrderFile first = world.policy({});
  ASSERT_EQ(verdict(post(first, {})), "ok");
  for (std::size_t i = 1; i < proposals_per_credential_max; ++i)
    ASSERT_EQ(verdict(post(world.policy({}), {})), "ok");
  EXPECT_EQ(verdict(post(world.policy({}), {})), "authority_proposals_full");
  EXPECT_EQ(verdict(post(first, {"regulator-a"})), "ok");
  EXPECT_EQ(verdict(post(world.policy({}), {}, "two")), "ok");
  ASSERT_EQ(verdict(decline(first, "regulator-b")), "ok");
  EXPECT_EQ(verdict(post(world.policy({}), {})), "authority_proposals_full");
  ASSERT_EQ(verdict(decline(first, "owner")), "ok");
  EXPECT_EQ(verdict(post(world.policy({}), {})), "ok");
  EXPECT_EQ(listed().proposals.size(), proposals_per_credential_max + 1);
}

TEST_F(ProposalStoreTest, AConfirmationIsClosedAtTheDeadlineOfItsAppeal) {
  const order::OrderFile suspension = world.suspend_fleet(days(12));
  ASSERT_EQ(verdict(post(suspension, {"maker", "regulator-a"})), "ok");
  const auto statement =
      order::make_appeal({world.charter().fleet, id_of(suspension), world.now, "unfounded"},
                         world.party("owner").key.sign);
  const StoredAppeal appeal =
      AppealDesk(*office.records, *office.publisher, *office.desk).submit(statement).value();
  world.now = appeal.logged_at + world.charter().bounds.appeal - hours(1);
  ASSERT_EQ(verdict(post(world.confirm({}, appeal.hash), {"maker"})), "ok");
  EXPECT_EQ(listed().proposals.at(0).overtaken, "");
  world.now = world.now + hours(2);
  EXPECT_TRUE(listed().proposals.at(0).overtaken.contains("the time for a confirmation ended"));
}

TEST_F(ProposalStoreTest, ReportsWhatHasOvertakenAProposal) {
  const order::OrderFile amendment = world.amend(world.successor());
  const order::OrderFile policy = world.policy({});
  ASSERT_TRUE(post(amendment, {"owner"}) && post(policy, {"owner"}));
  EXPECT_EQ(listed().proposals.at(0).overtaken, "");
  world.now = world.now + seconds(1);
  ASSERT_TRUE(post(world.policy({}), {"owner", "regulator-a"}));
  ASSERT_TRUE(post(world.amend(world.successor()), {"owner", "regulator-a"}));
  const ProposalList list = listed();
  EXPECT_EQ(list.proposals.at(0).overtaken, "Another amendment was submitted first.");
  EXPECT_EQ(list.proposals.at(1).overtaken, "A later order supersedes it.");
  EXPECT_EQ(list.amendment_at, world.now + world.charter().bounds.notice);
  EXPECT_EQ(verdict(post(amendment, {"regulator-a"})), "authority_amendment_waits");
}

TEST_F(ProposalStoreTest, AnOrderThatWaitsForWitnessesIsNotLost) {
  const order::OrderFile file = world.policy({});
  ASSERT_EQ(verdict(post(file, {"owner"})), "ok");
  office.down = office.everybody();
  EXPECT_FALSE(post(file, {"regulator-a"}));
  office.down.clear();
  EXPECT_EQ(office.desk->publish_pending()->published, 1U);
  EXPECT_TRUE(listed().proposals.empty());
}

class ProposalsInPostgres : public ProposalStoreTest {};

TEST_F(ProposalsInPostgres, AnotherReplicaCompletesTheQuorum) {
  const auto url = testing::fresh_database();
  const auto session = testing::leading_session(url);
  const auto other_session = postgres::open_home(url).value();
  const auto first = postgres::records_in(*other_session);
  const auto second = postgres::records_in(*session);
  order::OrderFile file = world.policy({});
  order::OrderFile copy = file;
  world.sign(file, {"owner"});
  world.sign(copy, {"regulator-a"});
  crypto::SecretSigner key(world.party("maker").key.sign);
  ProposalStore here(*first, *office.desk, office.clock);
  ASSERT_TRUE(here.take(order::print_order_file(file), {}));
  ASSERT_TRUE(here.decline(sign_decline(id_of(file), world.charter().fleet, key).value(), {}));
  ProposalStore there(*second, *office.desk, office.clock);
  EXPECT_EQ(there.list({})->declines.size(), 1U);
  ASSERT_TRUE(there.take(order::print_order_file(copy), {}));
  EXPECT_TRUE(is_logged(file));
  EXPECT_TRUE(here.list({})->proposals.empty());
}

}  // namespace
}  // namespace daymark::authority
