// Every cheat that the table promises is caught, and no honest accelerator accused.
#include "daymark/redteam/stocktake_attacks.h"

#include <algorithm>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

namespace daymark::redteam {
namespace {

StocktakeReport play(std::uint64_t seed, std::size_t runs) {
  Progress progress("runs", runs);
  return attack_stocktake({seed, runs}, progress);
}

const StocktakeRow& row_of(const StocktakeReport& report, std::string_view attack) {
  return *std::ranges::find(report.rows, attack, &StocktakeRow::attack);
}

TEST(StocktakeAttacks, EndAsPromised) {
  const StocktakeReport report = play(1, 3);
  EXPECT_TRUE(report.as_promised()) << to_text(report);
  EXPECT_EQ(report.runs, 3U);
  EXPECT_GT(report.honest, 150U);
}

/// By the rule that is about it, not by another one that would hide a fault.
TEST(StocktakeAttacks, EachHasItsRule) {
  const StocktakeReport report = play(2, 2);
  using Rules = std::map<std::string_view, std::size_t>;
  const auto rules = [&](std::string_view attack) { return row_of(report, attack).rules; };
  EXPECT_EQ(rules("yesterday's answer"), (Rules{{"stocktake_other_challenge", 8}}));
  EXPECT_EQ(rules("an answer relayed from another city"), (Rules{{"stocktake_far", 8}}));
  EXPECT_EQ(rules("a dummy with a certificate of its own"), (Rules{{"chain_root", 2}}));
  EXPECT_EQ(rules("a recorded report"), (Rules{{"evidence_nonce", 2}}));
  EXPECT_EQ(rules("moved labels"), (Rules{{"stocktake_relabelled", 4}}));
  EXPECT_EQ(rules("one chip in two halls"), (Rules{{"stocktake_device_twice", 2}}));
  EXPECT_EQ(rules("a serial that the list has twice"), (Rules{{"stocktake_listed_twice", 2}}));
  EXPECT_EQ(rules("a helper in the hall, the chips elsewhere"), (Rules{{"stocktake_signed", 8}}));
}

TEST(StocktakeAttacks, ASeedFixesThem) {
  EXPECT_EQ(to_json(play(3, 1)), to_json(play(3, 1)));
}

TEST(StocktakeAttacks, ACheatThatPassesBreaksThePromise) {
  StocktakeReport report = play(4, 1);
  EXPECT_TRUE(nlohmann::json::parse(to_json(report)).at("as_promised").get<bool>());
  --report.rows.front().caught;
  EXPECT_FALSE(report.as_promised());
  EXPECT_NE(to_text(report).find("UNEXPECTED"), std::string::npos);
  ++report.rows.front().caught;
  report.accused = 1;
  EXPECT_FALSE(report.as_promised());
}

}  // namespace
}  // namespace daymark::redteam
