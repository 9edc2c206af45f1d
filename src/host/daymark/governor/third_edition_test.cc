// What chips do under a charter of the third edition (PROTOCOL §14.1 to §14.5).
#include <utility>

#include <gtest/gtest.h>

#include "daymark/cbor/encode.h"
#include "daymark/governor/errors.h"
#include "daymark/governor/governor_testing.h"
#include "daymark/order/carried.h"
#include "daymark/order/finding_testing.h"

namespace daymark::governor {
namespace {

using order::Edition;
using order::OrderKind;
using order::RestrictionKind;
using testing::Device;
using testing::Logged;
using testing::verdict;
using testing::World;

class GovernorThirdEditionTest : public ::testing::Test {
 protected:
  explicit GovernorThirdEditionTest(Edition edition = Edition::third) : world(1, edition) {}

  void start() {
    device.enrol();
    device.range();
  }

  void observe_on_silence() {
    order::Charter source = world.source();
    source.silence.action = order::OnSilence::observe;
    world.set_charter(source);
  }

  /// Lives for so many days, takes a licence on each, and restarts to show that nothing is lost.
  void renew_for(int count, const testing::Terms& terms) {
    for (int day = 0; day < count; ++day) {
      ASSERT_EQ(verdict(device.try_license(terms)), "ok");
      ASSERT_TRUE(device.reboot());
      device.range();
      device.live(days(1) + minutes(1));
    }
  }

  Status status() { return device.client().status().value().status; }

  std::uint64_t left() { return status().current.allowance.value - status().current.used.value; }

  OrderParts logged(const order::FindingFile& file) {
    std::vector<Byte> envelope = order::finding_envelope(file).value();
    std::string proof = world.log_and_prove(envelope, world.now);
    return {std::move(envelope), std::move(proof), file.salt, file.content};
  }

  OrderParts denial() { return logged(order::testing::answered_finding(world, device.chip.id)); }

  std::string_view take(const OrderParts& finding) {
    return verdict(device.client().take_finding(finding));
  }

  Logged restoration() {
    order::ScopeContent scope{.target_count = 1, .reason = "Paid.", .finding = {}, .appeal = {}};
    scope.targets[0] = device.target();
    return world.prove(
        world.draft(OrderKind::resume, order::write_scope(scope), world.charter().silence.sunset),
        {"owner"});
  }

  Logged suspension(Millis length) {
    return world.prove(world.suspend_fleet(length), {"maker", "regulator-a"});
  }

  order::Charter announce_amendment(ByteView ends = {}) {
    order::Charter next = world.successor();
    next.edition = Edition::third;
    next.ends = ends;
    EXPECT_EQ(verdict(device.apply(world.prove(world.amend(next), {"owner", "regulator-a"}))),
              "ok");
    return next;
  }

  void bind(const order::Charter& next) {
    device.live(days(3) + hours(1));
    world.set_charter(next);
    device.range();
    ASSERT_EQ(status().charter, world.charter().hash);
  }

  std::string_view enrol_carrying(const order::Restriction& one,
                                  std::initializer_list<std::string> signers) {
    const order::OrderFile plain =
        world.enrol(device.chip, device.client().begin_enrolment().value());
    order::EnrolContent content = order::parse_enrol(plain.content).value();
    const auto carried =
        cbor::encode([&](cbor::Writer& out) { order::put_carried({&one, 1}, out); });
    content.carried = carried;
    const Logged order = world.prove(world.draft(OrderKind::enrol, write_enrol(content)), signers);
    return verdict(device.client().enrol(parts_of(order), world.encoded_charter()));
  }

