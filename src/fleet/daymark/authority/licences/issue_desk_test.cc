#include "daymark/authority/licences/issue_desk.h"

#include <gtest/gtest.h>

#include "daymark/authority/chip_testing.h"
#include "daymark/authority/licences/renewal_testing.h"
#include "daymark/authority/protocol/errors.h"

namespace daymark::authority {
namespace {

using governor::testing::Device;
using testing::verdict;

class IssueDeskTest : public ::testing::Test {
 protected:
  void ask(Device& device) {
    const std::vector<Byte> request = device.client().request_renewal().value();
    ASSERT_EQ(verdict(office().renewals->take_one(request)), "ok");
  }

  /// Whether one of two looks drafts; the second sees that no request arrives any more.
  bool look() {
    const Outcome<bool> first_look = desk.look(terms, hours(1));
    EXPECT_EQ(verdict(first_look), "ok");
    const Outcome<bool> second_look = desk.look(terms, hours(1));
    EXPECT_EQ(verdict(second_look), "ok");
    return first_look.value_or(false) || second_look.value_or(false);
  }

  std::vector<Byte> signed_by(const std::string& party) {
    order::OrderFile file = order::parse_order_file(desk.open().value().order_file).value();
    office().world.sign(file, {party});
    return order::print_order_file(file);
  }

  [[nodiscard]] testing::Office& office() { return fleet.office; }

