#include "daymark/authority/client/retirement.h"

#include "daymark/authority/client/chip_fleet_testing.h"
#include "daymark/authority/gpus/retirements.h"
#include "daymark/base/errors.h"

namespace daymark::client {

namespace {

using authority::Membership;
using testing::verdict;

class RetirementTest : public testing::ChipFleetTest {
 protected:
  RetirementTest() {
    add(first, 1, "S1", "a/gpu0");
    add(first, 2, "S2", "a/gpu1");
  }

  Signing everybody() { return signing_as({"owner", "maker", "regulator-a", "authority"}); }

  Outcome<RetirementPlan> retire_host() {
    return plan_host_retirement(chips_of_host(server, "a").value());
  }

  bool first_keeps_credential_after(Millis wait) {
    world().now = world().now + wait;
    EXPECT_EQ(verdict(authority::end_retired_credentials(served->authority())), "ok");
    return search_chips(first, "S1").has_value();
  }

  authority::AuthorityClient first = new_host();
};

TEST_F(RetirementTest, ReplacesAChipAndCanBeRepeated) {
  bring(first, 3, "S3", "a/gpu2");
  EXPECT_EQ(verdict(plan_replacement(entry(1), entry(1))), "usage_wrong");
  for (const std::size_t orders : {1U, 0U}) {
    const auto plan = plan_replacement(entry(1), entry(3)).value();
    const RetirementResult result = carry_out(server, plan, everybody()).value();
    EXPECT_EQ(result.releases.size(), orders);
    EXPECT_TRUE(result.admissions.at(0).enrolled);
    EXPECT_TRUE(result.credentials.empty());
  }
  EXPECT_EQ(entry(1).state, Membership::released);
  EXPECT_EQ(entry(2).state, Membership::enrolled);
  EXPECT_EQ(verdict(plan_replacement(entry(2), entry(1))), "usage_wrong");
}

TEST_F(RetirementTest, AnEnrolledChipReplacesAnotherOnlyIfThatWasProposed) {
  const auto replace = [&](std::uint64_t chip, const Signing& signing) {
    return verdict(carry_out(server, plan_replacement(entry(1), entry(chip)).value(), signing));
  };
  bring(first, 3, "S3", "a/gpu2");
  EXPECT_EQ(verdict(plan_replacement(entry(3), entry(1))), "usage_wrong");
  EXPECT_EQ(replace(2, everybody()), "usage_wrong");
  EXPECT_TRUE(open_proposals(server, world().charter()).value().empty());

  EXPECT_EQ(replace(3, signing_as({})), "ok");
  authority::Admission request = server.admissions().value().at(0);
  ASSERT_TRUE(admit_chip(server, request, everybody()).value());
  EXPECT_EQ(replace(2, everybody()), "usage_wrong");
  EXPECT_EQ(entry(1).state, Membership::enrolled);
  EXPECT_EQ(replace(3, everybody()), "ok");
  EXPECT_EQ(entry(1).state, Membership::released);
}

TEST_F(RetirementTest, NothingHappensUnlessThePlanIsConfirmed) {
  const auto cancel = [](const std::string&) -> Outcome<void> {
    return refuse(errc::usage_wrong, {});
  };
  EXPECT_EQ(verdict(carry_out(server, retire_host().value(), everybody(), cancel)), "usage_wrong");
  EXPECT_EQ(entry(1).state, Membership::enrolled);
  EXPECT_TRUE(
      served->authority().records().documents(authority::DocumentKind::retirement, {})->empty());
}

TEST_F(RetirementTest, WithoutKeysItLeavesOneProposalAndTheCredential) {
  const RetirementResult result = carry_out(server, retire_host().value(), signing_as({})).value();
  EXPECT_FALSE(result.releases.at(0).submitted);
  EXPECT_EQ(carry_out(server, retire_host().value(), signing_as({}))->releases.at(0).id,
            result.releases[0].id);
  EXPECT_TRUE(first_keeps_credential_after(days(2)));
  EXPECT_EQ(entry(1).state, Membership::enrolled);

  EXPECT_TRUE(carry_out(server, retire_host().value(), everybody())->releases.at(0).submitted);
  EXPECT_TRUE(first_keeps_credential_after(hours(23))) << "it has not fetched the release";
  EXPECT_FALSE(first_keeps_credential_after(hours(2)));
}

TEST_F(RetirementTest, AHostThatWasSwitchedOffCanOnlyFetchItsRelease) {
  ASSERT_EQ(verdict(carry_out(server, retire_host().value(), everybody())), "ok");
  const auto fetch = [&] { return first.orders_for(id(1), world().charter().hash); };
  EXPECT_FALSE(first_keeps_credential_after(days(60)));
  const auto orders = fetch().value();
  EXPECT_EQ(order::parse_signed_order(orders.back().envelope)->order.kind,
            order::OrderKind::release);
  const order::testing::Chip other = testing::World::chip(3);
  const auto answer = order::make_answer(Digest{1}, world().charter().hash, other.secret);
  EXPECT_EQ(verdict(first.post_admission({other.key, "H100", "S3", answer, {}, {}})),
            "authority_refused");
  EXPECT_FALSE(first_keeps_credential_after(authority::release_fetch_time_max));
  EXPECT_EQ(verdict(fetch()), "authority_refused");
}

TEST_F(RetirementTest, AHostThatWasGivenAnotherChipKeepsItsCredential) {
  ASSERT_EQ(verdict(carry_out(server, retire_host().value(), everybody())), "ok");
  add(first, 3, "S3", "a/gpu2");
  EXPECT_TRUE(first_keeps_credential_after(days(2)));
}

TEST_F(RetirementTest, AHostIsNotReleasedByCopyingAnothersName) {
  add(new_host(), 3, "S3", "a/gpu7");
  EXPECT_EQ(verdict(retire_host()), "usage_wrong");
}

TEST_F(RetirementTest, ReinstallingMatchesSerialNumbersOnThatHost) {
  add(new_host(), 5, "S1", "b/gpu0");
  add(first, 6, "S6", "");
  EXPECT_EQ(verdict(plan_reinstallation(server, "a")), "usage_wrong");
  const auto again = new_host();
  bring(again, 11, "S1", "a/gpu1");
  add(again, 12, "S2", "a/gpu0");
  bring(again, 16, "S6", "a/gpu2");
  bring(again, 17, "new", "a/gpu3");
  const RetirementPlan plan = plan_reinstallation(server, "a").value();
  EXPECT_EQ(plan.untouched.at(0).chip, id(17));
  ASSERT_EQ(verdict(carry_out(server, plan, everybody())), "ok");
  for (const std::uint64_t chip : {1U, 2U, 6U}) {
    EXPECT_EQ(entry(chip).state, Membership::released) << chip;
    EXPECT_EQ(entry(chip + 10).state, Membership::enrolled) << chip;
  }
  EXPECT_EQ(entry(5).state, Membership::enrolled);
  EXPECT_EQ(entry(17).state, Membership::waiting);
  EXPECT_TRUE(plan_reinstallation(server, "a").value().release.empty());
  EXPECT_FALSE(first_keeps_credential_after(days(2)));
  EXPECT_TRUE(search_chips(again, "S1"));
}

TEST_F(RetirementTest, ASuspendedChipDoesNotEscapeUnnoticed) {
  submit_order(order::OrderKind::suspend, 1);
  const authority::Admission request = bring(new_host(), 11, "S1", "a/gpu0");
  EXPECT_TRUE(serial_warnings(server, request).contains("is suspended"));
  EXPECT_TRUE(release_warnings(server, std::vector{id(1)}).contains("is suspended"));
  EXPECT_EQ(release_warnings(server, std::vector{id(2)}), "");
  RetirementPlan plan = plan_reinstallation(server, "a").value();
  EXPECT_EQ(verdict(carry_out(server, plan, everybody())), "usage_wrong");
  EXPECT_EQ(entry(1).state, Membership::enrolled);
  EXPECT_EQ(entry(11).state, Membership::waiting);

  plan.lifts_restrictions = true;
  EXPECT_FALSE(carry_out(server, plan, signing_as({})).value().admissions.at(0).enrolled);
  const order::OrderFile proposed = open_proposals(server, world().charter()).value().at(0);
  EXPECT_TRUE(order::parse_scope(proposed.content)->reason.contains("ends a suspension"));
}

}  // namespace

}  // namespace daymark::client
