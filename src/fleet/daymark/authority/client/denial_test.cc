#include "daymark/authority/client/denial.h"

#include "daymark/authority/client/batch_review.h"
#include "daymark/authority/client/charter_proposal.h"
#include "daymark/authority/client/chip_fleet_testing.h"

namespace daymark::client {

namespace {

using authority::CaseState;
using testing::verdict;

class DenialTest : public testing::ChipFleetTest {
 protected:
  DenialTest() {
    for (const std::uint64_t chip : {1U, 2U}) {
      add(host, chip, "S" + std::to_string(chip), "a/gpu" + std::to_string(chip));
      EXPECT_EQ(renew(*served, {chip, 1}), 200U);
    }
    opening.chip = id(1);
    opening.review = [](const CaseView& /*open*/, const order::FindingFile& /*file*/) {
      return Outcome<void>();
    };
    opening.code = "fee.unpaid";
    opening.rule = "The fee is unpaid.";
    opening.evidence = {{order::EvidenceKind::other, Digest{7}}};
  }

  CaseView open_case() { return advance_case(server, opening, signing_as({})).value(); }

  CaseView deny_at_once() {
    DenialRequest request = opening;
    request.answer = "Agreed.";
    return advance_case(server, request, signing_as({"owner", "maker", "regulator-a"})).value();
  }

  Outcome<CaseView> act(const CaseView& open, const std::string& party, std::string answer = {}) {
    DenialRequest request;
    request.chip = id(1);
    request.id = open.id;
    request.review = opening.review;
    request.answer = std::move(answer);
    return advance_case(server, request, signing_as({party}));
  }

  /// A letter for each leaf of a new draft, which a signer's review must accept.
  std::string drafted() {
    const std::vector<Byte> encoded = server.charter().value();
    const order::Charter in_force = order::parse_charter(encoded).value();
    DenialCheck denials(server, in_force);
    std::string out;
    const VisitLeaf note = [&](const order::Leaf& leaf) {
      out += leaf.kind == order::LeafKind::denial ? 'D' : 'L';
      return denials.check(leaf);
    };
    const auto draft = order::parse_order_file(server.draft_batch(terms)->order_file).value();
    EXPECT_EQ(verdict(check_leaves(server, order::parse_order(draft.payload).value(), note)), "ok");
    return out;
  }

  std::string_view post_file(const std::vector<Byte>& file) {
    return verdict(server.post("/denials", file, "application/cbor"));
  }

