#include <gtest/gtest.h>

#include "daymark/authority/client/charter_history.h"
#include "daymark/authority/client/charter_proposal.h"
#include "daymark/authority/client/client_testing.h"
#include "daymark/authority/client/join_requests.h"
#include "daymark/base/hex.h"
#include "daymark/order/charter/charter_revision.h"

namespace daymark::client {

namespace {

using authority::HelperKind;
using testing::verdict;
using testing::World;

class AmendmentTest : public testing::ClientTest {
 protected:
  crypto::PublicKeys new_key() { return crypto::public_keys(crypto::generate_keys("new", random)); }

  std::vector<Byte> with_new_key(const std::string& party) {
    return charter_with_party_keys(world().charter(), {party, new_key(), {}, true}, random).value();
  }

  authority::Helper announce(HelperKind kind, const std::string& name) {
    const crypto::KeyPair pair = crypto::generate_keys(name, random);
    authority::Helper out{
        kind, name, crypto::ed25519_public(pair.sign), "http://127.0.0.1:7", {1, 2}, world().now};
    EXPECT_EQ(verdict(host.post_helper(authority::sign_helper(out, pair.sign))), "ok");
    return out;
  }

  /// The test charter has custom policies; this gives it the default ones.
  order::CharterSpec next_spec() {
    order::CharterSpec spec = order::next_revision(world().charter()).value();
    spec.log_policy.reset();
    spec.mirror_policy.reset();
    return spec;
  }
};

TEST_F(AmendmentTest, ReplacesAKeyAndKeepsTheSpareOnRequest) {
  PartyKeys change{"maker", new_key(), {}, true};
  const auto maker_after = [&] {
    const auto next = charter_with_party_keys(world().charter(), change, random).value();
    const order::Charter parsed = order::parse_charter(next).value();
    const auto* const maker = std::ranges::find(parsed.parties, "maker", &order::Party::name);
    return std::pair(maker->key, maker->spare);
  };
  const crypto::PublicKey spare = crypto::public_keys(world().party("maker").spare).sign;
  EXPECT_EQ(maker_after(), std::pair(change.key.sign, spare));
  change.keeps_spare = false;
  EXPECT_EQ(maker_after(), std::pair(change.key.sign, change.key.sign));

  change = {"maker", crypto::public_keys(world().party("maker").key), {}, true};
  EXPECT_EQ(verdict(charter_with_party_keys(world().charter(), change, random)), "usage_wrong");
  change = {"nobody", new_key(), {}, true};
  EXPECT_EQ(verdict(charter_with_party_keys(world().charter(), change, random)), "usage_wrong");
}

TEST_F(AmendmentTest, RepeatingItCollectsSignaturesOnOneProposal) {
  const std::vector<Byte> next = with_new_key("maker");
  const ProposalResult first = propose_charter(server, next, signing_as({"regulator-a"})).value();
  EXPECT_FALSE(first.submitted);
  for (int i = 0; i < 2; ++i) {
    const ProposalResult again = propose_charter(server, next, signing_as({"owner"})).value();
    EXPECT_TRUE(again.submitted);
    EXPECT_EQ(again.id, first.id);
    EXPECT_EQ(again.timing.starts, world().now + world().charter().bounds.notice);
  }
  EXPECT_EQ(verdict(propose_charter(server, with_new_key("owner"), signing_as({"owner"}))),
            "authority_amendment_waits");
}

TEST_F(AmendmentTest, AProposalWithALaterStartIsNotJoined) {
  OrderRequest request;
  request.kind = order::OrderKind::amend;
  request.new_charter = with_new_key("maker");
  const auto postdated = draft_order(server, request, world().now + hours(20), random).value();
  ASSERT_TRUE(sign_and_propose(server, postdated, signing_as({"maker"})));
  request.not_before = world().now + days(32);
  ASSERT_TRUE(draft_and_propose(server, request, signing_as({"maker"})));
  const auto own = propose_charter(server, request.new_charter, signing_as({"owner"})).value();
  EXPECT_EQ(own.signed_by, std::vector<std::string>{"owner"});
  world().now = world().now + days(2);
  const auto joined =
      propose_charter(server, request.new_charter, signing_as({"regulator-a"})).value();
  EXPECT_TRUE(joined.submitted);
  EXPECT_EQ(joined.timing.starts, world().now + world().charter().bounds.notice);
}

TEST_F(AmendmentTest, RefusesAnUnfairCharterBeforeAnybodySigns) {
  const auto next = charter_with_party_keys(world().charter(), {"owner", new_key(), {}}, random);
  EXPECT_EQ(verdict(propose_charter(server, next.value(), signing_as({}))), "usage_wrong");
  EXPECT_TRUE(open_proposals(server, world().charter()).value().empty());
}

TEST_F(AmendmentTest, TheCharterInForceIsProvedFromTheFirst) {
  const std::vector<Byte> first = world().encoded_charter();
  const std::vector<Byte> next = with_new_key("maker");
  ASSERT_TRUE(
      propose_charter(server, next, signing_as({"owner", "regulator-a"})).value().submitted);
  const CharterHistory early = fetch_charter_history(host, first, world().now).value();
  EXPECT_EQ(early.in_force, first);
  EXPECT_EQ(early.pending.value().charter, next);

  // An authority that shows the new charter before its time is caught.
  const UnixMillis before = world().now;
  world().now = early.pending.value().binds_at;
  EXPECT_EQ(verdict(fetch_charter_history(host, first, before)), "order_charter");
  EXPECT_EQ(fetch_charter_history(host, first, world().now).value().in_force, next);
  EXPECT_EQ(verdict(fetch_charter_history(host, World(2).encoded_charter(), world().now)),
            "order_charter");
}

TEST_F(AmendmentTest, TheWitnessesConfirmANewCharterOnlyAfterItTookEffect) {
  const std::vector<Byte> first = world().encoded_charter();
  const std::vector<Byte> next = with_new_key("maker");
  ASSERT_TRUE(propose_charter(server, next, signing_as({"owner", "regulator-a"})));
  const UnixMillis logged_at = world().now;
  EXPECT_EQ(fetch_witnessed_time(host, first, world().charter()).value(), logged_at);
  world().now = world().now + world().charter().bounds.notice + hours(2);
  EXPECT_EQ(verdict(fetch_witnessed_time(host, first, order::parse_charter(next).value())),
            "order_charter");
}

TEST_F(AmendmentTest, AForgedAmendmentIsRefused) {
  const std::vector<Byte> next = with_new_key("maker");
  ASSERT_TRUE(propose_charter(server, next, signing_as({"owner", "regulator-a"})));
  std::string body = host.get("/amendments/" + to_hex(world().charter().hash)).value();
  const std::vector<Byte> forged = with_new_key("maker");
  body.replace(body.find(text_of(next)), next.size(), text_of(forged));
  const authority::testing::Serving liar([&](const net::HttpRequest&) {
    return net::HttpResponse{200, "application/cbor", body, {}};
  });
  EXPECT_EQ(verdict(fetch_amendment(authority::AuthorityClient(liar.url()), world().charter())),
            "order_commitment");
}

TEST_F(AmendmentTest, AMirrorIsHiddenFromOlderClientsAndWaitsOnlyUntilItIsAdmitted) {
  const std::vector mirror{announce(HelperKind::mirror, "north")};
  EXPECT_TRUE(host.helpers().value().empty());
  EXPECT_EQ(fetch_join_requests(server, world().charter()).value().helpers, mirror);

  EXPECT_EQ(verdict(charter_with_helpers(world().charter(), mirror, {}, random)), "usage_wrong")
      << "a custom policy must not drop the mirror silently";
  order::CharterSpec spec = next_spec();
  ASSERT_TRUE(change_helpers(spec, mirror, {}));
  const auto next = order::charter_new(spec, random).value();
  ASSERT_TRUE(propose_charter(server, next, signing_as({"owner", "regulator-a"})));
  const JoinRequests after = fetch_join_requests(server, world().charter()).value();
  EXPECT_TRUE(after.helpers.empty());
  EXPECT_EQ(after.admitted, mirror);
}

TEST_F(AmendmentTest, BeaconsRaiseTheFaultsAsFarAsTheyCan) {
  std::vector<authority::Helper> added;
  const auto faults = [&] {
    const auto next = charter_with_helpers(world().charter(), added, {}, random).value();
    return order::parse_charter(next).value().faults;
  };
  for (const char* name : {"a", "b", "c"})
    added.push_back(announce(HelperKind::beacon, name));
  EXPECT_EQ(faults(), 1U);
  added.push_back(announce(HelperKind::beacon, "d"));
  EXPECT_EQ(faults(), 2U);
}

TEST_F(AmendmentTest, AServiceIsReplacedOnlyOnRequest) {
  order::CharterSpec spec = next_spec();
  const std::vector old{spec.witnesses.front().name};
  const std::vector namesake{announce(HelperKind::witness, old.front())};
  EXPECT_EQ(verdict(change_helpers(spec, namesake, {})), "usage_wrong");
  EXPECT_EQ(verdict(change_helpers(spec, {}, std::vector<std::string>{"nobody"})), "usage_wrong");
  EXPECT_EQ(verdict(change_helpers(spec, namesake, old)), "ok");
  EXPECT_EQ(spec.witnesses.size(), 3U);
  EXPECT_EQ(spec.witnesses.back().url, namesake.front().address);
}

}  // namespace

}  // namespace daymark::client
