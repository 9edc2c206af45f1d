#include "daymark/redteam/threats/report.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

namespace daymark::threats {
namespace {

ThreatReport small_report() {
  AttackResult stopped;
  stopped.threat = "relay";
  stopped.attack = "a <script>relay</script> | near a beacon";
  stopped.passed = {0, 20};
  AttackResult open;
  open.threat = "key-cloned";
  open.attack = "a copy of the key";
  open.passed = {15, 148};
  open.may_pass = true;
  open.noticed = 6;
  open.noticed_after = median_of({hours(1), hours(2), hours(3), hours(4), hours(5), hours(6)}, 0);
  ThreatReport out;
  out.attacks = {stopped, open};
  out.unplayed = {{"tpm", "a software TPM", "needs a TPM", "evidence_test"}};
  out.alarms = {{"silence", "authority", {1, 100}}};
  HonestCost cost;
  cost.run = attacked_run;
  cost.chips = 100;
  cost.failed = {2, 100};
  out.costs = {cost};
  return out;
}

TEST(ThreatReport, FailsOnlyOnAnUnexpectedSuccess) {
  ThreatReport report = small_report();
  EXPECT_TRUE(report.as_promised());
  report.attacks.front().passed.count = 1;
  EXPECT_FALSE(report.as_promised());
  EXPECT_EQ(nlohmann::json::parse(to_json(report))["as_promised"], false);
  EXPECT_TRUE(to_text(report).contains("1 succeeded that should have been stopped"));
}

TEST(ThreatReport, PrintsProportionsWithTheirIntervals) {
  const auto document = nlohmann::json::parse(to_json(small_report()));
  const auto& open = document["attacks"][1];
  EXPECT_NEAR(open["passed"]["low"].get<double>(), 0.0624, 5e-5);
  EXPECT_NEAR(open["passed"]["high"].get<double>(), 0.1605, 5e-5);
  EXPECT_EQ(open["noticed_after"]["median_h"], 3);
  EXPECT_EQ(document["attacks"][0]["noticed"], nullptr);
  EXPECT_TRUE(to_markdown(small_report()).contains("10 % (6 to 16 %)"));
}

TEST(ThreatReport, EscapesText) {
  const std::string page = to_html(small_report());
  EXPECT_FALSE(page.contains("<script>"));
  EXPECT_TRUE(page.contains("&lt;script&gt;relay"));
  EXPECT_FALSE(page.contains("http")) << "nothing from elsewhere";
  EXPECT_EQ(page, to_html(small_report()));
  EXPECT_TRUE(to_markdown(small_report()).contains("relay</script> \\| near"));
}

TEST(ThreatReport, ReplacesItsTablesAndNothingElse) {
  const std::string begin = "<!-- begin: daymark redteam --all -->\n";
  const std::string end = "<!-- end: daymark redteam --all -->\n";
  const auto page = replace_tables("before\n" + begin + "old\n" + end + "after\n", "new\n");
  ASSERT_TRUE(page);
  EXPECT_EQ(*page, "before\n" + begin + "\nnew\n\n" + end + "after\n");
  EXPECT_EQ(replace_tables(*page, "new\n"), page);
  EXPECT_EQ(replace_tables("a page of somebody's\n", "new\n"), std::nullopt);
  EXPECT_EQ(replace_tables(end + begin, "new\n"), std::nullopt);
}

}  // namespace
}  // namespace daymark::threats
