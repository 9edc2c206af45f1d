#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "daymark/base/hex.h"
#include "daymark/usage/billing/billing_testing.h"

namespace daymark::billing {
namespace {

using Minutes = std::map<std::string, std::int64_t>;
using testing::minutes_of;
using testing::verified;

/// One GPU is shared for two hours of 2 March, stopped for one, and runs on into the next day.
class StatementProofTest : public ::testing::Test {
 protected:
  StatementProofTest() {
    testing::Recording gpu;
    gpu.run(midnight + hours(19), hours(2), {"biology", "climate"});
    gpu.run(midnight + hours(22), minutes(30), {""});
    gpu.run(midnight + minutes((22 * 60) + 30), hours(2), {"climate"});
    fleet.world.now = midnight + hours(19);
    fleet.add(gpu);
    fleet.world.now = midnight + days(2);
  }

  [[nodiscard]] static Statement statement_of(const std::string& proof,
                                              StatementRequest request = {{{}}}) {
    const Outcome<ProvenStatement> proven = verified(proof, std::move(request));
    EXPECT_TRUE(proven) << describe(proven.error());
    return proven.value().statement();
  }

  /// Adds a GPU that joins at 20:00, and whose host records one hour and then dies.
  testing::CollectedFleet::Gpu& add_dying_gpu() {
    testing::Recording gpu{order::testing::World::chip(2)};
    gpu.run(midnight + minutes((19 * 60) + 50), minutes(70), {"physics"});
    fleet.world.now = midnight + hours(20);
    testing::CollectedFleet::Gpu& out = fleet.add(gpu);
    fleet.world.now = midnight + days(2);
    return out;
  }

