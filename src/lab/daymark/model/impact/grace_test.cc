#include "daymark/model/impact/grace.h"

#include <array>
#include <cmath>
#include <random>

#include <gtest/gtest.h>

#include "daymark/model/impact/impact_testing.h"

namespace daymark::impact {
namespace {

Outcome<Estimate> with_outages(double availability, Millis mean) {
  GraceOptions options;
  options.outages = {availability, mean};
  return grace_answer(options);
}

/// Figures worked out for one lapse in 10^9 years elsewhere.
TEST(Grace, TheSlackMeetsTheKnownFigures) {
  const auto rare = with_outages(0.9999, hours(1));
  EXPECT_NEAR(figure(rare, "slack_wanted_h").value, 20.6, 0.05);
  EXPECT_NEAR(figure(rare, "grace_wanted_h").value, 2.6, 0.05);
  EXPECT_NEAR(figure(rare, "first_lapse_per_year").value / 2e-29, 1, 0.1);
  EXPECT_TRUE(rare->agrees()) << to_text(*rare);
  EXPECT_NEAR(figure(with_outages(0.999, hours(4)), "slack_wanted_h").value, 86, 0.1);
  const auto often = with_outages(0.99, hours(8));
  EXPECT_NEAR(figure(often, "slack_wanted_h").value, 185, 0.1);
  EXPECT_NEAR(figure(often, "first_lapse_per_year").value, 0.003, 0.0002);
  EXPECT_TRUE(often->agrees()) << to_text(*often);
}

TEST(Grace, TheGraceThatIsWantedHasTheRiskThatIsAccepted) {
  GraceOptions options;
  options.outages = {0.99, hours(8)};
  options.risk = 1e-4;
  const double wanted = figure(grace_answer(options), "grace_wanted_h").value;
  options.timing.grace = minutes(std::llround(wanted * 60));
  EXPECT_NEAR(figure(grace_answer(options), "first_lapse_per_year").value / 1e-4, 1, 0.01);
}

TEST(Grace, WithoutOutagesNoneIsWanted) {
  const auto answer = with_outages(1, hours(1));
  EXPECT_EQ(figure(answer, "grace_wanted_h").value, 0);
  EXPECT_EQ(figure(answer, "first_lapse_per_year").value, 0);
  EXPECT_TRUE(answer->agrees());
}

TEST(Grace, QuorumsAreAwayAsOftenAsIsKnown) {
  const auto away = [](unsigned needed, unsigned signers) {
    return unavailability({needed, signers, 0.99, hours(8)});
  };
  EXPECT_NEAR(away(3, 5) / 9.9e-6, 1, 0.01);
  EXPECT_NEAR(away(4, 7) / 3.4e-7, 1, 0.02);
  EXPECT_NEAR(away(5, 7) / 3.4e-5, 1, 0.02);
  EXPECT_NEAR(away(6, 9) / 1.2e-6, 1, 0.02);
  for (const Quorum& quorum : {Quorum{3, 5}, Quorum{6, 9}, Quorum{1, 1}, Quorum{2, 64, 0.5}})
    EXPECT_NEAR(simulated_unavailability(quorum, 5) / unavailability(quorum), 1, 0.05);
}

/// Signers who come and go, hour by hour.
TEST(Grace, OutagesOfAQuorumLastAsLongAsItsSignersMakeThem) {
  const Quorum quorum{.needed = 2, .signers = 3, .availability = 0.8, .away = hours(8)};
  std::mt19937_64 random(9);
  std::exponential_distribution<double> away(1 / 8.0);
  std::exponential_distribution<double> there(1 / 32.0);
  std::array<double, 3> change{};
  std::array<bool, 3> present{true, true, true};
  for (double& one : change)
    one = there(random);
  double gone = 0;
  int outages = 0;
  double now = 0;
  while (outages < 20'000) {
    const auto next = std::ranges::min_element(change);
    const auto signer = static_cast<std::size_t>(next - change.begin());
    const bool was_out = std::ranges::count(present, true) < 2;
    gone += was_out ? *next - now : 0;
    now = *next;
    present.at(signer) = !present.at(signer);
    *next += present.at(signer) ? there(random) : away(random);
    outages += !was_out && std::ranges::count(present, true) < 2 ? 1 : 0;
  }
  const order::Outages outage = quorum_outages(quorum);
  EXPECT_NEAR(gone / outages, static_cast<double>(outage.mean.value) / 3.6e6, 0.15);
  EXPECT_NEAR(gone / now, 1 - outage.availability, 0.005);
}

TEST(Grace, SignersReplaceTheOutages) {
  GraceOptions options;
  options.quorum = Quorum{};
  const auto answer = grace_answer(options);
  EXPECT_NEAR(figure(answer, "quorum_unavailability").value / 9.9e-6, 1, 0.01);
  EXPECT_TRUE(answer->agrees()) << to_text(*answer);
  options.quorum->needed = 6;
  EXPECT_EQ(grace_answer(options).error().subject, "--needed");
}

TEST(Grace, TriesMeetTheKnownFigures) {
  EXPECT_EQ(tries_for(0.01, 1e-9), 5);
  EXPECT_EQ(tries_for(0.05, 1e-9), 7);
  EXPECT_EQ(tries_for(0.1, 1e-9), 9);
  EXPECT_EQ(tries_for(0, 1e-9), 1);
  // At hours 6, 12 … 66 after the last renewal; at 72 the chip has stopped.
  EXPECT_EQ(figure(grace_answer({}), "tries_there").value, 11);
}

}  // namespace
}  // namespace daymark::impact
