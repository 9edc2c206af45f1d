// Nobody alone stops a chip sooner than the notice, frees one, or keeps licences from it.
#include "daymark/redteam/law_attacks.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "daymark/base/error_table.h"

namespace daymark::redteam {
namespace {

using order::OrderKind;

class LawAttackTest : public ::testing::TestWithParam<std::size_t> {};

TEST_P(LawAttackTest, ComesToNothing) {
  const LawAttack& attack = law_attacks()[GetParam()];
  const auto row = play_attack(attack, 1);
  ASSERT_TRUE(row) << describe(row.error());
  EXPECT_TRUE(row->as_promised()) << to_text({&*row, 1});
}

INSTANTIATE_TEST_SUITE_P(Each, LawAttackTest,
                         ::testing::Range(std::size_t{0}, law_attacks().size()));

/// What two parties may do is seen: the watch is not blind.
TEST(LawWatchTest, SeesALawfulStop) {
  const LawAttack together{
      "two parties", "suspend a chip", [](sim::SmallFleet& fleet) -> std::string {
        const auto done =
            fleet.order({.kind = OrderKind::suspend, .chips = {0}}, {"owner", "maker"});
        return done ? "accepted" : describe(done.error());
      }};
  const auto row = play_attack(together, 1);
  ASSERT_TRUE(row);
  EXPECT_EQ(row->answer, "accepted");
  ASSERT_TRUE(row->stopped_after);
  EXPECT_GE(*row->stopped_after, row->notice);
  EXPECT_FALSE(row->as_promised());
}

TEST(LawWatchTest, SeesAFreedChip) {
  const LawAttack together{
      "two parties", "release a chip", [](sim::SmallFleet& fleet) -> std::string {
        const auto done =
            fleet.order({.kind = OrderKind::release, .chips = {0}}, {"owner", "maker"});
        return done ? "accepted" : describe(done.error());
      }};
  const auto row = play_attack(together, 1);
  ASSERT_TRUE(row);
  EXPECT_TRUE(row->released) << row->answer;
  const auto json = nlohmann::json::parse(to_json({&*row, 1}));
  EXPECT_FALSE(json["as_promised"]);
}

}  // namespace
}  // namespace daymark::redteam