  DenialRequest opening;
};

TEST_F(DenialTest, EachPartyActsWithItsOwnKey) {
  const CaseView open = open_case();
  EXPECT_EQ(open_case().id, open.id);
  EXPECT_TRUE(open_case_lines(server).contains("a/gpu1"));
  EXPECT_EQ(verdict(act(open, "maker")), "usage_wrong") << "the owner may still answer";
  EXPECT_EQ(verdict(act(open, "maker", "Agreed.")), "usage_wrong");
  EXPECT_EQ(act(open, "owner", "We dispute it.").value().stored.state, CaseState::notice);
  EXPECT_EQ(verdict(act(open, "authority")), "usage_wrong") << "it is not in the quorum";
  EXPECT_EQ(verdict(act(CaseView{}, "maker")), "usage_wrong") << "it names another case";
  for (int repeat = 0; repeat < 2; ++repeat)
    EXPECT_EQ(act(open, "maker").value().needed, "owner; or regulator-a; or regulator-b");
  EXPECT_EQ(drafted(), "LL");
  const CaseView denied = act(open, "regulator-b").value();
  EXPECT_EQ(denied.stored.state, CaseState::denied);
  EXPECT_EQ(denied.finding.value().answer, "We dispute it.");
  EXPECT_EQ(drafted(), "DL");
  EXPECT_EQ(get_json(*served, "/chips/" + hex(1))["denial_terms"]["reason"], opening.rule);
  EXPECT_EQ(restrictions_of(server, entry(1)).value(), "is denied its licence");
  EXPECT_TRUE(restore_licence(server, id(1)).value());
  EXPECT_FALSE(restore_licence(server, id(1)).value());
  EXPECT_EQ(drafted(), "LL");
}

TEST_F(DenialTest, ASilentOwnerDelaysItOnlyUntilTheDeadline) {
  const CaseView open = open_case();
  const order::Decision early{world().now, true, "No.", world().now + days(7)};
  auto file = order::decide(open.stored.notice, early, world().charter(), random).value();
  ASSERT_TRUE(order::sign_finding(file, world().charter(), *signing_as({"maker"}).keys[0]));
  EXPECT_EQ(post_file(order::print_finding_file(file)), "authority_refused");
  world().now = open.notice.answer_until;
  ASSERT_EQ(verdict(act(open, "maker")), "ok");
  EXPECT_EQ(act(open, "regulator-a").value().stored.state, CaseState::denied);
}

TEST_F(DenialTest, RefusesAnUnfairNotice) {
  DenialRequest request = opening;
  request.evidence.clear();
  EXPECT_EQ(advance_case(server, request, signing_as({})).error().subject, "--evidence");
  request = opening;
  request.answer_within = hours(1);
  EXPECT_EQ(advance_case(server, request, signing_as({})).error().subject, "--answer-within");
  const UnixMillis now = world().now;
  order::FindingNotice notice{world().charter().fleet, id(1),          opening.code, opening.rule,
                              opening.evidence,        now + -days(7), now};
  EXPECT_EQ(post_file(order::print_notice_file({order::write_notice(notice), {}})),
            "authority_refused")
      << "it is backdated";
  notice.answer_until = now + days(7);
  const std::vector<Byte> fair = order::write_notice(notice);
  const auto forged = order::make_finding_answer(fair, now, "Yes.", *signing_as({"maker"}).keys[0]);
  EXPECT_EQ(post_file(order::print_notice_file({fair, forged.value()})), "authority_refused");
  EXPECT_TRUE(list_cases(server).value().empty());
}

TEST_F(DenialTest, AnOldFindingDoesNotUndoARestoration) {
  const CaseView denied = deny_at_once();
  EXPECT_EQ(denied.signed_by, "maker + regulator-a");
  ASSERT_TRUE(restore_licence(server, id(1)).value());
  EXPECT_EQ(post_file(order::print_notice_file(denied.stored.notice)), "ok");
  EXPECT_EQ(post_file(order::print_finding_file(denied.stored.finding.value())),
            "authority_refused");
  EXPECT_EQ(drafted(), "LL");
}

TEST_F(DenialTest, ADenialThatSignersRefuseDoesNotStopOtherLicences) {
  deny_at_once();
  EXPECT_EQ(drafted(), "DL");
  world().now = world().now + hours(20);
  EXPECT_EQ(drafted(), "LL");
  license(*served);
  EXPECT_EQ(drafted(), "DL") << "it is offered again";
  license(*served);
  EXPECT_EQ(drafted(), "DL");
  world().now = world().now + days(3);
  EXPECT_EQ(drafted(), "DL") << "an outage does not lift a denial that was signed";
}

TEST_F(DenialTest, NorDoesOneWhoseSignerHasLeftTheCharter) {
  deny_at_once();
  const auto key = crypto::public_keys(crypto::generate_keys("new", random));
  const auto next = charter_with_party_keys(world().charter(), {"maker", key, {}, true}, random);
  ASSERT_TRUE(
      propose_charter(server, next.value(), signing_as({"owner", "regulator-a"}))->submitted);
  world().now = world().now + days(4);
  EXPECT_EQ(drafted(), "LL");
  EXPECT_EQ(list_cases(server).value().at(0).state, CaseState::superseded);
}

TEST_F(DenialTest, ADamagedCaseIsRefusedOrPrintsBackTheSame) {
  const std::vector<Byte> valid = authority::print_case(deny_at_once().stored);
  const auto read = [](const std::string& text) {
    const auto parsed = authority::parse_case(bytes_of(text));
    EXPECT_TRUE(!parsed || equal(authority::print_case(*parsed), bytes_of(text)));
    return parsed.has_value();
  };
  ASSERT_TRUE(read(std::string(text_of(valid))));
  EXPECT_GT(testing::refused_mutations(std::string(text_of(valid)), read), 100);
}

}  // namespace

}  // namespace daymark::client
