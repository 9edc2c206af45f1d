#include "daymark/gate/linked_libraries.h"

#include <algorithm>
#include <filesystem>
#include <set>

#include <gtest/gtest.h>

#include "daymark/base/error_table.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/gate/gate_testing.h"
#include "daymark/gate/mapped_code.h"

namespace daymark::gate {
namespace {

namespace fs = std::filesystem;

std::set<fs::path> real_paths(const std::vector<std::string>& paths) {
  std::set<fs::path> out;
  for (const std::string& path : paths)
    out.insert(fs::canonical(path));
  return out;
}

/// The linker's list must match this process's mappings, since the test calls no dlopen.
TEST(LinkedLibraries, AreThoseThatAProgramMaps) {
  const auto listed = linked_libraries(fs::canonical("/proc/self/exe").string());
  ASSERT_TRUE(listed) << describe(listed.error());
  std::set<fs::path> mapped;
  for (const MappedCode& one : parse_mapped_code(*read_text("/proc/self/maps"))) {
    if (one.inode != 0) mapped.insert(one.path);
  }
  mapped.erase(fs::canonical("/proc/self/exe"));
  const std::set<fs::path> said = real_paths(*listed);
  EXPECT_TRUE(std::ranges::includes(mapped, said));
  EXPECT_GE(said.size(), 3U);
}

TEST(LinkedLibraries, AFileThatIsNoProgramHasNone) {
  const testing::Workshop workshop;
  workshop.write("text", "#!/bin/sh\n");
  const auto listed = linked_libraries(workshop.path("text"));
  ASSERT_TRUE(listed);
  EXPECT_TRUE(listed->empty());
}

TEST(CodeFiles, AreFoundInDirectories) {
  const testing::Workshop workshop;
  const std::string folder = workshop.path("lib");
  fs::create_directories(folder + "/deep");
  fs::copy_file(workshop.trainer(), folder + "/deep/a.so");
  fs::create_symlink(workshop.trainer(), folder + "/link.so");
  workshop.write("lib/text.py", "print()");
  workshop.write("lib/empty", "");
  const auto found = code_files_in(folder);
  ASSERT_TRUE(found);
  EXPECT_EQ(*found, std::vector{folder + "/deep/a.so"});
  EXPECT_EQ(*code_files_in(workshop.trainer()), std::vector{workshop.trainer()});
  const auto none = code_files_in(workshop.path("nothing"));
  ASSERT_FALSE(none);
  EXPECT_EQ(none.error().error.code, errc::file_not_opened);
  EXPECT_EQ(none.error().subject, workshop.path("nothing"));
}

}  // namespace
}  // namespace daymark::gate
