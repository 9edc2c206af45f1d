// Each expectation is worked out from docs/spec/protocol.md. tests/deployment/restrictions.py
// compares the model with real governors.
#include "daymark/entitlement/model.h"

#include <gtest/gtest.h>

#include "daymark/entitlement/history_testing.h"

namespace daymark::entitlement {
namespace {

using testing::day;
using testing::Story;
using States = std::vector<std::pair<double, State>>;
using Limits = std::vector<std::pair<double, std::uint64_t>>;
using enum State;

/// The values that `read` takes until `last_day`, each with its first day.
template <class Read>
auto timeline(const Story& story, double last_day, Read read) {
  std::vector<std::pair<double, decltype(read(Entitlement{}))>> out;
  for (const Step& step : entitlement_steps(story.history(), day(0), day(last_day))) {
    const double start = static_cast<double>((step.from - day(0)).value) / 86'400'000;
    const auto value = read(step.entitlement);
    if (out.empty() || out.back().second != value) out.emplace_back(start, value);
  }
  return out;
}

States states(const Story& story, double last_day) {
  return timeline(story, last_day, [](const Entitlement& one) { return one.state; });
}

Limits limits(const Story& story, double last_day, Term term = Term::cluster) {
  return timeline(story, last_day, [&](const Entitlement& one) { return one.terms[term]; });
}

TEST(EntitlementModel, SilenceLeadsToGraceAndThenToAStopThatEndsByItself) {
  Story story(2);
  story.license(0, 8);
  EXPECT_EQ(states(story, 60),
            (States{{0, observing}, {3, licensed}, {7, grace}, {10, lapsed}, {40, observing}}));
  story.rules.silence.action = order::OnSilence::observe;
  EXPECT_EQ(states(story, 60),
            (States{{0, observing}, {3, licensed}, {7, grace}, {10, observing}}));
  story.rules.silence.action = order::OnSilence::extended_grace;
  EXPECT_EQ(states(story, 20), (States{{0, observing}, {3, licensed}, {7, grace}, {13, lapsed}}));
}

TEST(EntitlementModel, GraceIsNotSpentWithoutPower) {
  Story story(2);
  story.license(0, 8);
  story.add(8, Circumstances{.is_on = false, .not_inside = {}});
  story.add(20, Circumstances{});
  EXPECT_EQ(states(story, 30), (States{{0, observing}, {3, licensed}, {7, grace}, {22, lapsed}}));
}

TEST(EntitlementModel, WiderTermsApplyAtOnceAndNarrowerOnesAfterTheNotice) {
  for (const int edition : {2, 3}) {
    Story story(edition);
    story.license(0, 8);
    story.license(4, 16);
    story.license(5, 4);
    EXPECT_EQ(limits(story, 9), (Limits{{0, unlimited}, {3, 8}, {4, 16}, {8, 4}}));
  }
}

TEST(EntitlementModel, ACorrectedLimitTakesEffectOnlyBeforeTheThirdEdition) {
  const auto corrected = [](int edition) {
    Story story(edition);
    story.license(0, 8);
    story.license(4, 1);
    for (const double on : {4.25, 7.5})
      story.license(on, 8).terms[Term::link] = 1000;
    return story;
  };
  EXPECT_EQ(limits(corrected(2), 12), (Limits{{0, unlimited}, {3, 8}, {7, 1}, {10.5, 8}}));
  EXPECT_EQ(limits(corrected(3), 12), (Limits{{0, unlimited}, {3, 8}}));
  EXPECT_EQ(limits(corrected(3), 12, Term::link), (Limits{{0, unlimited}, {7.25, 1000}}));
}

TEST(EntitlementModel, RepeatedTighteningPostponesNothing) {
  Story story(3);
  story.license(0, 64);
  story.license(4, 16);
  story.license(5, 8);
  story.license(6, 4);
  EXPECT_EQ(limits(story, 12), (Limits{{0, unlimited}, {3, 64}, {7, 16}, {9, 4}}));
}

TEST(EntitlementModel, AnAllowanceIsSavedUpOnlyBeforeTheThirdEdition) {
  const auto left = [](int edition, double on) {
    Story story(edition);
    story.license(0, 8).allowance = {700};
    story.license(1, 8).allowance = {700};
    story.license(6, 8).allowance = {7};
    return entitlement_at(story.history(), day(on)).allowance_left;
  };
  EXPECT_EQ(left(2, 10), 805);
  EXPECT_EQ(left(3, 8.5), 700) << "the lower cap has not had its notice";
  EXPECT_EQ(left(3, 9), 7);
}

TEST(EntitlementModel, AnOverdraftIsDeductedAndRefillsNoGrace) {
  Story story(2);
  story.rules.silence.action = order::OnSilence::observe;
  story.license(0, 8).allowance = {700};
  story.add(4, Work{{1500}});
  story.license(5, 8).allowance = {700};
  EXPECT_EQ(entitlement_at(story.history(), day(6)).allowance_left, -300);
  EXPECT_EQ(states(story, 20),
            (States{{0, observing}, {3, licensed}, {4, grace}, {7, lapsed}, {12, observing}}));
}

TEST(EntitlementModel, RunningOutOfAllowanceDoesNotPostponeTheStopForAGeofence) {
  Story story(3);
  story.add(0, Circumstances{.not_inside = {5}});
  story.license(0, 8).terms[Term::geofence] = 5;
  story.add(5, Work{{2'000'000}});
  EXPECT_EQ(states(story, 10), (States{{0, observing}, {3, grace}, {6, lapsed}}));
}

TEST(EntitlementModel, ABreachLiftsTheOtherTermsOnlyBeforeTheThirdEdition) {
  const auto outside = [](int edition) {
    Story story(edition);
    story.rules.silence.action = order::OnSilence::observe;
    story.add(0, Circumstances{.not_inside = {5}});
    for (const double on : {0, 5, 10})
      story.license(on, 1).terms[Term::geofence] = 5;
    return story;
  };
  EXPECT_EQ(limits(outside(2), 60), (Limits{{0, unlimited}, {3, 1}, {6, unlimited}}));
  EXPECT_EQ(limits(outside(3), 60), (Limits{{0, unlimited}, {3, 1}, {40, unlimited}}));
}

TEST(EntitlementModel, ASuspensionHasNoticeAndStaysWithinTheYearlyBudget) {
  Story story(2);
  story.add(0, Suspension{1, Scope::gpu, day(17)});
  story.add(10, Suspension{2, Scope::fleet, day(30)});
  story.add(40, Suspension{3, Scope::gpu, day(57)});
  EXPECT_EQ(states(story, 60), (States{{0, observing},
                                       {3, suspended},
                                       {17, observing},
                                       {20, suspended},
                                       {30, observing},
                                       {43, suspended},
                                       {49, observing}}));
}

TEST(EntitlementModel, ASuspensionThatWasWaitingGetsItsNoticeAfterTheOneThatBeganFirst) {
  Story story(2);
  story.add(0, Suspension{1, Scope::fleet, day(10)});
  story.add(1, Suspension{2, Scope::gpu, day(12)});
  story.add(5, Resume{Scope::fleet});
  EXPECT_EQ(
      states(story, 20),
      (States{{0, observing}, {3, suspended}, {5, observing}, {8, suspended}, {12, observing}}));
}

TEST(EntitlementModel, SilenceDoesNotLiftAPolicy) {
  Story story(2);
  story.rules.silence.action = order::OnSilence::observe;
  story.license(0, 8);
  story.add(1, Policy{1, {10}, 0, day(20)});
  const Entitlement freed = entitlement_at(story.history(), day(15)).entitlement;
  EXPECT_EQ(freed.state, observing);
  EXPECT_EQ(freed.terms, Terms{});
  EXPECT_EQ(freed.policy_programs, std::set<std::uint64_t>{10});
}

TEST(EntitlementModel, AFleetsResumeDoesNotLiftAGpusSuspension) {
  Story story(2);
  story.add(0, Suspension{1, Scope::gpu, day(17)});
  story.add(4, Resume{Scope::fleet});
  story.add(5, Resume{Scope::gpu});
  EXPECT_EQ(states(story, 20), (States{{0, observing}, {3, suspended}, {5, observing}}));
}

TEST(EntitlementModel, AnAppealEndsASuspensionUnlessItIsConfirmedInTime) {
  const auto end = [](double confirmed_on) {
    Story story(2);
    story.add(0, Suspension{1, Scope::gpu, day(17)});
    story.add(1, Appeal{1});
    story.add(confirmed_on, Confirmation{1});
    return states(story, 20).back().first;
  };
  EXPECT_EQ(end(7), 17);
  EXPECT_EQ(end(9), 8);
}

TEST(EntitlementModel, InTheThirdEditionAnAmendmentEndsOnlyWhatItNames) {
  const auto end = [](int edition, std::set<std::uint64_t> named) {
    Story story(2);
    story.add(0, Suspension{1, Scope::gpu, day(17)});
    story.add(4, Amendment{Story(edition).rules, std::move(named)});
    return states(story, 20).back().first;
  };
  EXPECT_EQ(end(2, {}), 7);
  EXPECT_EQ(end(3, {}), 17);
  EXPECT_EQ(end(3, {1}), 7);
}

TEST(EntitlementModel, InTheThirdEditionOnlyARestorationEndsADenialEarly) {
  Story story(3);
  story.add(0, Finding{9});
  story.add(10, Denial{9});
  EXPECT_EQ(states(story, 60), (States{{0, observing}, {3, lapsed}, {33, observing}}));
  story.license(11, 8);
  story.add(13, Resume{Scope::gpu});
  story.add(15, Restoration{});
  EXPECT_EQ(states(story, 16), (States{{0, observing}, {3, lapsed}, {15, licensed}}));
}

TEST(EntitlementModel, ANewPolicyAddsProgramsAtOnceAndRemovesThemAfterTheNotice) {
  Story story(2);
  story.renew(0, 30, 8);
  story.add(1, Policy{1, {10}, 0, day(20)});
  story.add(6, Policy{2, {11}, 0, day(12)});
  using Programs = std::optional<std::set<std::uint64_t>>;
  EXPECT_EQ(timeline(story, 25, [](const Entitlement& one) { return one.policy_programs; }),
            (std::vector<std::pair<double, Programs>>{
                {0, {}}, {4, {{10}}}, {6, {{10, 11}}}, {9, {{11}}}, {12, {}}}));
}

TEST(EntitlementModel, TheCharterEndsAfterItsNoticeUnlessARenewalWaits) {
  Story story(2);
  story.rules.silence.sunset = day(10);
  EXPECT_EQ(states(story, 20), (States{{0, observing}, {13, released}}));
  story.add(12, Amendment{Story(2).rules, {}});
  EXPECT_EQ(states(story, 20), (States{{0, observing}}));
}

}  // namespace
}  // namespace daymark::entitlement
