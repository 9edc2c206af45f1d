#include "daymark/authority/client/inbox.h"

#include <gtest/gtest.h>

#include "daymark/authority/client/batch_review.h"
#include "daymark/authority/client/client_testing.h"
#include "daymark/governor/governor_testing.h"

namespace daymark::client {

namespace {

using testing::verdict;
using testing::World;
using Names = std::vector<std::string>;

class InboxTest : public testing::ClientTest {
 protected:
  /// A client that has nothing but the first key.
  authority::AuthorityClient keyed(const Signing& signing) {
    return log_in(authority::AuthorityClient(server.url()), signing.charter, *signing.keys.front(),
                  signing.now)
        .value();
  }

  InboxItem item_for(const std::string& party) {
    const Signing signing = signing_as({party});
    return fetch_inbox(keyed(signing), signing).value().items.at(0);
  }

  Outcome<ProposalResult> sign_as(const std::string& party) {
    const InboxItem item = item_for(party);
    const Signing signing = signing_as({party});
    return sign_item(keyed(signing), item, signing);
  }

  Outcome<tlog::MemberSet> decline_as(const std::string& party) {
    const InboxItem item = item_for(party);
    const Signing signing = signing_as({party});
    return decline_item(keyed(signing), item, signing);
  }

  Outcome<ProposalResult> propose_suspension(const Signing& signing) {
    OrderRequest request;
    request.reason = "review";
    request.duration = hours(12);
    return draft_and_propose(server, request, signing);
  }

