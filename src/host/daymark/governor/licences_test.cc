// Leaves: which ones a chip accepts, and that no grant takes anything away.
#include <gtest/gtest.h>

#include "daymark/base/error_table.h"
#include "daymark/cbor/encode.h"
#include "daymark/governor/editions_testing.h"
#include "daymark/governor/errors.h"

namespace daymark::governor {
namespace {

using namespace daymark::governor::testing;

class LicencesTest : public EditionsTest {
 protected:
  void SetUp() override {
    device.enrol();
    device.range();
  }

  [[nodiscard]] std::vector<Byte> request() {
    auto request = device.client().request_renewal();
    EXPECT_EQ(verdict(request), "ok");
    return request ? *request : std::vector<Byte>{};
  }
};

TEST_P(LicencesTest, ARequestIsSignedAndNamesThePositions) {
  const std::vector<Byte> bytes = request();
  const auto payload = cbor::open_sign1(bytes, order::renewal_purpose, device.chip.key);
  ASSERT_TRUE(payload);
  const auto parsed = order::parse_request(*payload);
  ASSERT_TRUE(parsed);
  EXPECT_EQ(parsed->own, state().own);
  EXPECT_EQ(parsed->fleet, state().fleet);
  EXPECT_EQ(parsed->counter, state().counter);
  EXPECT_EQ(state().request, order::request_hash(bytes));
}

TEST_P(LicencesTest, ALeafAnswersOneRequestOnce) {
  const LeafParts leaf = device.make_leaf(request(), {});
  ASSERT_EQ(verdict(device.client().accept_leaf(leaf)), "ok");
  EXPECT_EQ(verdict(device.client().accept_leaf(leaf)), "gov_no_request");
  static_cast<void>(request());
  EXPECT_EQ(verdict(device.client().accept_leaf(leaf)), "gov_leaf_request");
}

/// A second agent, a restart or a batch that was missed costs no licence.
TEST_P(LicencesTest, WhoeverAsksGetsTheSameRequestUntilItIsAnswered) {
  const std::vector<Byte> first = request();
  const LeafParts leaf = device.make_leaf(first, {});
  EXPECT_EQ(request(), first);
  ASSERT_EQ(verdict(device.apply(world.prove(world.policy({}), {"owner", "regulator-a"}))), "ok");
  ASSERT_TRUE(device.reboot());
  EXPECT_EQ(request(), first);
  ASSERT_EQ(verdict(device.client().accept_leaf(leaf)), "ok");
  EXPECT_NE(request(), first);
}

TEST_P(LicencesTest, ACloneCannotUseItsTwinsLeaf) {
  Device clone(world, 1);
  clone.storage = device.storage;
  ASSERT_TRUE(clone.reboot());
  ASSERT_EQ(clone.governor().chip_key(), device.governor().chip_key());
  const LeafParts leaf = device.make_leaf(request(), {});
  static_cast<void>(clone.client().request_renewal());
  EXPECT_EQ(verdict(clone.client().accept_leaf(leaf)), "gov_leaf_request");
  EXPECT_EQ(verdict(device.client().accept_leaf(leaf)), "ok");
}

TEST_P(LicencesTest, AnotherChipsLeafIsRefused) {
  Device other(world, 2);
  other.enrol();
  const auto theirs = other.client().request_renewal();
  ASSERT_EQ(verdict(theirs), "ok");
  static_cast<void>(request());
  EXPECT_EQ(verdict(device.client().accept_leaf(other.make_leaf(*theirs, {}))), "gov_leaf_chip");
}

TEST_P(LicencesTest, TheRequestSurvivesAReset) {
  const LeafParts leaf = device.make_leaf(request(), {});
  ASSERT_TRUE(device.reboot());
  EXPECT_EQ(verdict(device.client().accept_leaf(leaf)), "ok");
}

TEST_P(LicencesTest, AForgedPathOrLeafIsRefused) {
  const LeafParts good = device.make_leaf(request(), {});
  LeafParts bad = good;
  bad.leaf.back() ^= 1;
  EXPECT_NE(verdict(device.client().accept_leaf(bad)), "ok");
  bad = good;
  bad.path.at(0).front() ^= 1;
  EXPECT_EQ(verdict(device.client().accept_leaf(bad)), "tlog_root");
  bad = good;
  bad.index.value = 1;
  EXPECT_EQ(verdict(device.client().accept_leaf(bad)), "tlog_root");
  bad = good;
  bad.batch.proof.clear();
  EXPECT_EQ(verdict(device.client().accept_leaf(bad)), "order_unlogged");
  EXPECT_FALSE(state().current.held);
  EXPECT_EQ(verdict(device.client().accept_leaf(good)), "ok");
}

/// In the first edition a leaf states positions alone, and they gate nothing: a fleet whose stream
/// holds an order that chips refuse goes on.
TEST_P(LicencesTest, PositionsAreARecord) {
  const std::vector<Byte> asked = request();
  LeafParts leaf = device.make_leaf(asked, {});
  ASSERT_EQ(verdict(device.apply(world.prove(world.policy({}), {"owner", "regulator-a"}))), "ok");
  EXPECT_EQ(verdict(device.client().accept_leaf(leaf)), "ok");
}

TEST_P(LicencesTest, ValidityIsBoundedByTheCharter) {
  EXPECT_EQ(verdict(device.try_license({.length = days(7) + seconds(1)})), "gov_leaf_validity");
  EXPECT_EQ(verdict(device.try_license({.length = days(7)})), "ok");
}

/// One careless date must neither end what runs nor keep later licences off.
TEST_P(LicencesTest, ALicenceThatBeginsLaterTakesNothing) {
  device.license({.length = days(2)});
  const UnixMillis now = world.now;
  ASSERT_EQ(verdict(device.try_license({.length = days(7), .starts_in = days(7)})), "ok");
  EXPECT_EQ(device.standing(), Standing::licensed);
  EXPECT_EQ(state().lease.not_after, now + days(14));
  device.live(days(3));
  EXPECT_EQ(device.standing(), Standing::licensed) << "a gap before it counts as covered";
  EXPECT_EQ(verdict(device.try_license({.starts_in = days(8)})), "gov_leaf_ahead");
  EXPECT_EQ(verdict(device.try_license()), "ok") << "the request is still open";
}

TEST_P(LicencesTest, AFirstLicenceThatBeginsLaterStopsNobodyBefore) {
  ASSERT_EQ(verdict(device.try_license({.length = days(2), .starts_in = days(6)})), "ok");
  device.live(days(6) - minutes(1));
  EXPECT_EQ(device.standing(), Standing::observing);
  device.live(minutes(2));
  EXPECT_EQ(device.standing(), Standing::licensed);
}

TEST_P(LicencesTest, ALaterDateKeepsNoEarlierLicenceOff) {
  device.license({.length = days(1)});
  device.live(days(2) + minutes(5));
  ASSERT_EQ(device.standing(), Standing::lapsed);
  ASSERT_EQ(verdict(device.try_license({.length = days(7), .starts_in = days(6)})), "ok");
  EXPECT_NE(device.standing(), Standing::licensed);
  ASSERT_EQ(verdict(device.try_license({.length = days(7)})), "ok");
  EXPECT_EQ(device.standing(), Standing::licensed);
}

TEST_P(LicencesTest, AnEndedLeafIsRefused) {
  EXPECT_EQ(verdict(device.try_license({.length = days(1), .starts_in = -days(2)})),
            "gov_leaf_over");
}

TEST_P(LicencesTest, TheFirstLicenceBeginsAfterItsNotice) {
  const auto first = device.try_license({.length = days(7), .cluster_max = 4});
  ASSERT_EQ(verdict(first), "ok");
  EXPECT_EQ(first->outcome, LeafOutcome::queued);
  EXPECT_EQ(device.standing(), Standing::observing);
  EXPECT_EQ(device.reason(), errc::gov_licence_notice);
  device.live(days(3) - minutes(1));
  EXPECT_EQ(verdict(device.ask(64)), "ok") << "until then it may do what it did";
  EXPECT_EQ(verdict(device.client().end_permit(job(1).job)), "ok");
  device.live(minutes(2));
  EXPECT_EQ(device.standing(), Standing::licensed);
  EXPECT_EQ(verdict(device.ask(64)), "gov_cluster");
}

TEST_P(LicencesTest, ALicenceThatPermitsNothingIsVoid) {
  EXPECT_EQ(verdict(device.try_license({.cluster_max = 0})), "gov_licence_void");
  EXPECT_EQ(verdict(device.try_license({.allowance = {0}})), "gov_licence_void");
  EXPECT_EQ(verdict(device.try_license({.program_root = tlog::empty_root()})), "gov_licence_void");
  EXPECT_FALSE(state().next.held);
  EXPECT_EQ(verdict(device.try_license({.cluster_max = 1})), "ok") << "the request is still open";
}

TEST_P(LicencesTest, ARenewalThatIsNowhereNarrowerHoldsAtOnce) {
  device.license({.length = days(3), .cluster_max = 8});
  const auto renewed = device.try_license({.length = days(7), .cluster_max = 16});
  ASSERT_EQ(verdict(renewed), "ok");
  EXPECT_EQ(renewed->outcome, LeafOutcome::current);
  EXPECT_EQ(state().current.leaf.cluster_max, 16U);
  EXPECT_EQ(state().lease.not_after, world.now + days(7));
}

TEST_P(LicencesTest, NarrowerTermsWaitForTheirNoticeAndProlongAtOnce) {
  device.license({.length = days(1), .cluster_max = 64});
  const auto stricter = device.try_license({.length = days(7), .cluster_max = 4});
  ASSERT_EQ(verdict(stricter), "ok");
  EXPECT_EQ(stricter->outcome, LeafOutcome::queued);
  EXPECT_EQ(state().lease.not_after, world.now + days(7));
  device.live(days(3) - hours(1));
  EXPECT_EQ(device.standing(), Standing::licensed);
  EXPECT_EQ(verdict(device.ask(64)), "ok") << "the old terms go on, past their end too";
  EXPECT_EQ(verdict(device.client().end_permit(job(1).job)), "ok");
  device.live(hours(1) + minutes(1));
  EXPECT_EQ(device.standing(), Standing::licensed);
  EXPECT_EQ(verdict(device.ask(64)), "gov_cluster");
  EXPECT_EQ(verdict(device.ask(4)), "ok");
}

/// Daily batches with the same narrower terms must not put them off for ever.
TEST_P(LicencesTest, ARenewalDoesNotRestartTheNotice) {
  device.license({.cluster_max = 64});
  for (int day = 0; day < 3; ++day) {
    ASSERT_EQ(verdict(device.try_license({.cluster_max = 4})), "ok");
    EXPECT_EQ(state().current.leaf.cluster_max, 64U) << day;
    device.live(days(1));
  }
  device.live(minutes(5));
  EXPECT_EQ(device.standing(), Standing::licensed);
  EXPECT_EQ(state().current.leaf.cluster_max, 4U);
}

TEST_P(LicencesTest, WhileTermsWaitOnlyWiderOnesTakeTheirPlace) {
  device.license({.cluster_max = 64});
  ASSERT_EQ(verdict(device.try_license({.cluster_max = 8})), "ok");
  ASSERT_EQ(verdict(device.try_license({.cluster_max = 4})), "ok");
  EXPECT_EQ(state().next.leaf.cluster_max, 8U);
  ASSERT_EQ(verdict(device.try_license({.cluster_max = 16})), "ok");
  EXPECT_EQ(state().next.leaf.cluster_max, 16U);
  const auto widest = device.try_license({.cluster_max = 64});
  ASSERT_EQ(verdict(widest), "ok");
  EXPECT_EQ(widest->outcome, LeafOutcome::current);
  EXPECT_FALSE(state().next.held);
}

/// Batches come more often than licences end: each adds for the time by which it prolongs.
TEST_P(LicencesTest, AllowanceGrowsWithTheTimeThatIsAdded) {
  device.license({.length = days(7), .allowance = {7000}});
  EXPECT_EQ(state().lease.allowance.value, 7000U);
  device.live(days(1));
  ASSERT_EQ(verdict(device.try_license({.length = days(7), .allowance = {7000}})), "ok");
  const double expected = is_third() ? 7000 : 8000;  // PROTOCOL §14.1
  EXPECT_NEAR(static_cast<double>(state().lease.allowance.value), expected, 2);
  ASSERT_EQ(verdict(device.try_license({.length = days(2), .allowance = {7000}})), "ok");
  EXPECT_NEAR(static_cast<double>(state().lease.allowance.value), expected, 2)
      << "it ends no later";
  EXPECT_EQ(state().lease.not_after, world.now + days(7));
}

TEST_P(LicencesTest, EachTermAloneMakesALeafNarrower) {
  device.license({.length = days(3), .job_classes = 3});
  const order::Leaf older = state().current.leaf;
  const auto narrower = [&](const std::function<void(order::Leaf&)>& change) {
    order::Leaf newer = older;
    change(newer);
    return !nowhere_narrower(newer, older);
  };
  EXPECT_FALSE(narrower([](order::Leaf&) {}));
  EXPECT_TRUE(narrower([](order::Leaf& l) { l.cluster_max -= 1; }));
  EXPECT_TRUE(narrower([](order::Leaf& l) { l.link_megabytes_per_second -= 1; }));
  EXPECT_FALSE(narrower([](order::Leaf& l) { l.link_megabytes_per_second = 0; }));
  EXPECT_TRUE(narrower([](order::Leaf& l) { l.level_least += 1; }));
  EXPECT_TRUE(narrower([](order::Leaf& l) { l.job_classes = 1; }));
  EXPECT_TRUE(narrower([](order::Leaf& l) { l.has_fence = true; }));
  EXPECT_TRUE(narrower([](order::Leaf& l) { l.program_root.front() ^= 1; }));
}

TEST_P(LicencesTest, TheMaskZeroIsWiderThanAnyListOfJobClasses) {
  device.license({.length = days(3), .job_classes = 0});
  const order::Leaf every_class = state().current.leaf;
  order::Leaf one_class = every_class;
  one_class.job_classes = 1;
  EXPECT_FALSE(nowhere_narrower(one_class, every_class));
  EXPECT_TRUE(nowhere_narrower(every_class, one_class));
}

TEST_P(LicencesTest, AcceptingRefillsGraceAndChainsTheLeaf) {
  device.license({.length = days(1)});
  const Digest chain = state().licence_chain;
  device.live(days(1) + hours(12));
  EXPECT_LT(state().grace_left, hours(13));
  device.license({.length = days(1)});
  EXPECT_GE(state().grace_left, hours(23));
  EXPECT_NE(state().licence_chain, chain);
  EXPECT_EQ(device.standing(), Standing::licensed);
}

TEST_P(LicencesTest, ADenialConsumesTheRequestAndItsNumber) {
  ASSERT_EQ(verdict(device.try_license({.denial = "finding"})), "ok");
  EXPECT_EQ(state().last_leaf, 1U);
  EXPECT_FALSE(state().request_held);
  EXPECT_FALSE(state().current.held);
  const auto owned = device.client().status();
  ASSERT_EQ(verdict(owned), "ok");
  // In the third edition only a finding denies.
  EXPECT_EQ(owned->status.denied, is_third() ? 0U : 1U);
  EXPECT_EQ(owned->status.denial_reason, is_third() ? "" : "finding");
}

INSTANTIATE_TEST_SUITE_P(Editions, LicencesTest, editions(), edition_name);

}  // namespace
}  // namespace daymark::governor
