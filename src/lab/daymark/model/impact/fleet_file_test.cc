#include "daymark/model/impact/fleet_file.h"

#include <filesystem>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/model/impact/errors.h"

namespace daymark::impact {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

struct IsKind {
  std::string name;
  double chips;

  friend bool operator==(const ChipKind& kind, const IsKind& wanted) {
    return kind.name == wanted.name && kind.chips == wanted.chips;
  }
};

FleetFile read(std::string_view text) {
  const auto fleet = parse_fleet(text, "fleet.csv");
  if (!fleet) throw std::runtime_error(fleet.error().detail);
  return *fleet;
}

/// In the form of the list of nodes of Alibaba's cluster of 2023.
TEST(FleetFile, NodesOfACluster) {
  const FleetFile fleet = read(
      "sn,cpu_milli,memory_mib,gpu,model\n"
      "openb-node-0000,32000,262144,0,\n"
      "openb-node-0226,64000,262144,2,P100\n"
      "openb-node-0227,64000,262144,2,P100\n"
      "openb-node-0517,96000,786432,8,G2\n");
  EXPECT_EQ(fleet.chips, 12);
  EXPECT_EQ(fleet.rows, 3);
  EXPECT_THAT(fleet.kinds, ElementsAre(IsKind{"G2", 8}, IsKind{"P100", 4}));
  EXPECT_EQ(to_words(fleet), "12 GPUs in 3 rows: G2 8, P100 4");
}

/// In the form of Helios' GPUs by day and virtual cluster.
TEST(FleetFile, TotalsByDay) {
  const FleetFile fleet = read(
      "date,vchbv,vc6YE,total\n"
      "2020-04-01,112,128,784\n"
      "2020-09-28,64,216,1208\n");
  EXPECT_EQ(fleet.chips, 1208);
  EXPECT_EQ(to_words(fleet), "1,208 GPUs");
}

TEST(FleetFile, TablesAsPeopleKeepThem) {
  const FleetFile titled = read("Our hall;;\n\nHost;GPU;GPUs\na1;H20;8\na2;H20;8\nb1;L20;4\n;;\n");
  EXPECT_THAT(titled.kinds, ElementsAre(IsKind{"H20", 16}, IsKind{"L20", 4}));
  EXPECT_EQ(read("Chip\tCount\nAscend 910C\t384\n").chips, 384);
  EXPECT_EQ(read("GPUs per node,nodes,GPU model\n8,100,H100\n4,2,A100\n").chips, 808);
  EXPECT_EQ(read("host,GPUs per node\na1,8\na2,8\n").chips, 16);
  EXPECT_EQ(read("型号,数量\n昇腾910B,16\n").kinds.front().name, "昇腾910B");
}

TEST(FleetFile, ARowForEachChip) {
  const FleetFile named = read("Serial,Model\n165,H100\n166,H100\n167,H20\n");
  EXPECT_EQ(named.chips, 3);
  EXPECT_THAT(named.kinds, ElementsAre(IsKind{"H100", 2}, IsKind{"H20", 1}));
  EXPECT_EQ(read("host,gpu\na1,H100\na1,H100\n").chips, 2);
  const FleetFile asked = read("index, name, uuid\n0, NVIDIA H20, GPU-1\n1, NVIDIA H20, GPU-2\n");
  EXPECT_THAT(asked.kinds, ElementsAre(IsKind{"NVIDIA H20", 2}));
}

TEST(FleetFile, WhatIsNoNumberIsNamed) {
  for (const char* const cell : {"eight", "-8", "2.5", "1e12", ""}) {
    const std::string text = std::string("model,gpus\nH20,8\nH20,") + cell + "\n";
    const auto refused = parse_fleet(text, "fleet.csv");
    ASSERT_FALSE(refused) << cell;
    EXPECT_EQ(refused.error().error.code, errc::number_malformed);
    EXPECT_THAT(refused.error().detail, HasSubstr("line 3"));
  }
}

TEST(FleetFile, TablesOfSomethingElseAreRefused) {
  for (const char* const text : {"", "city,country\nBonn,DE\n", "model,gpus\nH20,0\n", "gpus\n"}) {
    const auto refused = parse_fleet(text, "fleet.csv");
    ASSERT_FALSE(refused) << text;
    EXPECT_EQ(refused.error().error.code, errc::impact_fleet);
  }
}

TEST(FleetFile, CompressedFilesSayHowToUnpackThem) {
  const auto file = std::filesystem::temp_directory_path() / "daymark_impact_fleet.csv.gz";
  ASSERT_TRUE(write_text(file.string(), "\x1f\x8b\x08 and so on"));
  const auto refused = read_fleet(file.string());
  std::filesystem::remove(file);
  ASSERT_FALSE(refused);
  EXPECT_THAT(refused.error().detail, HasSubstr("gunzip"));
  EXPECT_EQ(read_fleet(file.string()).error().error.code, errc::file_not_opened);
}

}  // namespace
}  // namespace daymark::impact
