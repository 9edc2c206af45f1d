// Runs the unit tests of a layer: LAYER_tests [MODULE] [GOOGLETEST_OPTION…]
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

namespace {

/// The names of each module's tests. A test in a header is listed for no module, and so runs with
/// all of them.
std::map<std::string, std::set<std::string>> tests_by_module() {
  const std::map<std::string_view, std::string> module_of_source{
#include "test_sources.inc"
  };
  std::map<std::string, std::set<std::string>> out;
  const testing::UnitTest& all = *testing::UnitTest::GetInstance();
  for (int i = 0; i < all.total_test_suite_count(); ++i) {
    const testing::TestSuite& suite = *all.GetTestSuite(i);
    for (int j = 0; j < suite.total_test_count(); ++j) {
      const testing::TestInfo& test = *suite.GetTestInfo(j);
      const auto found = module_of_source.find(test.file());
      if (found == module_of_source.end()) continue;
      out[found->second].insert(fmt::format("{}.{}", suite.name(), test.name()));
    }
  }
  return out;
}

class FilterReset : public testing::EmptyTestEventListener {
  void OnTestProgramStart(const testing::UnitTest& /*all*/) override {
    GTEST_FLAG_SET(filter, "*");
  }
};

/// Adds the other modules' tests to what --gtest_filter excludes. Returns false if `module` has no
/// tests.
bool select_module(const std::string& module) {
  const auto tests = tests_by_module();
  const auto own = tests.find(module);
  if (own == tests.end()) return false;
  std::string filter = GTEST_FLAG_GET(filter);
  if (!filter.contains('-')) filter += '-';
  for (const auto& [other, names] : tests) {
    for (const std::string& name : names) {
      if (!own->second.contains(name)) filter += ':' + name;
    }
  }
  GTEST_FLAG_SET(filter, filter);
  // GoogleTest would print this long filter after it has applied it.
  testing::TestEventListeners& listeners = testing::UnitTest::GetInstance()->listeners();
  listeners.Append(std::make_unique<FilterReset>().release());
  return true;
}

}  // namespace

int main(int argc, char** argv) {
  testing::InitGoogleTest(&argc, argv);
  const std::vector<std::string> modules(argv + 1, argv + argc);
  if (modules.size() > 1 || (modules.size() == 1 && !select_module(modules[0]))) {
    fmt::print(stderr, "This program has no module \"{}\".\n", fmt::join(modules, " "));
    return 2;
  }
  return RUN_ALL_TESTS();
}
