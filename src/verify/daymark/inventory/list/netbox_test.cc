#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "daymark/inventory/list/errors.h"
#include "daymark/inventory/list/read_list.h"

namespace daymark::census {
namespace {

/// Returns "host:serial" of each entry, or "host*count" if it has no serial.
std::string netbox_entries(const ParsedList& parsed) {
  EXPECT_EQ(parsed.list.kind, ListKind::netbox);
  EXPECT_EQ(parsed.summary.rows_read, parsed.summary.rows_used + parsed.summary.rows_skipped());
  std::string out;
  for (const Entry& entry : parsed.list.entries) {
    out += entry.facts[Fact::host];
    out += entry.is_named() ? ":" + entry.facts[Fact::serial] : fmt::format("*{}", entry.count);
    out += ' ';
  }
  return out;
}

std::string netbox_entries(std::string_view text) {
  const auto parsed = read_list(text, "netbox.txt");
  return parsed ? netbox_entries(*parsed) : "refused: " + parsed.error().detail;
}

/// Returns items `from` to `to` of a response with five GPUs in one host.
std::string netbox_page(int from, int to, bool has_serials = true) {
  std::vector<std::string> items;
  for (int id = from; id <= to; ++id) {
    items.push_back(fmt::format(
        R"({{"id":{0},"device":{{"name":"k7"}},"name":"GPU{0}","serial":"{1}","tags":[{{}}]}})", id,
        has_serials ? fmt::format("Q{}", id) : ""));
  }
  const auto link = [](bool exists, int offset) {
    return exists
               ? fmt::format(R"("https://nb.example/api/dcim/inventory-items/?offset={}")", offset)
               : "null";
  };
  return fmt::format(R"({{"count":5,"next":{},"previous":{},"results":[{}]}})", link(to < 5, to),
                     link(from > 1, 0), fmt::join(items, ","));
}

TEST(Netbox, CountsOnlyTheGpusAmongInventoryItems) {
  EXPECT_EQ(netbox_entries("Export of hall 4\n"
                           "Device,Name,Role,Part ID,Serial number,Description\n"
                           "k7,Supply A,,DPS-27,P1,AC input\n"
                           "k7,GPU riser 2,GPU,RSC-9,R1,\n"
                           "k7,Carrier,,HGX H800 baseboard,B1,\n"
                           "k7,Tray,GPU,HGX H800 8-GPU,B2,\n"
                           "k7,GPU 1,,HGX H800,Q1,fan replaced\n"
                           "k7,Riser 1 slot 2,,L40S,Q2,\n"
                           "k7,Card 3,,900-21010,Q3,NVIDIA H100\n"
                           "k7,Storage,,PERC H200,C1,\n"
                           "Total,8,,,,\n"),
            "k7:Q1 k7:Q2 k7:Q3 ");
}

TEST(Netbox, ReadsChineseAndJapaneseHeaders) {
  EXPECT_EQ(netbox_entries("名称,设备,角色,厂商,零件ID,序列号\n卡1,k7,加速卡,华为,02314,Q1\n"
                           "卡2,k7,网卡,华为,02315,N1\n"),
            "k7:Q1 ");
  EXPECT_EQ(netbox_entries("デバイス,モジュールベイ,メーカ,モジュールタイプ,シリアル番号\n"
                           "k7,1,NVIDIA,L20,Q1\nk7,2,Delta,電源,P1\n"),
            "k7:Q1 ");
  const auto devices = read_list(
      "名称,站点,角色,类型,序列号\nk7,二号楼,训练,ZX-1,S1\nk8,二号楼,训练,ZX-1,S2\n"
      "sw1,二号楼,交换机,CE68,S3\n",
      "devices.csv");
  EXPECT_EQ(netbox_entries(devices.value()), "k7*0 k8*0 ");
  EXPECT_EQ(devices->summary.notes.at(0).name, "no_accelerators");
}

TEST(Netbox, ReadsConcatenatedExports) {
  EXPECT_EQ(netbox_entries("Name,Site,Role,Type,GPU count\nk7,OSL,Compute,ZX-1,4\n"
                           "Device,Module Bay,Module Type,Serial number\nk8,1,L20,Q1\n"),
            "k7*4 k8:Q1 ");
}

TEST(Netbox, RefusesRoundedSerialsAndCutRows) {
  const std::string header = "Device,Part ID,Serial number\n";
  EXPECT_EQ(netbox_entries(header + "k7,L20,1.32E+12\n"), "refused: line 2: 1.32E+12");
  EXPECT_EQ(netbox_entries(header + "k7,L20\n"),
            "refused: line 2 has 2 cells, but the header has 3");
}

TEST(Netbox, RefusesAResponseWithMissingPages) {
  EXPECT_EQ(netbox_entries(netbox_page(1, 2)), "refused: 2 of 5: the other pages are missing");
  EXPECT_EQ(netbox_entries(netbox_page(1, 3) + netbox_page(1, 3)),
            "refused: 3 of 5: the other pages are missing");
  EXPECT_EQ(read_list(netbox_page(4, 5), "last.json").error().error.code, errc::census_pages);
}

TEST(Netbox, ReadsSeveralPagesInOneFile) {
  const std::string all = "k7:Q1 k7:Q2 k7:Q3 k7:Q4 k7:Q5 ";
  EXPECT_EQ(netbox_entries(netbox_page(1, 3) + "\n" + netbox_page(3, 5)), all);
  EXPECT_EQ(netbox_entries("[" + netbox_page(1, 2) + "," + netbox_page(3, 5) + "]"), all);
}

TEST(Netbox, JoinsPagesInSeveralFiles) {
  ReadOptions options;
  options.defer_page_check = true;
  std::vector<ParsedList> lists{read_list(netbox_page(1, 3, false), "1.json", options).value()};
  EXPECT_FALSE(join_pages(lists));
  lists.push_back(read_list(netbox_page(3, 5, false), "2.json", options).value());
  ASSERT_TRUE(join_pages(lists));
  EXPECT_EQ(netbox_entries(lists[0]), "k7*1 k7*1 k7*1 k7*1 k7*1 ");
  EXPECT_EQ(netbox_entries(lists[1]), "");
}

TEST(Netbox, ReadsGraphqlAndSingleObjects) {
  EXPECT_EQ(netbox_entries(R"({"data":{"device_list":[{"inventoryitems":[
{"name":"GPU 1","serial":"Q1"},{"name":"PSU 1","serial":"P1"}],"name":"k7"}]}})"),
            "k7*0 k7:Q1 ");
  EXPECT_EQ(netbox_entries(R"({"tags":[{"name":"ml"}],"name":"k7","device_type":{"model":"ZX"}})"),
            "k7*0 ");
}

