#include "daymark/inventory/stocktake/server_contents.h"

#include <gtest/gtest.h>

#include "daymark/inventory/stocktake/claims.h"

namespace daymark::stocktake {
namespace {

/// Each pair is a serial and a server. Either may be empty.
StocktakeResult sightings_at(std::int64_t time,
                             const std::vector<std::pair<std::string, std::string>>& gpus) {
  StocktakeResult out;
  out.challenges.emplace_back().from = {time};
  for (const auto& [serial, server] : gpus) {
    GpuResult& one = out.accelerators.emplace_back();
    one.serial = serial;
    one.chassis = server;
    one.standing = server.empty() ? GpuStatus::missing : GpuStatus::declared;
  }
  return out;
}

TEST(ServerContents, DoNotGuessWhichGpuHasLeft) {
  ServerContents contents;
  contents.add(sightings_at(10, {{"A", "S"}, {"B", "S"}}));
  StocktakeResult result = sightings_at(20, {{"", "S"}, {"", "S"}});
  result.accelerators[0].standing = GpuStatus::missing;
  EXPECT_EQ(gpu_names_of(result), (std::vector<std::string>{"S#2", "S#1"}));
  EXPECT_EQ(contents.name_gpus(result), 2U);
  EXPECT_EQ(count_of(result, GpuStatus::missing), 2U);
}

TEST(ServerContents, NameOnlyTheGpusThatWereStillInTheServer) {
  ServerContents contents;
  contents.add(sightings_at(20, {{"A", "T"}, {"B", ""}}));
  contents.add(sightings_at(10, {{"A", "S"}, {"B", "S"}, {"C", "S"}, {"D", "S"}}));
  const auto names_at = [&](std::int64_t time) {
    StocktakeResult result = sightings_at(time, {{"", "S"}, {"", "S"}, {"C", "S"}});
    contents.name_gpus(result);
    return gpu_names_of(result);
  };
  EXPECT_EQ(names_at(5), (std::vector<std::string>{"A", "B", "C"}));
  EXPECT_EQ(names_at(15), (std::vector<std::string>{"A", "B", "C"}));
  EXPECT_EQ(names_at(25), (std::vector<std::string>{"D", "S#1", "C"}));
}

}  // namespace
}  // namespace daymark::stocktake