  /// The inbox that an authority with this list of proposals, and nothing else, produces.
  Inbox inbox_from_mock(const authority::ProposalList& list, ByteView any_charter) {
    const authority::testing::Serving mock([&](const net::HttpRequest& request) {
      net::HttpResponse out;
      if (request.path == "/proposals") out.body = text_of(authority::print_proposal_list(list));
      if (request.path == "/charter") out.body = text_of(any_charter);
      if (request.path == "/admissions") out.body = "\x80";
      if (out.body.empty()) out.status = 404;
      return out;
    });
    return fetch_inbox(authority::AuthorityClient(mock.url()), signing_as({"owner"})).value();
  }
};

TEST_F(InboxTest, AProposedSuspensionKeepsItsLength) {
  const UnixMillis drafted = world().now;
  const ProposalResult posted = propose_suspension(signing_as({"maker"})).value();
  EXPECT_FALSE(posted.submitted);
  EXPECT_EQ(posted.needed, "owner or regulator-a or regulator-b");
  EXPECT_EQ(open_proposals(server, world().charter())->size(), 1U);
  EXPECT_EQ(verdict(sign_as("authority")), "usage_wrong") << "it is in no quorum";
  EXPECT_FALSE(sign_as("maker").value().submitted);
  world().now = drafted + hours(20);
  const ProposalResult done = sign_as("regulator-b").value();
  EXPECT_TRUE(done.submitted && done.logged);
  EXPECT_EQ(done.id, posted.id);
  EXPECT_EQ(done.signed_by, (Names{"maker", "regulator-b"}));
  EXPECT_EQ(done.timing.starts, drafted + days(1) + hours(72));
  EXPECT_EQ(done.timing.length, hours(12));
  EXPECT_TRUE(open_proposals(server, world().charter())->empty());
}

TEST_F(InboxTest, AQuorumAtHandSubmitsAtOnceAndIgnoresOldKeys) {
  (void)signing_as({"maker", "owner", "owner"});
  keys.push_back(std::make_unique<crypto::SecretSigner>(World::chip(1).secret));
  const ProposalResult done =
      propose_suspension({world().charter(), keys, world().now, random, approve_any}).value();
  EXPECT_TRUE(done.submitted);
  EXPECT_EQ(done.timing.starts, world().now + hours(72));
}

TEST_F(InboxTest, DeclinesBlockAProposalUntilAPartyChangesItsMind) {
  ASSERT_TRUE(propose_suspension(signing_as({"maker"})));
  EXPECT_EQ(verdict(decline_as("maker")), "usage_wrong") << "it has signed";
  ASSERT_TRUE(decline_as("owner") && decline_as("regulator-a"));
  EXPECT_EQ(item_for("regulator-b").needed, "regulator-b");
  ASSERT_TRUE(decline_as("regulator-b"));
  EXPECT_EQ(item_for("maker").state, InboxState::blocked);
  EXPECT_TRUE(open_proposals(server, world().charter())->empty());
  EXPECT_TRUE(sign_as("owner").value().submitted);
}

TEST_F(InboxTest, AProposalUnderAnEarlierCharterIsOvertaken) {
  OrderRequest request;
  request.kind = order::OrderKind::policy;
  ASSERT_TRUE(draft_and_propose(server, request, signing_as({"owner"})));
  const order::Charter next = world().successor();
  ASSERT_TRUE(sign_and_submit(world().amend(next), {"owner", "regulator-a"}));
  world().now = world().now + hours(73);
  world().set_charter(next);
  EXPECT_EQ(item_for("regulator-a").state, InboxState::overtaken);
  EXPECT_EQ(item_for("regulator-a").former_charter, charter);
  EXPECT_EQ(verdict(sign_as("regulator-a")), "usage_wrong");
}

TEST_F(InboxTest, BelievesNothingThatTheAuthorityCannotProve) {
  order::OrderFile forged = world().policy({});
  world().sign(forged, {"regulator-a"});
  forged.signatures.front().signature.bytes[0] ^= 1U;
  const order::OrderFile honest = world().policy({});
  crypto::SecretSigner owner(world().party("owner").key.sign);
  auto decline = authority::sign_decline(order::parse_order(honest.payload)->hash,
                                         world().charter().fleet, owner)
                     .value();
  decline.back() ^= 1U;
  const authority::ProposalList list{{{order::print_order_file(forged), {}},
                                      {order::print_order_file(World(2).policy({})), {}},
                                      {order::print_order_file(honest), {}},
                                      {order::print_order_file(world().policy({})), "\x1b[2J"}},
                                     {decline},
                                     {}};
  const Inbox inbox = inbox_from_mock(list, order::testing::encoded(world().successor()));
  EXPECT_EQ(inbox.items.at(0).state, InboxState::invalid);
  EXPECT_EQ(verdict(check_signable(inbox.items.at(0), signing_as({"owner"}))), "usage_wrong");
  EXPECT_EQ(inbox.items.at(1).state, InboxState::invalid) << "the charter has another hash";
  EXPECT_EQ(inbox.items.at(2).state, InboxState::open);
  EXPECT_EQ(inbox.items.at(3).problem, "The authority reports: ?[2J");
  const std::string id = to_hex(inbox.items.at(2).id);
  EXPECT_EQ(find_item(inbox, id.substr(0, 8)).value(), &inbox.items.at(2));
  EXPECT_EQ(verdict(find_item(inbox, id.substr(0, 3))), "usage_wrong");
}

TEST_F(InboxTest, AnAdmissionKeepsItsIdWhileThePartiesSignInTurn) {
  governor::testing::Device device(world());
  ASSERT_TRUE(device.client().begin_enrolment());
  const auto answer = device.client().answer_enrolment(world().encoded_charter()).value();
  ASSERT_TRUE(host.post_admission({device.chip.key, "H100", "S1", answer, {}, {}}));
  const InboxItem first = item_for("owner");
  EXPECT_EQ(first.needed, "maker, then owner, then authority");
  EXPECT_EQ(verdict(sign_as("owner")), "usage_wrong");
  keys.front() = std::make_unique<crypto::SecretSigner>(world().party("maker").spare.sign);
  EXPECT_EQ(
      verdict(check_signable(first, {world().charter(), keys, world().now, random, approve_any})),
      "usage_wrong");
  ASSERT_TRUE(decline_as("maker"));
  EXPECT_EQ(item_for("owner").state, InboxState::blocked);
  EXPECT_EQ(sign_as("maker").value().needed, "owner, then authority");
  EXPECT_EQ(sign_as("maker").value().needed, "owner, then authority");
  EXPECT_EQ(sign_as("owner").value().needed, "authority");
  const ProposalResult done = sign_as("authority").value();
  EXPECT_TRUE(done.submitted);
  EXPECT_EQ(done.id, first.id);
  EXPECT_EQ(get_json(*served, "/chips")["items"].size(), 1U);
}

TEST_F(InboxTest, TheLicenceDraftIsReviewedAndSignedWithAKeyAlone) {
  enrol(*served, 1);
  ASSERT_EQ(renew(*served, {1, 1}), 200U);
  for (int look = 0; look < 2; ++look)
    ASSERT_TRUE(served->authority().issue(terms, hours(1)));
  ASSERT_TRUE(decline_as("regulator-a"));
  const InboxItem item = item_for("authority");
  EXPECT_EQ(item.type, InboxType::licence_draft);
  EXPECT_EQ(item.needed, "authority");
  const auto batch = order::parse_order(item.file.value().payload).value();
  const auto review =
      review_batch(keyed(signing_as({"authority"})), world().charter(), batch, Language::english);
  EXPECT_TRUE(review.value().contains("9 x 10^12 operations, clusters up to 1"));
  EXPECT_TRUE(sign_as("authority").value().submitted);
  EXPECT_TRUE(is_answered(*served, {1, 1}));
}

TEST_F(InboxTest, AProposedBatchIsOvertakenByTheNextOneIssued) {
  enrol(*served, 1);
  ASSERT_EQ(renew(*served, {1, 1}), 200U);
  const auto file = order::parse_order_file(server.draft_batch(terms).value().order_file).value();
  ASSERT_TRUE(sign_and_propose(server, file, signing_as({})));
  EXPECT_EQ(item_for("authority").state, InboxState::open);
  license(*served);
  EXPECT_EQ(item_for("authority").state, InboxState::overtaken);
}

TEST_F(InboxTest, AHostsCredentialGivesWayToTheKey) {
  const Signing signing = signing_as({"owner"});
  const auto as_owner = [&](const authority::AuthorityClient& client) {
    return log_in(client, signing.charter, *keys.front(), signing.now).value();
  };
  EXPECT_EQ(verdict(fetch_proposals(host)), "authority_refused");
  EXPECT_EQ(verdict(fetch_proposals(as_owner(host))), "ok");
  EXPECT_EQ(as_owner(server).access().bearer, credential);
}

}  // namespace

}  // namespace daymark::client
