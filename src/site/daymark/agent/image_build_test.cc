#include "daymark/agent/image_build.h"

#include <filesystem>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "daymark/agent/errors.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/temporary_directory.h"

namespace daymark::agent {

namespace {

Outcome<std::vector<Byte>> build_with_script(const std::string& script) {
  const TemporaryDirectory source = TemporaryDirectory::make().value();
  for (const char* part : {"/src", "/firmware", "/script"})
    DAYMARK_CHECK(make_folder(source.path() + part));
  const std::string file = source.path() + "/script/firmware";
  DAYMARK_CHECK(write_text(file, "#!/bin/sh\n" + script));
  std::filesystem::permissions(file, std::filesystem::perms::owner_all);
  auto out = build_image({source.path(), "rv32", "first_stage"});
  EXPECT_FALSE(std::filesystem::exists(source.path() + "/build")) << "the build runs in a copy";
  return out;
}

TEST(ImageBuild, RunsTheScriptWithoutTheCallersEnvironment) {
  const auto image = build_with_script(
      "mkdir -p build/firmware/$1\n"
      "printf %s \"$LC_ALL ${HOME-unset}\" > build/firmware/$1/first_stage.bin\n");
  EXPECT_EQ(text_of(image.value()), "C unset");
}

TEST(ImageBuild, ReportsTheEndOfTheOutputOfAFailedBuild) {
  const Failure failure = build_with_script("seq 1000; echo no compiler >&2; exit 1\n").error();
  EXPECT_EQ(failure.error.code, errc::agent_image_not_built);
  EXPECT_TRUE(failure.detail.ends_with("1000\nno compiler\n"));
  EXPECT_EQ(failure.detail.size(), 600U);
  EXPECT_EQ(build_image({"/nonexistent"}).error().error.code, errc::file_not_read);
}

}  // namespace

}  // namespace daymark::agent
