#include "daymark/catalog/rule_judge.h"

#include <algorithm>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

namespace daymark::catalog {
namespace {

const std::string judged_folder = DAYMARK_SOURCE_DIR "/data/catalog";

const std::vector<ExportRule>& shipped_rules() {
  static const std::vector<ExportRule> rules = load_rules(judged_folder + "/rules.csv").value();
  return rules;
}

const Catalog& judged_catalog() {
  static const Catalog catalog = load_catalog(judged_folder).value();
  return catalog;
}

std::vector<Standing> history_of(const char* name) {
  const Chip& chip = **judged_catalog().named_chip(name);
  std::vector<Standing> out;
  for (const std::string& day : days_of_change(shipped_rules()))
    out.push_back(judge_chip_of(chip.vendor, shipped_rules(), measure(chip), day).standing);
  return out;
}

using enum Standing;
using History = std::vector<Standing>;

TEST(RuleJudge, TellsTheHistoryOfKnownChips) {
  EXPECT_EQ(history_of("H20"), (History{free, free, free, controlled, case_by_case}));
  EXPECT_EQ(history_of("A800"), (History{free, controlled, controlled, controlled, case_by_case}));
  EXPECT_EQ(history_of("H100"),
            (History{controlled, controlled, controlled, controlled, case_by_case}));
  EXPECT_EQ(history_of("MI325X"),
            (History{controlled, controlled, controlled, controlled, case_by_case}));
  EXPECT_EQ(history_of("B200"),
            (History{controlled, controlled, controlled, controlled, controlled}));
}

TEST(RuleJudge, AppliesARuleOnlyToItsVendors) {
  EXPECT_EQ(history_of("H800"), (History{free, controlled, controlled, controlled, case_by_case}));
  EXPECT_EQ(history_of("910C"), History(5, controlled));
  EXPECT_EQ(history_of("910B"), (History{free, free, controlled, controlled, controlled}));
  const auto own =
      parse_rules("clause,from,tpp_at_least,vendors\nours,2026-01-01,1,amd; nvidia\n", "own")
          .value();
  const ChipMeasures chip = measure(**judged_catalog().named_chip("H20"));
  EXPECT_EQ(judge_chip_of("NVIDIA", own, chip, "2026-01-01").standing, controlled);
  EXPECT_EQ(judge_chip_of("Huawei", own, chip, "2026-01-01").standing, free);
}

TEST(RuleJudge, LeavesOpenWhatMissingFiguresCouldChange) {
  EXPECT_EQ(history_of("MI308X"),
            (History{undecided, undecided, undecided, controlled, undecided}));
  EXPECT_EQ(history_of("L20"), (History{free, free, undecided, undecided, undecided}));
  for (const Standing standing : history_of("S80"))
    EXPECT_EQ(standing, undecided);
}

/// The column as its readers know it, from the rules.
std::string class_of(const Chip& chip) {
  const RuleVerdict verdict = judge_chip(shipped_rules(), measure(chip), "2023-11-17");
  if (verdict.standing == free) return "below";
  if (verdict.standing == undecided) return chip.tpp ? "needs die area" : "unknown";
  return verdict.grounds().front().rule->clause.substr(0, std::string("3A090.a").size());
}

TEST(RuleJudge, AgreesWithTheClassesOfTheCatalogue) {
  for (const Chip& chip : judged_catalog().chips())
    EXPECT_EQ(class_of(chip), chip.us_class) << chip.id;
}

/// The rule of October 2023 written out by hand.
bool is_controlled_2023(double tpp, double density) {
  return tpp >= 4800 || (tpp >= 1600 && density >= 5.92) ||
         (tpp >= 2400 && density >= 1.6 && density < 5.92) ||
         (tpp >= 1600 && density >= 3.2 && density < 5.92);
}

TEST(RuleJudge, DrawsTheLinesWhereTheRuleDoes) {
  for (const double tpp : {0.0, 1599.9, 1600.0, 2399.9, 2400.0, 4799.9, 4800.0, 1e5}) {
    for (const double density : {0.0, 1.59, 1.6, 3.19, 3.2, 5.91, 5.92, 100.0}) {
      ChipMeasures chip;
      chip[ChipMetric::tpp].value = tpp;
      chip[ChipMetric::density].value = density;
      const Standing found = judge_chip(shipped_rules(), chip, "2025-01-01").standing;
      EXPECT_EQ(found, is_controlled_2023(tpp, density) ? controlled : free) << tpp << density;
    }
  }
}

TEST(RuleJudge, NamesTheRuleAndItsArithmetic) {
  const ChipMeasures chip = measure(**judged_catalog().named_chip("h20"));
  const RuleVerdict early = judge_chip(shipped_rules(), chip, "2023-10-22");
  ASSERT_EQ(early.grounds().size(), 1U);
  EXPECT_EQ(early.grounds()[0].arithmetic, "TPP 2368 < 4800");
  const RuleVerdict letter = judge_chip(shipped_rules(), chip, "2025-12-31");
  ASSERT_EQ(letter.grounds().size(), 1U);
  EXPECT_EQ(letter.grounds()[0].arithmetic, "memory 4000 >= 1400 GB/s");
  const RuleVerdict late = judge_chip(shipped_rules(), chip, "2026-06-01");
  ASSERT_EQ(late.grounds().size(), 2U);
  EXPECT_EQ(late.grounds()[1].arithmetic, "TPP 2368 < 21000, memory 4000 < 6500 GB/s");
  const RuleVerdict before = judge_chip(shipped_rules(), chip, "2022-10-06");
  EXPECT_EQ(before.standing, undecided) << "no rule is no freedom";
  EXPECT_TRUE(before.grounds().empty());
}

TEST(RuleJudge, SpeaksToPeopleAndPrograms) {
  const Chip* const chip = judged_catalog().find_chip("h20-sxm");
  const ChipStandings one{chip, {judge_chip(shipped_rules(), measure(*chip), "2025-04-09")}};
  const auto json = nlohmann::json::parse(to_json(one));
  EXPECT_EQ(json["standings"][0]["standing"], "controlled");
  EXPECT_EQ(json["standings"][0]["grounds"][0]["rule_set"], "us-2025-04");
  EXPECT_EQ(json["standings"][0]["grounds"][0]["line"], 7);
  EXPECT_EQ(json["figures"]["tpp"], 2368);
  const std::string text = to_text(std::vector{one});
  EXPECT_TRUE(text.contains("148 TFLOPS x 16 bit")) << text;
  EXPECT_TRUE(text.contains("2368 / 814 mm2")) << text;
}

}  // namespace
}  // namespace daymark::catalog
