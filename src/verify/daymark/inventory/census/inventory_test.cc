#include "daymark/inventory/census/inventory.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "daymark/inventory/list/read_list.h"

namespace daymark::census {
namespace {

List list_of(const std::string& file, std::string_view text) {
  ReadOptions options;
  options.every_line = true;
  return read_list(text, file, options).value().list;
}

List smi(const std::string& host, std::initializer_list<std::array<const char*, 2>> gpus) {
  std::string text = "<nvidia_smi_log>\n";
  for (const auto& [serial, uuid] : gpus)
    text += fmt::format(
        "<gpu><product_name>NVIDIA H100</product_name><serial>{}</serial><uuid>{}"
        "</uuid></gpu>\n",
        serial, uuid);
  return list_of(host + ".xml", text + "</nvidia_smi_log>\n");
}

/// "about what: one (where), other (where)" of each contradiction.
std::string contradictions_of(const std::vector<List>& lists) {
  std::string out;
  for (const Contradiction& one : join(lists).contradictions) {
    out +=
        fmt::format("{} {}: {} ({}), {} ({})\n", one.about, one.what, one.one.value,
                    name_of(one.one.from, lists), one.other.value, name_of(one.other.from, lists));
  }
  return out;
}

TEST(Inventory, JoinsWhatNamesTheSameAccelerator) {
  const std::vector<List> lists{
      list_of("papers.csv", "Serial,Model,Site,Rack\n 0165-39a ,H100 SXM,FRA1,R1\n165B,H100,,\n"),
      smi("node01", {{"16539A", "GPU-1"}, {"165C", "GPU-2"}}),
      list_of("uuids.csv", "UUID,Status\nGPU-1,active\n")};
  const Inventory inventory = join(lists);
  ASSERT_EQ(inventory.accelerators.size(), 3U);
  const Accelerator& first = inventory.accelerators[0];
  EXPECT_EQ(first.facts[Fact::uuid], "GPU-1");
  EXPECT_EQ(first.facts[Fact::site], "FRA1");
  EXPECT_EQ(first.facts[Fact::host], "node01");
  EXPECT_EQ(first.said.size(), 3U);
  EXPECT_TRUE(first.is_listed && first.is_shown);
  EXPECT_FALSE(inventory.accelerators[1].is_listed);
  EXPECT_FALSE(inventory.accelerators[2].is_shown);
  EXPECT_EQ(contradictions_of(lists), "");
}

TEST(Inventory, ListsContradictionsByFileAndLine) {
  EXPECT_EQ(contradictions_of({list_of("a.csv", "Serial,Model,Host\nG1,H100,node01\nG2,H100,n2\n"),
                               list_of("b.csv",
                                       "SN,GPU model,Node\nG2,H100,N2.example\n"
                                       "G1,H200,node09\n")}),
            "G1 model: H100 (a.csv:2), H200 (b.csv:3)\n"
            "G1 host: node01 (a.csv:2), node09 (b.csv:3)\n");
  EXPECT_EQ(contradictions_of({list_of("a.csv", "Serial,Host\nG1,n1\nG2,n1\ng1,n1\n")}),
            "G1 listed twice:  (a.csv:2),  (a.csv:4)\n");
  EXPECT_EQ(
      contradictions_of({list_of("a.csv", "Serial,Status\nG1,RMA\n"), smi("n1", {{"G1", "U"}})}),
      "G1 status: in use (n1.xml:2), RMA (a.csv:2)\n");
}

TEST(Inventory, CountsASerialOnceIfAListRepeatsItForAHost) {
  const std::vector<List> lists{list_of("a.csv", "GPU serial,Host\nG1,n1\nG2,n1\nG1,n1\n")};
  EXPECT_EQ(count_all(join(lists)), 2U);
}

TEST(Inventory, KnowsAnAcceleratorThatTwoHostsShow) {
  const std::vector<List> lists{smi("n1", {{"G1", "U1"}}), smi("n2", {{"G1", "U1"}})};
  EXPECT_TRUE(join(lists).accelerators[0].is_shown_twice);
  EXPECT_EQ(contradictions_of(lists), "G1 host: n1 (n1.xml:2), n2 (n2.xml:2)\n");
  // A list that names another host is out of date, and does not count as a second location.
  const std::vector<List> moved{smi("n1", {{"G1", "U1"}}),
                                list_of("a.csv", "Serial,Host\nG1,n2\n")};
  EXPECT_FALSE(join(moved).accelerators[0].is_shown_twice);
}

TEST(Inventory, TakesChipsOfOneBoardForTwo) {
  const std::vector<List> board{smi("n1", {{"B1", "U1"}, {"B1", "U2"}}),
                                list_of("a.csv", "Serial,Site\nB1,FRA1\n")};
  const Inventory inventory = join(board);
  ASSERT_EQ(inventory.accelerators.size(), 2U);
  EXPECT_EQ(inventory.accelerators[1].facts[Fact::site], "FRA1");
  EXPECT_TRUE(inventory.contradictions.empty());
  // The same serial in two hosts must have been copied.
  const std::vector<List> copied{smi("n1", {{"B1", "U1"}}), smi("n2", {{"B1", "U2"}})};
  EXPECT_EQ(contradictions_of(copied), "B1 host: n1 (n1.xml:2), n2 (n2.xml:2)\n");
  EXPECT_TRUE(join(copied).accelerators[1].is_shown_twice);
}

TEST(Inventory, PlacesAcceleratorsWhereTheirMachineIs) {
  const List machines =
      list_of("devices.csv", "Name,Site,Role,Type,Rack,Status\nn1,FRA1,GPU,DGX H100,R7,Active\n");
  const std::vector<List> lists{machines, smi("n1", {{"G1", "U1"}}),
                                list_of("a.csv", "Serial,Rack,Status\nG1,R8,RMA\n")};
  const Inventory inventory = join(lists);
  EXPECT_EQ(inventory.accelerators[0].facts[Fact::site], "FRA1");
  EXPECT_EQ(inventory.machines, 1U);
  EXPECT_EQ(contradictions_of(lists),
            "G1 status: in use (n1.xml:2), RMA (a.csv:2)\n"
            "G1 rack: R8 (a.csv:2), R7 (devices.csv:2)\n");
}

TEST(Inventory, CountsARowWhoseSerialWasLeftOut) {
  const std::vector<List> lists{
      list_of("a.csv", "Serial,Model,Host\nG1,H100,n1\n,H100,n1\n,H100,n1\n")};
  EXPECT_EQ(count_all(join(lists)), 3U);
  EXPECT_EQ(contradictions_of(lists), "");
  // Its host names them.
  EXPECT_EQ(count_all(join(std::vector<List>{lists[0], smi("n1", {{"G1", "U1"}, {"G2", "U2"}})})),
            3U);
}

TEST(Inventory, ComparesNumbersWithNames) {
  const List slurm =
      list_of("sinfo.txt", "NODELIST GRES\nn1 gpu:h100:2\nn1 gpu:h100:2\nn2 gpu:8\n");
  const std::vector<List> lists{slurm, smi("n1", {{"G1", "U1"}})};
  const Inventory inventory = join(lists);
  EXPECT_EQ(contradictions_of(lists), "n1 number: 1 (n1.xml:2), 2 (sinfo.txt:2)\n");
  ASSERT_EQ(inventory.unnamed.size(), 2U);
  EXPECT_EQ(count_all(inventory), 10U);
  EXPECT_EQ(contradictions_of({slurm, list_of("hosts.csv", "Host,GPUs\nn1,2\nn2,4\n")}),
            "n2 number: 8 (sinfo.txt:4), 4 (hosts.csv:3)\n");
}

}  // namespace
}  // namespace daymark::census
