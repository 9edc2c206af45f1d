// Checks which component stops each attack, and how fleet outcomes are turned into results.
#include <algorithm>

#include <gtest/gtest.h>

#include "daymark/base/error_table.h"
#include "daymark/redteam/threats/cluster_attacks.h"
#include "daymark/redteam/threats/fleet_attacks.h"
#include "daymark/redteam/threats/location_attacks.h"
#include "daymark/redteam/threats/log_attacks.h"
#include "daymark/redteam/threats/order_attacks.h"

namespace daymark::threats {
namespace {

struct ExpectedEnd {
  std::string_view threat;
  std::string_view sign;
};

void expect_stopped(const std::vector<AttackResult>& rows, std::span<const ExpectedEnd> ends) {
  ASSERT_EQ(rows.size(), ends.size());
  for (std::size_t i = 0; i < rows.size(); ++i) {
    EXPECT_EQ(rows[i].threat, ends[i].threat);
    EXPECT_EQ(rows[i].sign, ends[i].sign) << rows[i].attack;
    EXPECT_EQ(rows[i].passed.count, 0U) << rows[i].attack;
    EXPECT_GT(rows[i].passed.tries, 0U) << rows[i].attack;
  }
}

TEST(LogAttacks, AreRefusedByWitnessMirrorAndVerifier) {
  constexpr std::array<ExpectedEnd, 4> ends{{{"log", "witness_conflict"},
                                             {"split-view", "witness_inconsistent"},
                                             {"entry-withheld", "mirror_not_stored"},
                                             {"receipt-moved", "tlog_root"}}};
  expect_stopped(attack_log(1, 20), ends);
}

TEST(ClusterAttacks, AreRefusedWholeAndInPieces) {
  constexpr std::array<ExpectedEnd, 3> ends{
      {{"gates", "gov_cluster"}, {"gates", "pod_sum"}, {"gates", "pod_sum"}}};
  expect_stopped(attack_clusters(1, 200), ends);
}

TEST(OrderAttacks, AreRefusedByAuthoritySignersAndChip) {
  constexpr std::array<ExpectedEnd, 4> ends{{{"order-expired", "authority_order_late"},
                                             {"denial-without-reason", "authority_finding_unknown"},
                                             {"leaf-omitted", "batch_omits"},
                                             {"owner-key", "gov_emergency_spent"}}};
  const auto rows = attack_orders(1, 3);
  ASSERT_TRUE(rows) << describe(rows.error());
  expect_stopped(*rows, ends);
  EXPECT_EQ(rows->back().worked_on->value, hours(8));
  EXPECT_EQ(rows->back().noticed, 3U);
}

TEST(StocktakeAttacks, SucceedOnlyWhereUndetectable) {
  const LocationResults results = attack_stocktakes(1, 1);
  EXPECT_GT(results.attacks.size(), 10U);
  for (const AttackResult& row : results.attacks)
    EXPECT_EQ(row.passed.count > 0, row.may_pass) << row.attack;
  EXPECT_EQ(results.alarms.front().chips.count, 0U);
}

/// A mock outcome in which each attacked chip kept working for the given time and half were
/// detected.
twin::FleetOutcome fleet_of(const twin::TwinPlan& plan, Millis worked) {
  twin::FleetOutcome out;
  out.plan = plan;
  out.honest.chips = 100;
  out.honest.hours = 8760;
  out.honest.refused_hours = 3;
  out.honest.failed = 2;
  for (const twin::HostGroup& hands : plan.hands) {
    for (int i = 0; i < 8; ++i) {
      twin::ChipOutcome chip;
      chip.chip = 1000;
      chip.conduct = hands.conduct;
      chip.was_wrong = true;
      chip.worked_after = worked;
      chip.noticed = i % 2 == 0;
      chip.noticed_after = hours(i);
      out.others.push_back(chip);
    }
  }
  return out;
}

const AttackResult& row_about(const FleetResults& results, std::string_view words) {
  return *std::ranges::find_if(results.attacks,
                               [&](const AttackResult& row) { return row.attack.contains(words); });
}

TEST(FleetAttacks, PassOnceTheyWorkBeyondTheBound) {
  for (const Millis beyond : {hours(0), hours(3)}) {
    const auto results =
        attack_fleets({},
                      [&](const twin::TwinPlan& plan) -> Outcome<twin::FleetOutcome> {
                        return fleet_of(plan, plan.timing.validity + plan.timing.grace + beyond);
                      },
                      {});
    ASSERT_TRUE(results) << describe(results.error());
    const AttackResult& row = row_about(*results, "carries nothing");
    EXPECT_EQ(row.passed.tries, 8U);
    EXPECT_EQ(row.passed.count, beyond.value == 0 ? 0U : 8U);
    EXPECT_EQ(row.noticed, 4U);
    EXPECT_EQ(row.noticed_after->value, hours(6)) << "of eight tries the fourth";
    EXPECT_EQ(results->costs.size(), fleets_played);
    EXPECT_DOUBLE_EQ(results->costs.front().refused_hours, 3);
  }
}

TEST(FleetAttacks, RejectAFleetThatViolatedAGuarantee) {
  const auto results = attack_fleets({},
                                     [](const twin::TwinPlan& plan) -> Outcome<twin::FleetOutcome> {
                                       twin::FleetOutcome out = fleet_of(plan, {});
                                       out.breaches.emplace_back();
                                       return out;
                                     },
                                     {});
  EXPECT_FALSE(results);
}

}  // namespace
}  // namespace daymark::threats