TEST(Netbox, TakesTheFactsOfEachObject) {
  const Facts device = read_list(
                           "Name,Status,Tenant,Site,Rack,Role,Type,Serial number\n"
                           "k7,Active,ml,OSL,R2,GPU node,DGX H200,S1\n",
                           "devices.csv")
                           .value()
                           .list.entries.at(0)
                           .facts;
  EXPECT_EQ(fmt::format("{}", fmt::join(device.texts, "/")), "////k7/OSL/R2/Active/");
  const Facts module =
      read_list(R"([{"device":{"name":"k7"},"serial":"Q1","status":{"label":"Failed"},
"module_type":{"model":"L20","manufacturer":{"name":"NVIDIA"}}}])",
                "modules.json")
          .value()
          .list.entries.at(0)
          .facts;
  EXPECT_EQ(fmt::format("{}", fmt::join(module.texts, "/")), "NVIDIA/L20/Q1//k7///Failed/");
}

RC_GTEST_PROP(Netbox, AccountsForEveryRowInAnyOrder, (const std::vector<bool>& are_gpus)) {
  std::vector<std::vector<std::string>> rows{{"Device", "Name", "Part ID", "Serial number"}};
  for (const bool is_gpu : are_gpus) {
    const std::string number = std::to_string(rows.size());
    rows.push_back({"k7", "Item " + number, is_gpu ? "L20" : "L20 riser", "Q" + number});
  }
  for (std::size_t i = 2; i < rows.size(); ++i)
    std::swap(rows[i], rows[*rc::gen::inRange<std::size_t>(1, i + 1)]);
  const auto column = *rc::gen::inRange<std::size_t>(0, 4);
  std::string text;
  for (auto& row : rows) {
    std::swap(row[0], row[column]);
    text += fmt::format("{}\n", fmt::join(row, ","));
  }
  const ParsedList parsed = read_list(text, "items.csv").value();
  RC_ASSERT(parsed.summary.rows_read == rows.size());
  RC_ASSERT(parsed.summary.rows_used + parsed.summary.rows_skipped() == rows.size());
  RC_ASSERT(std::ssize(parsed.list.entries) == std::ranges::count(are_gpus, true));
}

}  // namespace
}  // namespace daymark::census