  static constexpr UnixMillis midnight = testing::first_midnight;
  static constexpr DateRange day{day_of(midnight), day_of(midnight)};
  testing::CollectedFleet fleet;
};

TEST_F(StatementProofTest, EveryHourOfTheFleetIsAccountedFor) {
  const Statement statement = statement_of(fleet.proof(day));
  EXPECT_EQ(minutes_of(statement),
            (Minutes{{"biology", 60}, {"climate", 150}, {"free", 30}, {"unmetered", 60}}));
  EXPECT_EQ(statement.time, (GpuTime{minutes(210), minutes(30), hours(1)}));
  EXPECT_EQ(statement.days, std::vector{statement.time});
  EXPECT_EQ(statement.use.joules, 600U * 4 * 3600);
  EXPECT_TRUE(statement.is_complete());
  EXPECT_TRUE(summary_of(statement, Language::english)
                  .contains("1.00 of the fleet's 5.00 GPU hours are unmetered"));
}

TEST_F(StatementProofTest, ATimeZoneCutsThroughASharedHour) {
  const Statement statement = statement_of(fleet.proof(day, {}, minutes(270)));
  EXPECT_EQ(minutes_of(statement), (Minutes{{"biology", 15}, {"climate", 15}}));
}

TEST_F(StatementProofTest, ADeadHostStaysInTheStatementAfterItsRetirement) {
  testing::CollectedFleet::Gpu& dead = add_dying_gpu();
  fleet.world.now = midnight + hours(23);
  fleet.retire(dead);
  fleet.world.now = midnight + days(2);
  const Statement statement = statement_of(fleet.proof(day));
  EXPECT_EQ(minutes_of(statement)["physics"], 60);
  EXPECT_EQ(statement.time.unmetered, hours(3));
  EXPECT_EQ(statement.fleet.outside, minutes(10));
  EXPECT_FALSE(statement.is_complete());
  EXPECT_EQ(statement.gaps.at(1).reported_until, midnight + hours(21));
  EXPECT_EQ(statement_of(fleet.proof({day.first + 1, day.first + 1})).fleet.gpus, 1U);
}

TEST_F(StatementProofTest, GpusWithTheSameNameHaveTheirOwnLines) {
  testing::CollectedFleet::Gpu& second = add_dying_gpu();
  second.member.name = fleet.gpus[0].member.name = "node/gpu0";
  const std::string id = to_hex(second.chip.id.view()).substr(0, 8);
  const Statement statement = statement_of(fleet.proof(day, "physics"), {{{Column::gpu}}});
  EXPECT_EQ(minutes_of(statement), (Minutes{{"node/gpu0", 60}}));
  Minutes lines = minutes_of(statement_of(fleet.proof(day), {{{Column::gpu}}}));
  EXPECT_EQ(lines["node/gpu0"], 210);
  EXPECT_EQ(lines["node/gpu0 (" + id + ")"], 60);
}

TEST_F(StatementProofTest, ADayThatTheAuthorityLacksMakesItIncomplete) {
  fleet.gpus[0].days.erase(fleet.gpus[0].days.begin());
  const Statement statement = statement_of(fleet.proof(day));
  EXPECT_EQ(minutes_of(statement), (Minutes{{"unmetered", 300}}));
  EXPECT_FALSE(statement.is_complete());
}

TEST_F(StatementProofTest, APeriodThatHasNotEndedIsIncomplete) {
  fleet.world.now = midnight + hours(20);
  const Statement statement = statement_of(fleet.proof(day));
  EXPECT_EQ(statement.time, (GpuTime{hours(1), {}, {}}));
  EXPECT_FALSE(statement.is_complete());
}

TEST_F(StatementProofTest, AnAccountsProofNamesNobodyElse) {
  add_dying_gpu();
  const std::string proof = fleet.proof(day, "biology");
  for (const char* const other : {"climate", "physics", "node2"})
    EXPECT_FALSE(proof.contains(other)) << other;
  const Statement statement = statement_of(proof);
  EXPECT_EQ(minutes_of(statement), (Minutes{{"user-of-biology job-of-biology", 60}}));
  EXPECT_EQ(statement.gpus, 1U);
  EXPECT_TRUE(to_text(statement, Language::english)
                  .contains("1 of the GPUs that did not report to the end have no job"));
  const Statement whole = statement_of(fleet.proof(day));
  EXPECT_EQ(statement.root, whole.root);
  EXPECT_EQ(statement.fleet, whole.fleet);
  EXPECT_TRUE(statement_of(fleet.proof(day, "nobody")).tables[0].lines.empty());
}

TEST_F(StatementProofTest, BothChartersOfAnAmendedFleetAreItsFingerprints) {
  const Digest first = fleet.world.charter().hash;
  fleet.amend();
  EXPECT_EQ(statement_of(fleet.proof(day)).charters,
            (std::vector{first, fleet.world.charter().hash}));
}

TEST_F(StatementProofTest, TheTimeInTheFleetMustBeTheLogs) {
  fleet.gpus[0].member.joined = midnight + hours(22);
  EXPECT_EQ(verified(fleet.proof(day)).error().subject, "the enrolment of node1/gpu0");
  fleet.gpus[0].member.joined = midnight + hours(19);
  fleet.retire(fleet.gpus[0]);
  fleet.gpus[0].member.left = midnight + hours(21);
  EXPECT_EQ(verified(fleet.proof(day)).error().subject, "the departure of node1/gpu0");
}

TEST_F(StatementProofTest, AChangedNameIsRefusedWithItsGpuAndDay) {
  std::string proof = fleet.proof(day);
  proof.replace(proof.rfind("climate"), 7, "biology");
  EXPECT_EQ(verified(proof).error().subject, "node1/gpu0 on 2026-03-02");
}

/// Some bytes of the log's proof do not matter, such as the signature of a witness that is not
/// needed.
TEST_F(StatementProofTest, NoChangeOrTruncationGivesAnotherStatement) {
  add_dying_gpu();
  for (const auto& account :
       {std::optional<std::string>(), std::optional<std::string>("biology")}) {
    const std::string proof = fleet.proof(day, account);
    const std::string expected = to_json(statement_of(proof), Language::english);
    for (std::size_t at = proof_magic.size(); at < proof.size(); at += 23) {
      std::string changed = proof;
      changed[at] ^= 1;
      const Outcome<ProvenStatement> proven = verified(changed);
      EXPECT_TRUE(!proven || to_json(proven->statement(), Language::english) == expected) << at;
      EXPECT_FALSE(at % 10 == 0 && verified(proof.substr(0, at))) << at;
    }
    EXPECT_FALSE(verified(proof + proof.substr(proof_magic.size())));
  }
}

TEST_F(StatementProofTest, ManyGpusAreVerifiedInBatchesAndInOrder) {
  fleet.world.now = midnight + hours(23);
  for (std::uint8_t number = 2; number <= 70; ++number) {
    testing::Recording gpu{order::testing::World::chip(number)};
    gpu.run(midnight + hours(23), minutes(1), {number % 30 == 0 ? "unlucky" : "physics"});
    fleet.add(gpu);
  }
  fleet.world.now = midnight + days(2);
  std::string proof = fleet.proof(day);
  EXPECT_EQ(minutes_of(statement_of(proof))["physics"], 67);
  for (std::size_t at = 0; (at = proof.find("unlucky", at)) != std::string::npos;)
    proof[at] = 'U';
  EXPECT_EQ(verified(proof).error().subject, "node30/gpu0 on 2026-03-02");
}

TEST_F(StatementProofTest, CostsAddUpInEveryFormat) {
  const PriceList prices =
      PriceList::parse("model,price,currency\n*,2.4,EUR\n", "prices.csv").value();
  const Statement statement =
      statement_of(fleet.proof(day), {{{Column::account}, focus_columns({Column::user})}, &prices});
  EXPECT_EQ(nlohmann::json::parse(to_json(statement, Language::english))["cost"], 8.4);
  EXPECT_TRUE(to_text(statement, Language::english).contains(" 8.40\n"));
  EXPECT_TRUE(to_text(statement, Language::english).contains(" costs 2.4 EUR.\n"));
  EXPECT_TRUE(to_csv(statement).contains(
      "\r\n2026-03-02,2026-03-02,Test/"
      "Zone,true,allocated,climate,2.5000,0.0000,0.5000,1.5000,0,0,6.00,EUR\r\n"));
  const std::string focus = to_focus(statement, statement.tables[1], prices);
  EXPECT_TRUE(focus.starts_with("BilledCost,BillingAccountId,"));
  EXPECT_TRUE(focus.contains(
      "\r\n6.000000000,climate,climate,EUR,2026-03-03T00:00:00Z,2026-03-02T00:00:00Z,Usage,,"));
  EXPECT_EQ(std::ranges::count(focus, '\n'), 3);
}

}  // namespace
}  // namespace daymark::billing
