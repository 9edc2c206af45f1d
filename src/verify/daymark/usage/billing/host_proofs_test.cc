#include "daymark/usage/billing/host_proofs.h"

#include <gtest/gtest.h>

#include "daymark/usage/billing/billing_testing.h"

namespace daymark::billing {
namespace {

/// A host without summaries ran three jobs on 2 March, was stopped for an hour, and ran on.
class HostProofsTest : public ::testing::Test {
 protected:
  using Lines = std::map<std::string, std::int64_t>;

  HostProofsTest() {
    host.run(at(19), hours(1), {"biology"});
    host.run(at(20), hours(1), {"biology", "climate"});
    host.run(at(22), minutes(30), {""});
    host.run(at(22) + minutes(30), hours(2), {"climate"});
    fleet.world.now = at(19);
    fleet.add(host).days.clear();
    fleet.world.now = at(48);
  }

  static constexpr UnixMillis at(int hour) { return testing::first_midnight + hours(hour); }

  void include(int first, int last, int now = 48) {
    const Outcome<void> added =
        fleet.included.add("host.proof", host.exported({at(first), at(last)}, at(now)));
    ASSERT_TRUE(added) << describe(added.error());
  }

  [[nodiscard]] Statement statement(const std::optional<std::string>& account = {}) {
    const auto proven = testing::verified(fleet.proof(day, account), {{{Column::account}}});
    EXPECT_TRUE(proven) << describe(proven.error());
    return proven.value().statement();
  }

  static constexpr DateRange day{day_of(testing::first_midnight), day_of(testing::first_midnight)};
  const Lines truth{{"biology", 90}, {"climate", 120}, {"free", 30}, {"unmetered", 60}};
  testing::Recording host;
  testing::CollectedFleet fleet;
};

TEST_F(HostProofsTest, AProofFillsTheTimeThatHasNoSummaries) {
  EXPECT_EQ(testing::minutes_of(statement()), (Lines{{"unmetered", 300}}));
  include(0, 48);
  const Statement whole = statement();
  EXPECT_EQ(testing::minutes_of(whole), truth);
  EXPECT_EQ(whole.days, std::vector{whole.time});
  EXPECT_EQ(whole.use.joules, 600U * 4 * 3600);
  EXPECT_EQ(whole.unsigned_jobs, 2U);
  EXPECT_TRUE(whole.is_complete());
  EXPECT_TRUE(fleet.included.unused().empty());
}

TEST_F(HostProofsTest, NoTimeCountsTwice) {
  testing::Recording early;
  early.run(at(19), minutes(45), {"biology"});
  fleet.gpus[0].days = extend_summaries({}, early.input());
  include(20, 48);
  EXPECT_FALSE(statement().is_complete()) << "a quarter of an hour is in neither";
  include(0, 23, 23);
  include(0, 21);
  EXPECT_EQ(testing::minutes_of(statement()), truth);
  EXPECT_TRUE(statement().is_complete());
  EXPECT_TRUE(to_text(statement(), Language::english).contains("≥ 0.00"))
      << "half of biology's time has no utilisation";
  EXPECT_EQ(fleet.included.unused(), std::vector<std::string>{"host.proof: gpu0"});
}

TEST_F(HostProofsTest, AProofThatEndsEarlyLeavesTheStatementIncomplete) {
  include(0, 48, 21);
  EXPECT_EQ(statement().time.unmetered, hours(3));
  EXPECT_FALSE(statement().is_complete());
  EXPECT_EQ(statement().gaps.at(0).reported_until, at(21));
}

TEST_F(HostProofsTest, AnAccountSeesOnlyItsOwnRecords) {
  include(0, 48);
  const std::string proof = fleet.proof(day, "biology");
  EXPECT_FALSE(proof.contains("climate"));
  EXPECT_FALSE(proof.contains(text_of(host.records.back().job.view())));
  EXPECT_EQ(testing::minutes_of(statement("biology")), (Lines{{"biology", 90}}));
  EXPECT_EQ(statement("biology").root, statement().root);
  EXPECT_EQ(statement("nobody").gpus, 0U);
}

TEST_F(HostProofsTest, AnExcerptMustShowWhatTheScopeClaims) {
  include(0, 48);
  const TimeRange time{at(19), at(24)};
  const Export source = fleet.included.exports_within(time).at(0);
  const std::vector<Byte> whole = fleet.included.excerpt(source, time, {}).value();
  const std::vector<Byte> own = fleet.included.excerpt(source, time, "biology").value();
  EXPECT_TRUE(verify_excerpt(whole, source, time, {}));
  EXPECT_FALSE(verify_excerpt(own, source, time, {}));
  EXPECT_FALSE(verify_excerpt(own, source, time, "climate"));
  EXPECT_FALSE(verify_excerpt(whole, {source.chip, time, {time}, source.ledger}, time, {}));
  EXPECT_FALSE(verify_excerpt(own, {source.chip, time, {}, source.ledger}, time, "biology"));
  EXPECT_FALSE(verify_excerpt(whole, {source.chip, time, source.metered, {}}, time, {}));
  EXPECT_EQ(fleet.included.add("own.proof", own).error().subject, "own.proof");
  const Period period = period_of(day, "UTC", [](UnixMillis) { return Millis{}; });
  EXPECT_TRUE(parse_scope(print_scope({period, time.end, {source}})));
  EXPECT_FALSE(parse_scope(print_scope({period, time.end, {source, source}})));
}

}  // namespace
}  // namespace daymark::billing
