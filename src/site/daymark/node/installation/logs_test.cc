#include "daymark/node/installation/logs.h"

#include <fstream>

#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::installation {
namespace {

std::string content_of(const std::string& path) {
  std::string out;
  std::getline(std::ifstream(path), out);
  return out;
}

TEST(Logs, ALargeLogIsRotatedWhileItsWriterRuns) {
  const tlog::testing::TemporaryFolder root;
  const Directory directory(root.path());
  ASSERT_TRUE(make_folder(directory.logs()));
  std::ofstream(directory.log("quiet")) << "short";
  std::ofstream writer(directory.log("host"), std::ios::app);
  for (const std::string text : {"the first part", "the second part"}) {
    writer << text << std::flush;
    rotate_logs(directory, 10);
    EXPECT_EQ(content_of(directory.log("host") + ".1"), text);
  }
  writer << "rest" << std::flush;
  rotate_logs(directory, 10);
  EXPECT_EQ(content_of(directory.log("host")), "rest");
  EXPECT_EQ(content_of(directory.log("host") + ".1"), "the second part");
  EXPECT_EQ(content_of(directory.log("quiet")), "short");
}

}  // namespace
}  // namespace daymark::installation
