#include "daymark/gate/list_builder.h"

#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/gate/approved_code.h"
#include "daymark/gate/errors.h"
#include "daymark/gate/gate_testing.h"

namespace daymark::gate {
namespace {

TEST(ListBuilder, ApprovesProgramsModelsAndLibraries) {
  const testing::Workshop files;
  files.write("plugin.so", "plugin");
  const std::string plugin = files.path("plugin.so");
  const std::vector lists{files.path("list")};
  const auto written = write_approved_list(
      {{files.trainer(), "/bin/sh"}, {plugin, plugin}, false, {{"llama", Digest{7}}}}, lists[0]);
  ASSERT_TRUE(written);
  EXPECT_EQ(written->names, (std::vector<std::string>{"trainer", "llama"})) << "sh is the trainer";
  EXPECT_EQ(written->library_count, 1U);
  EXPECT_EQ(written->root, ApprovedPrograms::parse(read_file(lists[0]).value())->root());

  const ApprovedCode approved = ApprovedCode::read(lists, nullptr).value();
  EXPECT_TRUE(approved.approves(testing::digest_of_file(files.trainer())));
  EXPECT_TRUE(approved.approves(testing::digest_of_file(plugin)));
  EXPECT_TRUE(approved.approves(Digest{7}));
}

TEST(ListBuilder, TheLibraryFileCountsTowardsTheLimit) {
  const testing::Workshop files;
  ListContents contents;
  for (Byte i = 0; i < order::programs_max; ++i)
    contents.models.push_back({"model" + std::to_string(i), Digest{i}});
  EXPECT_TRUE(write_approved_list(contents, files.path("full")));
  EXPECT_FALSE(files.has("full.libraries"));

  contents.libraries = {files.trainer()};
  const auto written = write_approved_list(contents, files.path("over"));
  ASSERT_FALSE(written);
  EXPECT_EQ(written.error().error.code, errc::gate_too_many);
  EXPECT_FALSE(files.has("over") || files.has("over.libraries"));
}

}  // namespace
}  // namespace daymark::gate
