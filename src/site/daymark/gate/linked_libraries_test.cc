#include "daymark/gate/linked_libraries.h"

#include <filesystem>
#include <set>
#include <string>

#include <gtest/gtest.h>

#include "daymark/base/error_table.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/gate/gate_testing.h"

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
  // Every mapping counts, because a library such as ICU's data may have no executable part.
  const std::string mappings = *read_text("/proc/self/maps");
  const std::set<fs::path> said = real_paths(*listed);
  for (const fs::path& library : said)
    EXPECT_TRUE(mappings.contains(" " + library.string() + "\n")) << library;
  EXPECT_FALSE(said.contains(fs::canonical("/proc/self/exe")));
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
