#include "daymark/inventory/stocktake/server_contents.h"

#include <random>

#include <gtest/gtest.h>

#include "daymark/inventory/stocktake/claims.h"
#include "daymark/inventory/stocktake/compare/answer_timing.h"
#include "daymark/inventory/stocktake/image/machines.h"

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
  EXPECT_EQ(contents.name_gpus(result).named, 2U);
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
  EXPECT_EQ(names_at(25), (std::vector<std::string>{"D", "B", "C"}));
}

/// Each string has the GPUs of one server, one letter for each. The list is correct.
StocktakeResult image_audit_at(std::int64_t time, const std::vector<std::string>& servers,
                               bool has_driver) {
  StocktakeResult out = sightings_at(time, {});
  ImageAudit audit;
  for (const std::string& gpus : servers) {
    MachineResult& machine = audit.machines.emplace_back();
    machine.listed.name = "S" + std::to_string(audit.machines.size());
    machine.listed.endorsement_key.fill(static_cast<std::uint8_t>(audit.machines.size()));
    machine.timing = std::make_shared<const AnswerTiming>();
    for (const char gpu : gpus) {
      machine.gpu_indices.push_back(out.accelerators.size());
      GpuResult& one = out.accelerators.emplace_back();
      one.serial = has_driver ? std::string(1, gpu) : "";
      one.chassis = has_driver ? "" : machine.listed.name;
      one.standing = GpuStatus::declared;
      one.timing = machine.timing;
    }
  }
  out.image = std::make_shared<const ImageAudit>(std::move(audit));
  return out;
}

struct MatchedFleet {
  std::set<std::string> all;
  std::set<std::string> shown;  ///< After the last stocktake.
};

MatchedFleet match_fleet(std::vector<StocktakeResult> results) {
  ServerContents contents;
  for (const StocktakeResult& result : results)
    contents.add(result);
  MatchedFleet out;
  for (StocktakeResult& result : results) {
    const ServerMatches matches = contents.name_gpus(result);
    for (const auto& [gpu, time] : matches.departed)
      out.shown.erase(gpu);
    const std::vector<std::string> names = gpu_names_of(result);
    for (std::size_t i = 0; i < names.size(); ++i) {
      out.all.insert(names[i]);
      out.shown.erase(names[i]);
      if (basis_of(result.accelerators[i]).shown() > 0) out.shown.insert(names[i]);
    }
  }
  return out;
}

TEST(ServerContents, ShowTheRemainingGpuOnceADriverHasNamedIt) {
  const StocktakeResult first = image_audit_at(10, {"AB", "C"}, true);
  const StocktakeResult last = image_audit_at(30, {"B", "C"}, false);
  EXPECT_EQ(match_fleet({first, image_audit_at(20, {"B", "C"}, true), last}).shown,
            (std::set<std::string>{"B", "C"}));
  EXPECT_EQ(match_fleet({first, image_audit_at(20, {"B", "C"}, false), last}).shown,
            std::set<std::string>{"C"});
}

TEST(ServerContents, DoNotTakeAnUnlistedHostNameForAMove) {
  StocktakeResult ordinary = sightings_at(20, {{"A", ""}});
  ordinary.accelerators[0].standing = GpuStatus::declared;
  ordinary.accelerators[0].host = "node7";
  EXPECT_EQ(
      match_fleet({image_audit_at(10, {"A"}, true), ordinary, image_audit_at(30, {"A"}, false)})
          .shown,
      std::set<std::string>{"A"});
}

/// Moves one GPU to a random server, or retires it. Returns the number of GPUs retired.
std::size_t move_or_retire(std::vector<std::string>& servers, std::mt19937& random) {
  std::string& from = servers[random() % servers.size()];
  if (from.empty()) return 0;
  const char gpu = from[random() % from.size()];
  std::erase(from, gpu);
  const std::size_t to = random() % (servers.size() + 1);
  if (to == servers.size()) return 1;
  servers[to] += gpu;
  return 0;
}

TEST(ServerContents, CountEachGpuOnceThroughMovesAndRetirements) {
  for (unsigned seed = 0; seed < 300; ++seed) {
    SCOPED_TRACE(seed);
    std::mt19937 random(seed);
    std::vector<std::string> servers{"AB", "CD", "EF"};
    std::size_t installed = 6;
    std::vector<StocktakeResult> results;
    for (std::int64_t month = 1; month <= 6; ++month) {
      const bool has_driver = random() % 3 == 0;
      results.push_back(image_audit_at(month, servers, has_driver));
      const MatchedFleet fleet = match_fleet(results);
      ASSERT_EQ(fleet.all.size(), 6U) << month;
      ASSERT_LE(fleet.shown.size(), installed) << month;
      ASSERT_TRUE(!has_driver || fleet.shown.size() == installed) << month;
      installed -= move_or_retire(servers, random);
    }
  }
}

}  // namespace
}  // namespace daymark::stocktake