  World world;
  Device device{world};
};

TEST_F(GovernorThirdEditionTest, AnAllowanceIsNotSavedUpAndFallsWhenItsLicenceHasEnded) {
  start();
  renew_for(20, {.allowance = {7000}});
  EXPECT_EQ(left(), 7000U);
  renew_for(5, {.allowance = {7}});
  EXPECT_EQ(left(), 7000U) << "the last generous licence has a day left";
  renew_for(1, {.allowance = {7}});
  EXPECT_EQ(left(), 7U);
}

TEST_F(GovernorThirdEditionTest, AWithdrawnLimitNeverApplies) {
  start();
  renew_for(4, {.cluster_max = 8, .job_classes = 0});
  renew_for(1, {.cluster_max = 1, .job_classes = 0});
  renew_for(2, {.cluster_max = 8, .job_classes = 2});
  EXPECT_EQ(verdict(device.ask(8)), "ok");
  renew_for(1, {.cluster_max = 8, .job_classes = 2});
  EXPECT_EQ(verdict(device.ask(8)), "gov_job_class");
}

TEST_F(GovernorThirdEditionTest, RepeatedTighteningPostponesNothing) {
  start();
  renew_for(4, {.cluster_max = 8});
  renew_for(1, {.cluster_max = 4});
  renew_for(1, {.cluster_max = 2});
  EXPECT_EQ(status().current.cluster_max, 8U);
  renew_for(1, {.cluster_max = 2});
  EXPECT_EQ(status().current.cluster_max, 4U);
  renew_for(1, {.cluster_max = 2});
  EXPECT_EQ(status().current.cluster_max, 2U);
  EXPECT_EQ(status().queued.id, 0U);
}

TEST_F(GovernorThirdEditionTest, TheTermsOutliveAWaivedStopUntilSilenceHasLastedLong) {
  observe_on_silence();
  start();
  renew_for(4, {.cluster_max = 2});
  device.live(days(25));
  EXPECT_EQ(device.standing(), Standing::grace);
  EXPECT_EQ(verdict(device.ask(3)), "gov_cluster");
  EXPECT_EQ(verdict(device.ask(2)), "ok");
  device.live(days(4) + hours(1));
  EXPECT_EQ(device.standing(), Standing::observing);
}

TEST_F(GovernorThirdEditionTest, ADenialLeafAloneStopsNothingThatSilenceWouldNot) {
  observe_on_silence();
  start();
  renew_for(4, {});
  renew_for(35, {.denial = "No finding was shown."});
  EXPECT_EQ(device.standing(), Standing::grace);
  EXPECT_EQ(status().denied, 0U);
}

TEST_F(GovernorThirdEditionTest, AFindingStopsAChipThatNeverHadALicenceAndEndsByItself) {
  start();
  const OrderParts finding = denial();
  ASSERT_EQ(take(finding), "ok");
  EXPECT_EQ(status().pending_count, 1U);
  device.live(days(3) - minutes(1));
  EXPECT_EQ(device.standing(), Standing::observing);
  device.live(minutes(2));
  ASSERT_TRUE(device.reboot());
  EXPECT_EQ(verdict(device.ask()), "gov_denied");
  device.wait(days(30));
  EXPECT_EQ(device.standing(), Standing::observing) << "also without signed time";
  EXPECT_EQ(take(finding), "ok");
  EXPECT_EQ(status().denied, 0U) << "each finding counts once";
}

TEST_F(GovernorThirdEditionTest, OnlyARestorationEndsADenialAndItLiftsNoSuspension) {
  start();
  ASSERT_EQ(take(denial()), "ok");
  renew_for(4, {});
  ASSERT_EQ(verdict(device.apply(
                world.prove(world.scope_order(OrderKind::resume, {device.target()}), {"owner"}))),
            "ok");
  EXPECT_EQ(device.reason(), errc::gov_denied);
  device.live(minutes(1));
  ASSERT_EQ(verdict(device.apply(suspension(days(2)))), "ok");
  ASSERT_EQ(verdict(device.apply(restoration())), "ok");
  EXPECT_EQ(device.standing(), Standing::licensed);
  EXPECT_EQ(status().denied, 0U);
  renew_for(3, {});
  EXPECT_EQ(device.standing(), Standing::suspended);
}

TEST_F(GovernorThirdEditionTest, ARenewedDenialDoesNotShortenTheRunningOne) {
  start();
  ASSERT_EQ(take(denial()), "ok");
  device.live(days(31));
  ASSERT_EQ(take(denial()), "ok");
  device.live(days(1));
  EXPECT_EQ(device.standing(), Standing::lapsed);
  device.live(days(1) + hours(1));
  EXPECT_EQ(device.standing(), Standing::observing) << "the new finding has its own notice";
  device.live(days(1));
  EXPECT_EQ(device.standing(), Standing::lapsed);
}

TEST_F(GovernorThirdEditionTest, APostdatedRestorationWithoutAProofEndsNoDenial) {
  start();
  const UnixMillis today = std::exchange(world.now, world.now + days(100));
  Logged postdated = restoration();
  postdated.proof.clear();
  world.now = today;
  ASSERT_EQ(take(denial()), "ok");
  device.live(days(4));
  ASSERT_TRUE(device.reboot());
  ASSERT_EQ(verdict(device.apply(postdated)), "ok");
  EXPECT_EQ(device.reason(), errc::gov_denied);
  Logged timely = restoration();
  timely.proof.clear();
  ASSERT_EQ(verdict(device.apply(timely)), "ok");
  EXPECT_EQ(device.standing(), Standing::observing);
}

TEST_F(GovernorThirdEditionTest, AFindingBeyondTheChipsCapacityDeniesForItsWholeTime) {
  start();
  for (std::size_t i = 0; i <= denials_max; ++i) {
    device.live(days(2));
    ASSERT_EQ(take(denial()), "ok");
  }
  for (int day = 0; day < 32; ++day) {
    device.live(days(1));
    ASSERT_EQ(device.reason(), errc::gov_denied) << day;
  }
  device.live(days(1) - minutes(1));
  EXPECT_EQ(device.reason(), errc::gov_denied);
  device.live(minutes(2));
  EXPECT_EQ(device.standing(), Standing::observing);
}

TEST_F(GovernorThirdEditionTest, AFindingNeedsItsQuorumItsChipAndATimelyProof) {
  start();
  const order::FindingFile file = order::testing::answered_finding(world, device.chip.id);
  order::FindingFile alone = file;
  alone.signatures.pop_back();
  EXPECT_EQ(take(logged(alone)), "order_quorum");
  EXPECT_EQ(take(logged(order::testing::answered_finding(world, World::chip(2).id))),
            "gov_not_addressed");
  OrderParts other_content = logged(file);
  other_content.content = order::testing::answered_finding(world, std::nullopt).content;
  EXPECT_EQ(take(other_content), "order_commitment");
  OrderParts unlogged = logged(file);
  unlogged.proof = logged(alone).proof;
  EXPECT_NE(take(unlogged), "ok");
  device.live(days(15));
  EXPECT_EQ(take(logged(file)), "order_expired");
  EXPECT_EQ(status().denied, 0U);
}

TEST_F(GovernorThirdEditionTest, AnAmendmentEndsOnlyTheRestrictionsThatItNames) {
  start();
  const Logged stop = suspension(days(10));
  ASSERT_EQ(verdict(device.apply(stop)), "ok");
  ASSERT_EQ(take(denial()), "ok");
  bind(announce_amendment());
  EXPECT_EQ(device.standing(), Standing::suspended);
  const Digest named = status().suspending;
  bind(announce_amendment(named));
  EXPECT_EQ(device.reason(), errc::gov_denied);
}

TEST_F(GovernorThirdEditionTest, AnOrderOfTheFormerCharterCountsOnlyIfItWasLoggedUnderIt) {
  start();
  const order::Charter next = announce_amendment();
  device.live(hours(1));
  const Logged stop = suspension(days(10));
  Logged resume = world.prove(world.scope_order(OrderKind::resume, {}), {"owner"});
  resume.proof.clear();
  const OrderParts finding = denial();
  bind(next);
  ASSERT_EQ(verdict(device.apply(stop)), "ok");
  EXPECT_EQ(take(finding), "ok");
  device.live(hours(1));
  ASSERT_EQ(verdict(device.apply(resume)), "ok");
  EXPECT_EQ(device.standing(), Standing::suspended);
  EXPECT_NE(status().denied, 0U);
}

TEST_F(GovernorThirdEditionTest, SteppingBackEndsOnlyWhatWasOrderedUnderTheAmendmentThatLost) {
  start();
  ASSERT_EQ(take(denial()), "ok");
  order::Charter first = world.successor();
  first.name = "Logged first";
  const Logged withheld = world.prove(world.amend(first), {"owner", "regulator-a"});
  device.live(hours(1));
  bind(announce_amendment());
  ASSERT_EQ(verdict(device.apply(suspension(days(10)))), "ok");
  device.live(days(4));
  ASSERT_EQ(device.standing(), Standing::suspended);
  ASSERT_EQ(verdict(device.apply(withheld)), "ok");
  world.set_charter(first);
  ASSERT_EQ(status().charter, world.charter().hash);
  EXPECT_EQ(device.reason(), errc::gov_denied);
}

TEST_F(GovernorThirdEditionTest, AnEnrolmentCarriesARestrictionWithinTheBounds) {
  order::Restriction one{RestrictionKind::chip_suspension,
                         Digest{5},
                         world.now - days(4),
                         world.now - days(1),
                         world.now + days(300),
                         {},
                         {}};
  EXPECT_EQ(enrol_carrying(one, {"owner", "authority"}), "order_bounds");
  one.until = world.now + days(2);
  ASSERT_EQ(enrol_carrying(one, {"owner", "authority"}), "ok");
  EXPECT_EQ(device.standing(), Standing::suspended);
  device.live(days(2) + minutes(1));
  EXPECT_EQ(device.standing(), Standing::observing);
}

class GovernorUpgradeTest : public GovernorThirdEditionTest {
 protected:
  GovernorUpgradeTest() : GovernorThirdEditionTest(Edition::second) {}
};

TEST_F(GovernorUpgradeTest, TheSecondEditionKnowsNoFindingAndCarriesNothing) {
  const order::Restriction one{RestrictionKind::chip_denial, {}, world.now, world.now,
                               world.now + days(1),          {}, {}};
  EXPECT_EQ(enrol_carrying(one, {"owner", "authority"}), "order_content");
  start();
  EXPECT_EQ(take(denial()), "order_kind_forbidden");
  EXPECT_EQ(verdict(device.apply(restoration())), "order_bounds");
  EXPECT_EQ(device.client().newest_edition().value(), Edition::third);
}

TEST_F(GovernorUpgradeTest, KeepsSuspensionsAnnouncedTermsAndForOneLicenceTheSavedAllowance) {
  start();
  renew_for(14, {.allowance = {7000}, .cluster_max = 8});
  ASSERT_EQ(verdict(device.apply(suspension(days(5)))), "ok");
  const order::Charter next = announce_amendment();
  device.live(days(1));
  ASSERT_EQ(verdict(device.try_license({.allowance = {7000}, .cluster_max = 2})), "ok");
  device.live(days(2) + hours(1));
  world.set_charter(next);
  device.range();
  EXPECT_EQ(device.standing(), Standing::suspended);
  EXPECT_EQ(status().current.cluster_max, 8U);
  renew_for(1, {.allowance = {7000}, .cluster_max = 2});
  EXPECT_EQ(status().current.cluster_max, 2U);
  EXPECT_GT(left(), 20'000U);
  renew_for(5, {.allowance = {7000}, .cluster_max = 2});
  EXPECT_EQ(left(), 7000U);
}

TEST_F(GovernorUpgradeTest, ATermThatWaitsDuringTheUpgradePostponesNoOtherTerm) {
  start();
  renew_for(4, {.cluster_max = 8, .job_classes = 0});
  const order::Charter next = announce_amendment();
  device.live(days(3) - hours(1));
  ASSERT_EQ(verdict(device.try_license({.cluster_max = 8, .job_classes = 1})), "ok");
  device.live(hours(2));
  world.set_charter(next);
  device.range();
  renew_for(1, {.cluster_max = 4, .job_classes = 1});
  renew_for(2, {.cluster_max = 2, .job_classes = 1});
  EXPECT_EQ(status().current.cluster_max, 4U);
}

}  // namespace
}  // namespace daymark::governor
