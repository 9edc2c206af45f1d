#include "daymark/redteam/gate_attacks.h"

#include <algorithm>

#include <gtest/gtest.h>

namespace daymark::redteam {

namespace {

TEST(GateAttacks, EndAsTheDocumentationPromises) {
  const GateReport report = attack_gates();
  for (const GateRow& row : report.rows)
    EXPECT_TRUE(row.as_promised()) << row.attack << ": " << row.answer;
  const auto refused = std::ranges::count(report.rows, GateOutcome::refused, &GateRow::outcome);
  EXPECT_GE(refused, 3);
  const auto untried = std::ranges::find(report.rows, GateOutcome::untried, &GateRow::outcome);
  if (untried != report.rows.end()) GTEST_SKIP() << untried->answer;
}

TEST(GateAttacks, OneThatPassesAgainstThePromiseIsSaid) {
  GateReport report;
  report.rows.push_back(
      {"a way in", gate::GateKind::devices, GateOutcome::passed, "open", GateOutcome::refused});
  EXPECT_FALSE(report.as_promised());
  EXPECT_NE(to_text(report).find("UNEXPECTED"), std::string::npos);
  report.rows.front().outcome = GateOutcome::refused;
  EXPECT_TRUE(report.as_promised());
}

}  // namespace

}  // namespace daymark::redteam
