#include "daymark/redteam/threats/threat_list.h"

#include <sstream>

#include <gtest/gtest.h>

#include "daymark/base/file.h"

namespace daymark::threats {
namespace {

struct ModelRow {
  std::string name;
  std::string line;
  bool has_test = false;  ///< whether its table has a column for tests
};

/// Reads the rows of all tables in the threat model, by their names.
std::vector<ModelRow> model_rows() {
  constexpr std::string_view before = "| <a id=\"";
  const auto page = read_text(DAYMARK_SOURCE_DIR "/docs/design/threat-model.md");
  EXPECT_TRUE(page);
  std::vector<ModelRow> out;
  std::istringstream lines(page.value_or(""));
  bool has_test = false;
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with("|") || line.starts_with("| ---")) continue;
    if (line.starts_with("| part |") || line.starts_with("| attack |")) {
      has_test = line.ends_with("| test |");
      continue;
    }
    EXPECT_TRUE(line.starts_with(before)) << "a row without a name: " << line;
    const std::string rest = line.substr(std::min(before.size(), line.size()));
    out.push_back({rest.substr(0, rest.find('"')), line, has_test});
  }
  return out;
}

TEST(ThreatList, HasTheRowsOfTheThreatModel) {
  const std::vector<ModelRow> model = model_rows();
  ASSERT_EQ(model.size(), threat_list().size());
  for (std::size_t i = 0; i < model.size(); ++i)
    EXPECT_EQ(model[i].name, threat_list()[i].name);
}

TEST(ThreatList, NamesATestForEachUnsimulatedThreat) {
  const std::vector<ModelRow> model = model_rows();
  ASSERT_EQ(model.size(), threat_list().size());
  for (std::size_t i = 0; i < model.size(); ++i) {
    const Threat& threat = threat_list()[i];
    EXPECT_EQ(threat.unplayed.empty(), threat.test.empty()) << threat.name;
    EXPECT_TRUE(!model[i].has_test || model[i].line.contains(threat.test)) << threat.name;
  }
}

}  // namespace
}  // namespace daymark::threats
