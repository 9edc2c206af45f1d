#include "daymark/node/installation/parts.h"

#include <algorithm>

#include <gtest/gtest.h>

namespace daymark::installation {
namespace {

using supervisor::Part;

const Directory directory("/home");
const PartOptions options{"/bin/daymark", "", "log+key"};

bool has(const Part& part, const std::vector<std::string>& wanted) {
  return !std::ranges::search(part.command.arguments, wanted).empty();
}

TEST(Parts, GiveEachServerItsOwnPort) {
  const std::vector<Part> parts = fleet_parts(directory, Settings{}, options);
  std::vector<std::string> names;
  for (const Part& part : parts)
    names.push_back(part.name);
  EXPECT_EQ(names,
            (std::vector<std::string>{"witness", "mirror-a", "mirror-b", "beacon", "authority"}));
  EXPECT_TRUE(has(parts[0], {"--port", "7101"}));
  EXPECT_TRUE(has(parts[2], {"--port", "7103", "--mirror", "--log-url", "http://127.0.0.1:7100"}));
  EXPECT_TRUE(has(parts[3], {"--listen", "127.0.0.1:7104"}));
  EXPECT_TRUE(has(parts[4], {"--port", "7100"}));
}

TEST(Parts, StopTheHostBeforeTheAuthority) {
  const std::vector<Part> servers = fleet_parts(directory, Settings{}, options);
  for (const Part& part : servers)
    EXPECT_GT(host_part(directory, {}, options).rank, part.rank);
}

TEST(Parts, PassOnWhatWasAskedOfTheHost) {
  PartOptions asked = options;
  asked.host = {"--figures", "127.0.0.1:9400"};
  EXPECT_TRUE(has(host_part(directory, {}, asked), asked.host));
}

TEST(Parts, FollowASteppedClock) {
  PartOptions stepped = options;
  stepped.clock_file = "/clock";
  EXPECT_TRUE(has(host_part(directory, {}, stepped),
                  {"/bin/daymark", "--clock-file", "/clock", "host", "run", "--dir", "/home"}));
}

}  // namespace
}  // namespace daymark::installation
