#include "daymark/catalog/rules.h"

#include <gtest/gtest.h>

#include "daymark/base/errors.h"
#include "daymark/catalog/errors.h"

namespace daymark::catalog {
namespace {

TEST(Rules, AreShippedWithTheirSources) {
  const auto rules = load_rules(DAYMARK_SOURCE_DIR "/data/catalog/rules.csv").value();
  for (const ExportRule& rule : rules) {
    EXPECT_FALSE(rule.set.empty());
    EXPECT_FALSE(rule.from.source.empty()) << rule.clause;
    EXPECT_FALSE(day_in(rule.from.date).empty()) << rule.clause;
    EXPECT_TRUE(rule.from.confidence == "high" || rule.from.confidence == "medium");
  }
  EXPECT_EQ(days_of_change(rules),
            (std::vector<std::string>{"2022-10-07", "2023-10-23", "2023-11-17", "2025-04-09",
                                      "2026-01-15"}));
  EXPECT_TRUE(rules[0].is_in_force("2022-10-07"));
  EXPECT_TRUE(rules[0].is_in_force("2023-11-16"));
  EXPECT_FALSE(rules[0].is_in_force("2023-11-17"));
  EXPECT_FALSE(rules[0].is_in_force("2022-10-06"));
}

TEST(Rules, AreReadAsPeopleWriteThem) {
  const std::string text =
      "Our limits;;;;\r\n\r\nClause;Effect;In force from;TPP at least;Density below\r\n"
      "§ 4;Case-by-case;2026/2/1;1500,5;3,2\r\n;;;;\r\n§ 5;;2026-02-01;;7\r\n";
  const auto rules = parse_rules(text, "ours.csv");
  ASSERT_TRUE(rules) << rules.error().detail;
  ASSERT_EQ(rules->size(), 2U);
  EXPECT_EQ(rules->front().clause, "§ 4");
  EXPECT_EQ(rules->front().effect, RuleEffect::case_by_case);
  EXPECT_EQ(rules->front().in_force_from, "2026-02-01");
  ASSERT_EQ(rules->front().thresholds.size(), 2U);
  EXPECT_EQ(rules->front().thresholds[0].value, 1500.5);
  EXPECT_TRUE(rules->front().thresholds[1].is_below);
  EXPECT_EQ(rules->back().effect, RuleEffect::controlled);
}

TEST(Rules, RefuseWhatIsNoRule) {
  struct Case {
    const char* row;
    Errc code;
    const char* detail;
  };

  for (const Case& bad : {
           Case{"a,controlled,2026-01-01,,", errc::catalog_rule, "column clause"},
           {"a,controlled,January,,5", errc::catalog_rule, "in_force_from"},
           {"a,controlled,2026-02-30,,5", errc::catalog_rule, "in_force_from"},
           {"a,controlled,,,5", errc::catalog_rule, "in_force_from"},
           {"a,controlled,2026-01-02,2026-01-01,5", errc::catalog_rule, "replaced_on"},
           {"a,controlled,2026-01-02,soon,5", errc::catalog_rule, "replaced_on"},
           {"a,forbidden,2026-01-01,,5", errc::catalog_rule, "effect"},
           {"a,controlled,2026-01-01,,-5", errc::number_malformed, "tpp_below"},
           {"a,controlled,2026-01-01,,much", errc::number_malformed, "tpp_below"},
           {"a,controlled", errc::csv_malformed, "line 2"},
       }) {
    const std::string text =
        "clause,effect,in_force_from,replaced_on,tpp_below\n" + std::string(bad.row) + "\n";
    const auto rules = parse_rules(text, "ours.csv");
    ASSERT_FALSE(rules) << bad.row;
    EXPECT_EQ(rules.error().error.code, bad.code) << bad.row;
    EXPECT_TRUE(rules.error().detail.contains(bad.detail)) << rules.error().detail;
  }
  EXPECT_EQ(parse_rules("clause,in_force_from\n", "x").error().error.code, errc::catalog_rule);
  EXPECT_EQ(parse_rules("", "x").error().error.code, errc::csv_malformed);
}

TEST(Rules, KnowDays) {
  EXPECT_EQ(day_in("2025-04-09"), "2025-04-09");
  EXPECT_EQ(day_in("2025/4/9"), "2025-04-09");
  EXPECT_EQ(day_in("2025-04-09T12:00:00Z"), "2025-04-09");
  EXPECT_EQ(day_in("2024-02-29"), "2024-02-29");
  for (const char* text : {"", "2025", "2025-04", "9/4/2025", "2025-02-29", "2025-04-09x",
                           "25-04-09", "2025-04-09-", "2025-4294967297-1"})
    EXPECT_EQ(day_in(text), "") << text;
}

}  // namespace
}  // namespace daymark::catalog
