#include "daymark/authority/client/batch_review.h"

#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "daymark/authority/client/automatic_signer.h"
#include "daymark/authority/client/client_testing.h"
#include "daymark/order/finding_testing.h"

namespace daymark::client {

namespace {

using testing::verdict;
using testing::World;

class BatchReviewTest : public testing::ClientTest {
 protected:
  BatchReviewTest() {
    enrol(*served, 1);
    EXPECT_EQ(renew(*served, {1, 1}), 200U);
  }

  /// The authority drafts a batch only after a second look shows that requests have paused.
  void open_draft() {
    for (int look = 0; look < 2; ++look)
      ASSERT_EQ(verdict(served->authority().issue(terms, hours(1))), "ok");
  }

  AutomaticSigner signer_with(const std::string& more_rules, Millis longest) {
    order::SigningRules rules =
        order::parse_signing_rules(
            R"({"validity": {"least": "1s", "most": "1d"}, "cluster": {"least": 1, "most": 64},
            "allowance_teraops": {"least": 1, "most": 100})" +
            more_rules + "}")
            .value();
    rules.validity.most = longest;
    return {server, key, rules, office.clock};
  }

  crypto::SecretSigner key{world().party("authority").key.sign};
};

TEST_F(BatchReviewTest, ABatchMustCoverEveryEnrolledChip) {
  const order::OrderFile earlier = world().enrol(World::chip(3), Digest{1});
  world().now = world().now + seconds(1);
  auto [bytes, batch] = server.draft_batch(terms).value();
  const order::OrderFile file = order::parse_order_file(bytes).value();
  const order::Order draft = order::parse_order(file.payload).value();
  std::vector<ChipId> seen;
  const VisitLeaf note = [&](const order::Leaf& leaf) -> Outcome<void> {
    seen.push_back(leaf.chip);
    return {};
  };
  EXPECT_EQ(verdict(check_leaves(server, draft, note)), "ok");
  EXPECT_EQ(seen, std::vector{World::chip(1).id});
  enrol(*served, 2);
  EXPECT_EQ(verdict(check_leaves(server, draft, note)), "ok") << "enrolled after the draft";
  ASSERT_EQ(submit(*served, earlier, {"owner", "authority"}).status, 200U);
  EXPECT_EQ(verdict(check_leaves(server, draft, note)), "batch_omits");
  EXPECT_EQ(verdict(visit_leaves(server, batch, note)), "ok");
  ++batch.leaves;
  EXPECT_EQ(verdict(visit_leaves(server, batch, note)), "tlog_root");
}

TEST_F(BatchReviewTest, ADenialMustCiteALoggedFindingAgainstItsChip) {
  const order::FindingFile finding = order::testing::answered_finding(world(), World::chip(1).id);
  order::Leaf leaf;
  leaf.kind = order::LeafKind::denial;
  leaf.chip = World::chip(1).id;
  leaf.denial_reason = "abroad";
  DenialCheck denials(server, world().charter());
  EXPECT_EQ(verdict(denials.check(leaf)), "authority_finding_unknown");
  leaf.finding = order::read_finding(finding)->hash;
  EXPECT_EQ(verdict(denials.check(leaf)), "authority_finding_unknown");
  ASSERT_EQ(verdict(server.submit_finding(order::print_finding_file(finding))), "ok");
  EXPECT_EQ(verdict(denials.check(leaf)), "ok");
  EXPECT_TRUE(denials.summary().contains("denied: abroad; finding " + to_hex(leaf.finding)));
  leaf.chip = World::chip(2).id;
  EXPECT_EQ(verdict(denials.check(leaf)), "finding_chip");
}

TEST_F(BatchReviewTest, TheSignerRefusesOnceWhatBreaksItsRulesAndSignsTheRest) {
  AutomaticSigner strict = signer_with(R"(, "job_classes": "any")", minutes(1));
  EXPECT_FALSE(strict.poll().value()) << "there is no draft yet";
  open_draft();
  EXPECT_EQ(verdict(strict.poll()), "signing_rule");
  EXPECT_FALSE(strict.poll().value());
  EXPECT_TRUE(served->authority().issues().refusals().at("authority").contains("validity"));

  const auto batch = signer_with(R"(, "job_classes": "any")", days(30)).poll();
  ASSERT_EQ(verdict(batch), "ok");
  EXPECT_EQ(batch->value().leaves, 1U);
  EXPECT_TRUE(batch->value().issued);
}

TEST_F(BatchReviewTest, ASignerWithoutACredentialKeepsLoggingInWithItsKey) {
  server = authority::AuthorityClient(server.url());
  AutomaticSigner signer = signer_with(R"(, "job_classes": "any")", days(30));
  EXPECT_EQ(verdict(signer.poll()), "ok");
  world().now = world().now + hours(1);
  open_draft();
  EXPECT_TRUE(signer.poll().value().value().issued);
}

TEST_F(BatchReviewTest, TheSignerRefusesARestrictionThatItsRulesDoNotMention) {
  terms = R"({"validity_s": 3600, "allowance_teraops": 9, "level_least": 2})";
  open_draft();
  const auto batch = signer_with(R"(, "job_classes": "any")", days(30)).poll();
  ASSERT_EQ(verdict(batch), "signing_rule");
  EXPECT_EQ(batch.error().detail, "level_least, which the rules do not mention");
}

}  // namespace

}  // namespace daymark::client
