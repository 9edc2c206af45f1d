#include "daymark/inventory/list/table/table_mapping.h"

#include <random>

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "daymark/base/input/cell_cases_testing.h"
#include "daymark/inventory/list/errors.h"
#include "daymark/inventory/list/table/table_testing.h"
#include "daymark/workbook/workbook_testing.h"

namespace daymark::census::table_testing {
namespace {

TEST(TableGroups, MultipliesNodesAndGpusPerNode) {
  expect_totals("",
                {{"Partition,Node count,GPUs per node\nsmall,12,2\nlarge,3,8", "48"},
                 {"Type,Qty,CPU,GPU\nA,5,2x Xeon 6338,4x L40S\nB,7,2x EPYC 7543,-", "20"},
                 {"Nodes,Cores,GRES\ng[01-04],64,gpu:l40:2\ng05,64,gpu:a30:4", "12"},
                 {"节点类型,数量,配置\n训练节点,6,8×H800\n管理节点,2,2×Xeon", "48"},
                 {"Model,Nodes,Total GPUs\nL40,4,16\nA30,2,4", "20"},
                 {"Model,Nodes,GPUs per node,Amount\nL40,k[1-3],4,12", "12"},
                 {"Partition,Nodes,GPU\na,k0~k2,각 4장\nb,c1,— (CPU only)", "12"},
                 {"分区,节点数,单节点 GRES\na,30,无 GPU\nb,3,gpu:tesla:2", "6"},
                 {"Queue,Nodes,GPUs/node,--gres\na,4+6,2,gpu:a30:N", "20"},
                 {"Heads,CPU,GPU,Name\n3,2x16,4x L40S,head001-003", "12"},
                 {"Count,3\nSpecifications,4x A30 GPU\nPartition,a\nHostnames,g101 – 103", "12"},
                 {"Node,GPU\nNexus,2x A30\nCognit,2x L40\nYhteensä,4 GPUs", "8?"},
                 {"Nodes,Memory,Accelerators\n5,768 GB,Dual NVIDIA V100", "10"},
                 {"Nodes,GPUs per node\n3,\x1b[1m4x L40\x1b[0m", "12"},
                 {"Nodes,GPUs per node\nr1n05 … r4n05 (4 nodes),2", "8"},
                 {"Name,CPU,GPU\nml 01-03,2x EPYC 7313,4x L40S", "12? 4?"},
                 {"Model,Nodes,GPUs\nL20,100,8", "800"},
                 {"Model,Nodes,GPUs\nL20,10,80", "80"}});
}

TEST(TableGroups, RefusesACellThatDescribesSeveralKindsOfNode) {
  for (const char* cell :
       {"gpu:a30:4 (k[3-4]: a30:8)", "4x A30 (k[3-4] have 8)", "2 or 4 A30", "4× / 2× A30",
        "3 of 4", "4 x 2 A30", "GPU on request", "4 shared, 2 reserved",
        "4x A30 (some nodes have 3)", "A30 - 3 nodes with 4 GPUs - 1 node with 2 GPUs"}) {
    EXPECT_EQ(refused(fmt::format("Nodes;GPUs per node\nk[1-4];{}\n", cell)).error.code,
              errc::census_count)
        << cell;
  }
}

TEST(TableGroups, ExpandsRangesOfHosts) {
  for (const char* hosts : {"k[08-10]", "k08-k10", "k08、k09、k10", "\"k[08,09-10]\""}) {
    const ParsedList read = parsed(fmt::format("Host,GPUs per node\n{},4\n", hosts));
    EXPECT_EQ(facts_in(read, Fact::host), "k08 k09 k10") << hosts;
    EXPECT_EQ(gpus_in(read), 12U);
  }
  expect_totals("Host,GPUs\n", {{"rack1-03,4\n10.0.0.1,4\nk1-kvm2,4", "12"}});
  expect_totals("Partition,Hosts,GPUs per node\n", {{"short,k[1-3],4\nlong,k[2-4],4", "16"}});
}

TEST(TableGroups, CountsANodeOnceThatPartitionsShare) {
  expect_totals("Partition;Nodes;GPUs per node;Notes\n",
                {{"short;k[1-3];4x A30\nlong;k[2-3];4", "12"},
                 {"short;3 (k1–3);4x A30\nlong;2 (k[2-3]);4x A30\ntest;1 (k1);4x A30", "12"},
                 {"all;k[1-8];4\ntest;k1;4", "32"},
                 {"test;1;4\nall;8;4", "36?"},
                 {"short;k[1-3];4x A30\nlong;k[2-3];2x L40", "16"},
                 {"short;k[1-3];4x A30\nlong;k[2-3];2x A30", "16?"},
                 {"short;3;4x A30\nlong;2;4x A30;a subset of short", "20?"},
                 {"short;2 (k1–2);4\nlong;3;2\ntest;3;2", "14? 20?"}});
}

TEST(TableGroups, AColumnOfTotalsGivesAReadingWhereNoOtherIsRight) {
  expect_totals("Partition;Nodes;GPUs per node;Total GPUs\n",
                {{"short;3;4;12\nlong;2;4;0", "12? 20?"}, {"short;3;4 or 2;10", "10"}});
}

TEST(TableGroups, TheNamesOfHostsDoNotTransposeATable) {
  expect_totals("", {{"Host;GPUs\ngpu01;4x A30\ngpu02;2x A40, 6x TITAN Xp", "12"},
                     {"Node;GPU\ngpu1;4x A30\ngpu2;2x A30\ngpu3;2x L40", "8"},
                     {"Node;GPU\nnode1;4x A30\nnode2;2x A30\nnode3;2x L40", "8"},
                     {"Host;GPU count\ngpu;4\ngpu-node;2\ngpu-server;1", "7"}});
}

TEST(TableGroups, ReadsTheTablesOfManuals) {
  expect_totals(
      "", {{"Queue;Nodes;Per node\na;5;32 CPUs, 2x A30\nb;7;64 CPUs", "10"},
           {"Node type,Thin,Fat\nNodes,9,3\nGPU model,-,A30\nGPUs per node,0,4", "12"},
           {"Component,Count per node,Total\nEPYC CPU,2,10\nMemory,1 TB,5 TB\nA30,4,20", "20"},
           {"===== ===== =============\nModel Nodes GPUs per node\n"
            "===== ===== =============\nA30   5     2\n===== ===== =============",
            "10"}});
  for (const char* text : {"<table><tr><td>4x A30</td></tr></table>", "{| class=wikitable\n! GPUs",
                           "Nodes\n\n.. list-table::\n\n  * - GPUs\n  * - 4x A30"})
    EXPECT_EQ(refused(text).error.code, errc::census_markup) << text;
}

TEST(TableGroups, ShowsEachReadingWithItsArithmeticAndOptions) {
  const char* const text = "Model,Nodes,GPUs\nL40,2,8\nA30,4,4\n";
  EXPECT_EQ(refused(text).detail,
            "\n  1. 12 GPUs = 8 + 4\n     --rows group --column nodes=Nodes --column total=GPUs"
            "\n  2. 32 GPUs = 2 × 8 + 4 × 4\n     --rows group --column nodes=Nodes --column "
            "per-node=GPUs");
  EXPECT_EQ(gpus_in(parsed(text, {.review = [](const TableView&) { return 1U; }})), 32U);
  EXPECT_EQ(totals_in(text, {.mapping = {.columns = {{Meaning::per_node, "gpus"}}}}), "32");
  EXPECT_EQ(totals_in(std::string(text) + "Total,6,12\n"), "12");
}

TEST(TableMapping, ReadsTheNextExportWithAnotherTitleAndOrder) {
  const ReadOptions first{
      .mapping = {.rows = RowKind::group,
                  .columns = {{Meaning::nodes, "Aantal"}, {Meaning::per_node, "Kaarten"}}}};
  const ReadOptions again{.saved = parsed("Zaal,Aantal,Kaarten\nA,2,8\n", first).mappings};
  EXPECT_EQ(gpus_in(parsed("Stand april\n\nKaarten;Zaal;Aantal\n8;A;3\n4;B;1\n", again)), 28U);
  EXPECT_EQ(refused("Model,Qty\nL40,3\n", again).error.code, errc::census_other_mapping);
}

TEST(TableMapping, LeavesOutNoTableAndNoNewColumn) {
  using Sheet = workbook::testing::SheetOfTexts;
  const ReadOptions first{
      .mapping = {.columns = {{Meaning::per_node, "GPUs"}, {Meaning::total, "卡数"}}}};
  std::vector<Sheet> sheets{{.name = "Hall 1", .rows = {{"Nodes", "GPUs"}, {"2", "4"}}},
                            {.name = "Hall 2", .rows = {{"节点数", "卡数"}, {"2", "6"}}}};
  const auto book = [&] { return std::string(text_of(workbook::testing::workbook_of(sheets))); };
  EXPECT_EQ(totals_in(book(), first), "14");
  const ReadOptions again{.saved = parsed(book(), first).mappings};
  sheets.push_back({.name = "Hall 3", .rows = {{"Nodes", "GPUs"}, {"3", "4"}}});
  sheets.push_back({.name = "Hall 4", .rows = {{"Servers", "GPUs per server"}, {"5", "2"}}});
  EXPECT_EQ(gpus_in(parsed(book(), again)), 36U);
  EXPECT_EQ(gpus_in(parsed("Nodes,GPUs per node,GPUs\n2,4,8\n", again)), 8U);
  EXPECT_TRUE(refused("Nodes,GPUs\n2,4\n", first).detail.starts_with("there is no column 卡数"));
}

TEST(TableGroups, AddsUpAColumnForEachModel) {
  const char* const text = "Site,A30,L40\nNorth,6,4\nSouth,,3\nTotal,6,7\n";
  const ReadOptions both{
      .mapping = {.columns = {{Meaning::total, "A30"}, {Meaning::total, "L40"}}}};
  EXPECT_EQ(facts_in(parsed(text, both), Fact::model), "A30 L40 L40");
  EXPECT_EQ(totals_in(text, both), "13");
  EXPECT_EQ(totals_in("Site,Nodes,A30,L40\nNorth,4,32,0\nSouth,2,0,16\n"), "48");
}

TEST(TableGroups, StopsOnlyIfTheFileGivesAReason) {
  expect_totals("Hostname,GPUs per node\n",
                {{"k1-4,8\nk1-5,8", "16"}, {"ip-10-0-1-23,8", "8"}, {"k1-4,8", "32? 8?"}});
  expect_totals("Description,Qty\n", {{"L40,6\nFreight,1", "6"}, {"L40,6\nQZ-19,1", "6? 7?"}});
  expect_totals("Racks,Nodes per rack,GPUs per node\n", {{"2,4,8", "16? 8?"}});
}

TEST(TableMapping, RefusesWhatIsNoMapping) {
  const std::string start = R"({"format": "daymark table mapping v1", "tables": [)";
  for (const std::string& text :
       {std::string("Model,Qty"), std::string("{}"), start + R"({"rows": "rack"}]})",
        start + R"({"columns": {"colour": ["A"]}}]})", start + R"({"header": -1}]})"})
    EXPECT_FALSE(parse_mappings(text, "map.json")) << text;
}

TEST(TableMapping, KnowsTheExportOfNvidiaSmiThroughPdsh) {
  const ParsedList read = parsed(
      "k1: name, serial\nk2: name, serial\nk1: NVIDIA L20, 1793325004401\nk2: NVIDIA L20, "
      "1793325004402\n");
  EXPECT_EQ(facts_in(read, Fact::host), "k1 k2");
  EXPECT_EQ(read.mappings.at(0).known_export, "nvidia-smi");
}

TEST(CellCases, InventoryTablesReadThem) {
  const ReadOptions latest{.date_column = "Date", .time_zone = [](UnixMillis) { return hours(8); }};
  for (const std::string_view time : cell_cases::times) {
    const std::string text =
        fmt::format("Date;Host;GPUs\n{};k1;4\n2026-01-25T02:00:05Z;k1;2\n", time);
    EXPECT_EQ(gpus_in(parsed(fmt::format(fmt::runtime(text), 4), latest)), 2U) << time;
    EXPECT_EQ(gpus_in(parsed(fmt::format(fmt::runtime(text), 6), latest)), 4U) << time;
  }
  for (const std::string_view number : cell_cases::numbers)
    EXPECT_EQ(totals_in(fmt::format("Model;Qty\nL40;{}\n", number)), "1250") << number;
  for (const std::string_view missing : cell_cases::missing)
    EXPECT_EQ(totals_in(fmt::format("Host;GPUs\nk1;4\nk2;{}\n", missing)), "4") << missing;
  for (const std::string_view total : cell_cases::totals)
    EXPECT_EQ(totals_in(fmt::format("Host;GPUs\nk1;4\nk2;2\n{};6\n", total)), "6") << total;
}

/// The generator knows the total. A reader that cannot know it must offer it.
RC_GTEST_PROP(TableProperty, AGroupTableGivesItsTotalOrOffersIt, (std::uint32_t seed)) {
  std::mt19937 random(seed);
  const auto one_of = [&](std::initializer_list<const char*> all) {
    return std::string(all.begin()[random() % all.size()]);
  };
  const bool states_totals = random() % 3 == 0;
  const bool has_ranges = random() % 3 == 0;
  const bool has_models = !states_totals && random() % 2 == 0;
  std::vector<std::array<std::string, 4>> rows{
      {one_of({"Partition", "Queue", "分区"}),
       has_ranges ? one_of({"Nodes", "Hosts", "节点"})
                  : one_of({"Nodes", "Node count", "# nodes", "节点数"}),
       states_totals ? one_of({"GPUs", "Total GPUs", "GPU总数"})
                     : one_of({"GPUs", "GPUs per node", "GPU/node", "GPU数量"}),
       one_of({"Memory", "RAM (GB)", "Cores"})}};
  std::uint64_t total = 0;
  for (std::uint64_t i = 0, size = 1 + random() % 5; i < size; ++i) {
    const std::uint64_t nodes = 2 + random() % 30;
    const std::uint64_t each = std::uint64_t{1} << random() % 4;
    total += nodes * each;
    rows.push_back(
        {fmt::format("part{:c}", 'a' + i),
         has_ranges ? fmt::format("g{:c}[01-{:02}]", 'a' + i, nodes) : std::to_string(nodes),
         std::to_string(states_totals ? nodes * each : each) + (has_models ? "x L40S" : ""),
         std::to_string(64 * (i + 1))});
  }
  std::array<std::size_t, 4> order{0, 1, 2, 3};
  std::ranges::shuffle(order, random);
  std::string text;
  for (const auto& row : rows) {
    text +=
        fmt::format("{};{};{};{}\n", row[order[0]], row[order[1]], row[order[2]], row[order[3]]);
  }
  const std::string totals = totals_in(text);
  RC_LOG() << text << totals;
  RC_ASSERT(totals == std::to_string(total) || (" " + totals).contains(fmt::format(" {}?", total)));
}

}  // namespace
}  // namespace daymark::census::table_testing