  testing::Fleet fleet;
  Device& first = fleet.enrol(1);
  std::string terms = R"({"validity_s": 3600, "allowance_teraops": 9})";
  BatchDesk batches{{*fleet.office.records, fleet.office.archive, fleet.office.renewals->chips()},
                    *fleet.office.desk,
                    fleet.office.clock,
                    fleet.office.world.random()};
  IssueDesk desk{batches, *fleet.office.desk, fleet.office.renewals->chips(), fleet.office.clock};
};

TEST_F(IssueDeskTest, DraftsOnceAChipHasAsked) {
  EXPECT_FALSE(look()) << "nobody waits";
  ask(first);
  EXPECT_TRUE(look());
  EXPECT_EQ(desk.open()->content.leaves, 1U);
  EXPECT_FALSE(look()) << "the same request";
}

TEST_F(IssueDeskTest, RequestsThatNeverPauseDelayABatchByFortyFiveLooks) {
  for (std::uint64_t counter = 1; counter <= 46; ++counter) {
    ASSERT_TRUE(office().renewals->take_one(testing::signed_request({1, counter})));
    EXPECT_EQ(desk.look(terms, hours(1)), counter == 46);
  }
}

TEST_F(IssueDeskTest, DraftsNoOftenerThanAsked) {
  ask(first);
  ASSERT_TRUE(look());
  ASSERT_EQ(verdict(desk.add(signed_by("authority"))), "ok");
  fleet.office.world.now = fleet.office.world.now + minutes(59);
  // The counter of a chip rises with each request that answers another nonce.
  Device& second = fleet.enrol(2);
  EXPECT_FALSE(look()) << "the new chip has not asked";
  ask(second);
  EXPECT_TRUE(look()) << "a new chip waits for no schedule";
}

TEST_F(IssueDeskTest, LogsTheBatchWhenItsQuorumHasSigned) {
  ask(first);
  ASSERT_TRUE(look());
  const auto done = desk.add(signed_by("authority"));
  ASSERT_EQ(verdict(done), "ok");
  EXPECT_EQ(done->signatures, 1U);
  ASSERT_TRUE(done->accepted);
  EXPECT_TRUE(done->accepted->publication);
  EXPECT_FALSE(desk.open());
}

TEST_F(IssueDeskTest, KeepsTheSignaturesOfWhoIsNoQuorum) {
  ask(first);
  ASSERT_TRUE(look());
  // Licences are issued by the authority or a regulator: the maker alone is none.
  const auto done = desk.add(signed_by("maker"));
  ASSERT_EQ(verdict(done), "ok");
  EXPECT_FALSE(done->accepted);
  EXPECT_EQ(order::parse_order_file(desk.open()->order_file)->signatures.size(), 1U);
  const auto complete = desk.add(signed_by("authority"));
  ASSERT_EQ(verdict(complete), "ok");
  EXPECT_EQ(complete->signatures, 2U);
  EXPECT_TRUE(complete->accepted);
}

TEST_F(IssueDeskTest, ANewChipGetsTheBatchAfterTheOpenOne) {
  ask(first);
  ASSERT_TRUE(look());
  ask(fleet.enrol(2));
  EXPECT_FALSE(look());
  ASSERT_TRUE(desk.add(signed_by("authority")).value().accepted);
  ASSERT_TRUE(look());
  EXPECT_EQ(desk.open()->content.leaves, 2U);
}

TEST_F(IssueDeskTest, AnEnrolmentThatWasIssuedBeforeTheDraftReplacesIt) {
  const auto enrolment = office().world.enrol(order::testing::World::chip(2), Digest{1});
  office().world.now = office().world.now + seconds(1);
  ask(first);
  ASSERT_TRUE(look());
  ASSERT_TRUE(office().submit(enrolment, {"owner", "authority"}));
  EXPECT_TRUE(look()) << "a monitor would report the chip as left out";
  EXPECT_FALSE(look());
}

TEST_F(IssueDeskTest, LateRequestsSkipTheScheduleOnlyJustAfterAnOutage) {
  std::uint64_t counter = 0;
  const auto is_answered_after = [&](Millis pause) {
    office().world.now = office().world.now + pause;
    EXPECT_TRUE(office().renewals->take_one(testing::signed_request({1, ++counter})));
    return look() && desk.add(signed_by("authority")).value().accepted;
  };
  EXPECT_TRUE(is_answered_after({}));
  EXPECT_TRUE(is_answered_after(hours(1)));
  EXPECT_FALSE(is_answered_after(seconds(20)));
  EXPECT_TRUE(is_answered_after(days(1)));
  EXPECT_TRUE(is_answered_after(seconds(20)));
  EXPECT_FALSE(is_answered_after(minutes(10)));
}

TEST_F(IssueDeskTest, ADraftIsDiscardedIfTheOpenOneIsIssuedMeanwhile) {
  ask(first);
  ASSERT_TRUE(look());
  desk.hurry();
  const auto overtaken = [&] {
    Outcome<BatchDraft> out = batches.draft(terms);
    EXPECT_TRUE(desk.add(signed_by("authority")).value().accepted);
    return out;
  };
  EXPECT_EQ(desk.look_with(overtaken, terms, hours(1)), false);
  EXPECT_FALSE(desk.open());
  EXPECT_TRUE(look());
}

TEST_F(IssueDeskTest, DraftsAnewWhatNobodyFinished) {
  ask(first);
  ASSERT_TRUE(look());
  ASSERT_EQ(verdict(desk.add(signed_by("maker"))), "ok");
  ask(first);
  EXPECT_FALSE(look()) << "signatures are being gathered";
  fleet.office.world.now = fleet.office.world.now + hours(20);
  EXPECT_TRUE(look());
  EXPECT_FALSE(look());
  fleet.office.world.now = fleet.office.world.now + hours(20);
  EXPECT_TRUE(look()) << "nobody signed, and the chips still wait";
}

TEST_F(IssueDeskTest, TakesNoOtherBatch) {
  ask(first);
  ASSERT_TRUE(look());
  const std::vector<Byte> old = signed_by("authority");
  ASSERT_TRUE(batches.draft(terms));
  desk.hurry();
  ASSERT_TRUE(look());
  EXPECT_EQ(verdict(desk.add(old)), "authority_not_found");
  std::vector<Byte> forged = signed_by("authority");
  forged[forged.size() / 2] = static_cast<Byte>(forged[forged.size() / 2] ^ 1U);
  EXPECT_NE(verdict(desk.add(forged)), "ok");
}

TEST_F(IssueDeskTest, ChangedTermsAndHurryReplaceTheOpenDraft) {
  ask(first);
  ASSERT_TRUE(look());
  const UnixMillis since = desk.waiting_since().value();
  office().world.now = since + minutes(5);
  terms = R"({"validity_s": 3600, "allowance_teraops": 8})";
  EXPECT_TRUE(look());
  EXPECT_FALSE(look());
  desk.hurry();
  EXPECT_TRUE(look());
  EXPECT_FALSE(look());
  EXPECT_EQ(desk.waiting_since(), since) << "the GPUs have waited since the first draft";
}

TEST_F(IssueDeskTest, ANewChipThatAsksJustAfterABatchDoesNotWaitForTheSchedule) {
  Device& second = fleet.enrol(2);
  ask(first);
  ASSERT_TRUE(look());
  ASSERT_EQ(verdict(desk.add(signed_by("authority"))), "ok");
  EXPECT_FALSE(look());
  ask(second);
  EXPECT_TRUE(look());
}

TEST_F(IssueDeskTest, KeepsARefusalUntilThePartySignsOrABatchIsIssued) {
  ask(first);
  ASSERT_TRUE(look());
  const Digest root = desk.open()->content.root;
  EXPECT_EQ(verdict(desk.note_refusal(Digest{1}, "maker", "no")), "authority_not_found");
  EXPECT_EQ(verdict(desk.note_refusal(root, "nobody", "no")), "order_signer_unknown");
  ASSERT_TRUE(desk.note_refusal(root, "maker", "no"));
  ASSERT_TRUE(desk.note_refusal(root, "owner", "never"));
  ASSERT_TRUE(desk.add(signed_by("maker")));
  EXPECT_EQ(desk.refusals(), (std::map<std::string, std::string>{{"owner", "never"}}));
  ASSERT_TRUE(desk.add(signed_by("authority")));
  EXPECT_TRUE(desk.refusals().empty());
  EXPECT_FALSE(desk.waiting_since());
}

TEST_F(IssueDeskTest, NamesTermsThatPermitNoWork) {
  terms = R"({"validity_s": 3600, "allowance_teraops": 0})";
  ask(first);
  EXPECT_EQ(verdict(desk.look(terms, hours(1))), "ok");
  EXPECT_EQ(verdict(desk.look(terms, hours(1))), "gov_licence_void");
}

TEST_F(IssueDeskTest, DraftsAgainAfterItsClockWasAheadAndForAChipThatWasOff) {
  ask(first);
  const UnixMillis now = office().world.now;
  office().world.now = now + days(60);
  ASSERT_TRUE(look());
  office().world.now = now;
  ASSERT_TRUE(look());
  ASSERT_TRUE(desk.add(signed_by("authority")).value().accepted);
  EXPECT_FALSE(look());
  office().world.now = now + office().world.charter().bounds.renewal + hours(1);
  EXPECT_TRUE(look()) << "the same request";
}

}  // namespace
}  // namespace daymark::authority
