#include "daymark/redteam/threats/threat_list.h"

#include <algorithm>
#include <filesystem>
#include <sstream>

#include <gtest/gtest.h>

#include "daymark/base/file.h"

namespace daymark::threats {
namespace {

/// The names of the rows in all tables of the threat model.
std::vector<std::string> model_names() {
  constexpr std::string_view before = "| <a id=\"";
  const auto page = read_text(DAYMARK_SOURCE_DIR "/docs/design/threat-model.md");
  EXPECT_TRUE(page);
  std::vector<std::string> out;
  std::istringstream lines(page.value_or(""));
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with("|") || line.starts_with("| ---")) continue;
    if (line.starts_with("| part |") || line.starts_with("| attack |")) continue;
    EXPECT_TRUE(line.starts_with(before)) << "a row without a name: " << line;
    const std::string rest = line.substr(std::min(before.size(), line.size()));
    out.push_back(rest.substr(0, rest.find('"')));
  }
  return out;
}

/// All build files of libraries and tests as one text, with a space for each line break.
std::string build_files() {
  std::string out;
  for (const char* const root : {DAYMARK_SOURCE_DIR "/src", DAYMARK_SOURCE_DIR "/tests"}) {
    for (const auto& entry : std::filesystem::recursive_directory_iterator(root)) {
      if (entry.path().filename() == "CMakeLists.txt")
        out += read_text(entry.path().string()).value_or("");
    }
  }
  std::ranges::replace(out, '\n', ' ');
  return out;
}

/// `test` is a path, a command or a test program.
bool test_exists(const std::string& test, const std::string& build) {
  if (test.contains('/')) return std::filesystem::exists(DAYMARK_SOURCE_DIR "/" + test);
  if (test.starts_with("daymark ")) {
    const auto commands = read_text(DAYMARK_SOURCE_DIR "/cmd/daymark/commands.def");
    return commands && commands->contains('"' + test.substr(test.find(' ') + 1) + '"');
  }
  return build.contains("daymark_test_program(" + test + " ") ||
         build.contains("daymark_library(" + test.substr(0, test.rfind("_test")) + " ");
}

TEST(ThreatList, HasTheRowsOfTheThreatModel) {
  const std::vector<std::string> names = model_names();
  ASSERT_EQ(names.size(), threat_list().size());
  for (std::size_t i = 0; i < names.size(); ++i)
    EXPECT_EQ(names[i], threat_list()[i].name);
}

TEST(ThreatList, NamesATestForEachUnsimulatedThreat) {
  const std::string build = build_files();
  for (const Threat& threat : threat_list()) {
    EXPECT_EQ(threat.unplayed.empty(), threat.test.empty()) << threat.name;
    EXPECT_TRUE(threat.test.empty() || test_exists(std::string(threat.test), build)) << threat.name;
  }
}

}  // namespace
}  // namespace daymark::threats
