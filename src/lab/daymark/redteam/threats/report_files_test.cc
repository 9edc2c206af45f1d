#include "daymark/redteam/threats/report_files.h"

#include <gtest/gtest.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::threats {
namespace {

TEST(ReportFiles, RejectsPathsThatCannotBeWrittenAndPagesWithoutMarkers) {
  const tlog::testing::TemporaryFolder directory;
  const std::string notes = directory.path() + "/notes.md";
  EXPECT_TRUE(check_report_files({}));
  EXPECT_TRUE(check_report_files({"", notes}));
  for (const std::string& html : {directory.path(), directory.path() + "/missing/page.html"})
    EXPECT_EQ(check_report_files({html, ""}).error().error.code, errc::file_not_written);
  ASSERT_TRUE(write_text(notes, "My notes\n"));
  EXPECT_EQ(check_report_files({"", notes}).error().error.code, errc::file_exists);
  EXPECT_FALSE(write_report_files({}, {"", notes}));
  EXPECT_EQ(read_text(notes).value(), "My notes\n");
}

TEST(ReportFiles, KeepsTheTextAroundTheMarkers) {
  const tlog::testing::TemporaryFolder directory;
  const ReportFiles files{directory.path() + "/page.html", directory.path() + "/page.md"};
  const std::string before = "Before\n<!-- begin: daymark redteam --all -->\n";
  const std::string after = "<!-- end: daymark redteam --all -->\nAfter\n";
  ASSERT_TRUE(write_text(files.markdown, before + "Old tables\n" + after));
  ASSERT_TRUE(write_report_files({}, files));
  EXPECT_EQ(read_text(files.markdown).value(), before + "\n" + to_markdown({}) + "\n" + after);
  EXPECT_EQ(read_text(files.html).value(), to_html({}));
}

}  // namespace
}  // namespace daymark::threats
