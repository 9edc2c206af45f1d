#include <algorithm>
#include <random>

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "daymark/base/errors.h"
#include "daymark/inventory/list/errors.h"
#include "daymark/inventory/list/table/table_testing.h"

namespace daymark::census::table_testing {
namespace {

/// Replaces @1 to @9 with serials as long as those of real GPUs.
std::string with_serials(std::string text) {
  for (std::size_t at = text.find('@'); at != std::string::npos; at = text.find('@', at))
    text.replace(at, 1, "179332500441");
  return text;
}

/// Returns "line count vendor/model/serial/uuid/host/site/rack/status/successor" for each entry.
std::string table_entries(std::string_view text, const ReadOptions& options = {}) {
  std::string out;
  for (const Entry& entry : parsed(text, options).list.entries)
    out += fmt::format("{} {} {}\n", entry.line, entry.count, fmt::join(entry.facts.texts, "/"));
  return out;
}

void expect_two_serials(std::initializer_list<const char*> tables) {
  for (const char* table : tables) {
    const ParsedList read = parsed(with_serials(table));
    EXPECT_EQ(facts_in(read, Fact::serial), with_serials("@1 @2")) << table;
    EXPECT_EQ(warnings_in(read), "") << table;
  }
}

TEST(Table, ReadsAllFactsInThreeLanguages) {
  for (const char* header : {"Serial Number,Model,Vendor,Hostname,Site,Rack,Status,Replaced by",
                             "序列号,型号,厂商,主机名,机房,机柜,状态,更换为",
                             "シリアル番号,型番,メーカー,ホスト名,設置場所,ラック,状態,New S/N"}) {
    EXPECT_EQ(table_entries(std::string(header) + "\nG1,H100 SXM5,NVIDIA,n1,FRA1,R12,RMA,G9\n"),
              "2 1 NVIDIA/H100 SXM5/G1//n1/FRA1/R12/RMA/G9\n");
  }
}

TEST(Table, FindsTheSerialsOfTheGpus) {
  expect_two_serials(
      {"Model;S/N\r\nL20;@1\r\nL20;@2\r\n", "序號,S/N,型號\n2,@1,L20\n1,@2,L20\n",
       "S/N,Serial No.\n1,@1\n2,@2\n", "序号,整机SN,GPU卡SN\n1,CH4410077,@1\n2,CH4410077,@2\n",
       "设备序列号,型号\n@1,L20\n@2,L20\n",
       "服务器GPU序列号,GPU服务器序列号\n@1,CH4410077\n@2,CH4410077\n",
       "Serial checked,Serial\nyes,@1\nno,@2\n",
       "Hostname,Serial,GPU Serial\nn1,CHASSIS,@1\nn1,CHASSIS,@2\n",
       "Server S/N,GPU 1 serial,GPU2_Serial\nCH4410077,@1,@2\n", "Host,GPU0,GPU1,GPU2\nn1,@1,@2,\n",
       "Server,GPU serials,\nn1,@1,@2\n", "Host,GPU SN,\n,0,1\nn1,@1,@2\n",
       "No.,Server,,GPU,\n,Model,SN,Model,SN\n1,XZ,CH4410077,L20,@1\n,,,L20,@2\n",
       "gpu,serial\n0,@1\n1,@2\n", "ＧＰＵ　ＳＮ\n@1\n@2\n"});
}

TEST(Table, ReadsTheFormsInWhichTablesArePasted) {
  expect_two_serials({"@1\n@2\n", "Hall 4\n@1\n@2\n", "Serial Number\n@1 @2\n",
                      "SERIAL        MODEL\n@1 L20\n@2 L20\n",
                      "Model       Serial Number\nNVIDIA L20  @1\nNVIDIA L20  @2\n",
                      "```\n| Model | Serial |\n|:--|--:|\n| L20 | `@1` |\n| L20 | @2 |\n```\n",
                      "Delivery of serial numbers, 2 units\n\n,,\nGPU S/N;PO\n@1;1\n\n;\n@2;2\n",
                      "Customer,Acme\nOrder,77120034\n\nPos,Model,Serial\n1,L20,@1\n2,L20,@2\n",
                      "Model,Serial\nL20,@1\nPage 1 of 2,\nModel,Serial\nL20,@2\n",
                      "Model,Serial\nL20,@1\n\nSerial,Host,Model\n@2,n2,L20\n",
                      "index, name, serial, count\n0, NVIDIA L20, @1, 2\n1, NVIDIA L20, @2, 2\n",
                      "0, NVIDIA L20, @1\n1, NVIDIA L20, @2\n",
                      "timestamp, serial\n10:00, @1\n10:00, @2\n10:01, @1\n10:01, @2\n"});
}

TEST(Table, CleansSerials) {
  expect_two_serials({"SN,x\n=\"@1\",a\n'@2,b\n", "SN,x\n@1.0,a\nS/N: @2,b\n",
                      "SN;x\n1,793,325,004,411;a\n1.793325004412E+12;b\n",
                      "SN,x\n@1 (swapped in May),a\n@2*,b\n", "SN,x\n@1（已更换）,a\n@2 备件,b\n",
                      "SN,x\n\"@1\n@2\",a\n", "SN,x\n@1、@2,a\n", "SN,x\n@1/@2,a\n",
                      "SN,x\n\"GPU0: @1; GPU1: @2\",a\n", "SN,x\n\"['@1', '@2']\",a\n"});
  EXPECT_EQ(facts_in(parsed("SN,x\nPCB0 A1C2 D3,a\n12E45678,b\n"), Fact::serial),
            "PCB0 A1C2 D3 12E45678");
}

TEST(Table, SkipsTextBelowTheSerials) {
  for (const char* footer :
       {"Total,3586650008823,", "Subtotal,2,", ",Signed by:,", ",Page 2 of 2,", ",以下空白,",
        ",合计：2张,", ",2026-11-30,", "Phone:,13900001111,", ",NaN,", ",#DIV/0!,", ",(null),",
        ",2,", ",PO 4500123456,", ",Rev.2,", ",+65 6000 1111,", "3,ask the vendor,L20",
        "3,@3 replaced by @4,L20"}) {
    const std::string rows = with_serials(fmt::format("1,@1,L20\n{}\n2,@2,L20\n", footer));
    const ParsedList read = parsed("Pos,Serial,Model\n" + rows);
    EXPECT_EQ(facts_in(read, Fact::serial), with_serials("@1 @2")) << footer;
    EXPECT_EQ(read.summary.rows_skipped(), 2U) << footer;
  }
  const ParsedList unclear = parsed(with_serials("Model,Serial\nL20,@1\nL20,label torn off\n"));
  EXPECT_EQ(unclear.summary.rows_skipped(SkipReason::unclear_serial), 1U);
}

TEST(Table, CountsOnlyGpus) {
  expect_two_serials(
      {"Host,Model,GPU Serial\nn1,HGX H800,@1\nn1,HGX H800,@2\n",
       "model,serial\nRTX PRO 6000 Blackwell Server Edition,@1\nRTX PRO 6000 Server Edition,@2\n",
       "Description,Serial\nRack server Q7,CH4410077\nL20,@1\nL20,@2\nPower supply,PW90012345\n",
       "Description,Serial\nL20,@1\n,@2\nPower supply,PW90012345\n,PW90012346\n",
       "Description,Qty,Serial\nL20,2,\n,,@1\n,,@2\nPower supply,2,P1\n,,P2\n",
       "Model,Serial\n900-21010,@1\n900-21010,@2\n",
       "Server SN,Component,SN\nCH1,GPU,@1\nCH1,GPU,@2\nCH1,PSU,PW90012345\n",
       "GPU S/N\n@1\n@2\n\nServer S/N\nCH4410077\n",
       "Host,Model,Serial\nn1,L20,@1\nn1,L20,@2\n\nSwitches\nName,Serial\ns1,MT7700123456\n",
       "Host,Model,Qty,Serial\nn1,L20,2,@1\nn1,L20,2,@2\n",
       "Host,Model,GPUs,Serial\nn1,L20,2,@1\n,,,@2\n"});
  const std::string mixed = "Serial,Model,Host\nP1,PSU 3000W,n1\nG1,H100,n1\nD1,DIMM 64GB,n1\n";
  EXPECT_EQ(table_entries(mixed), "3 1 /H100/G1//n1////\n");
  EXPECT_EQ(parsed(mixed).passed.count, 2U);
  EXPECT_EQ(parsed(mixed).passed.words, "PSU 3000W");
  EXPECT_EQ(gpus_in(parsed(mixed, {.every_line = true})), 3U);
}

TEST(Table, KeepsTheSerialOfAServerApart) {
  EXPECT_EQ(table_entries("Hostname,Serial,Model,GPUs\nn1,CHASSIS,DGX H100,8\n"),
            "2 8 /DGX H100///n1////\n");
  EXPECT_EQ(table_entries("Hostname,Serial,Model,Rack\nn1,CH1,PowerEdge R760,R1\n"),
            "2 0 /PowerEdge R760///n1//R1//\n");
  for (const char* text : {"Server S/N,GPU count,Model\nS1,2,H20\n",
                           "Serial Number,Number of GPUs\nS1,2 x H20\nS2,0\n",
                           "Service Tag,GPUs per server,GPU type\nS1,2,H20\n",
                           "服务器序列号,GPU数量,型号\nS1,２卡,H20\n"}) {
    const ParsedList read = parsed(text, {.with_details = true});
    EXPECT_EQ(gpus_in(read), 2U) << text;
    EXPECT_EQ(facts_in(read, Fact::model), "H20") << text;
    EXPECT_EQ(read.details.at(0).chassis, "S1") << text;
  }
}

TEST(Table, AddsUpCounts) {
  const std::pair<const char*, std::uint64_t> tables[] = {
      {"sn,memory_mib,gpu,model\nw-0000,512,0,\nw-0226,512,2,P100\nw-0517,512,8,G2\n", 10},
      {"Chip\tCount\nAscend 910C\t1,024\n", 1024},
      {"GPUs per node,nodes,GPU model\n8,100,H100\n4,2,A100\n", 808},
      {"Model,Qty\nL20,6\nPower supply,4\nL20 Total,6\nH20,2\nGrand Total,8\n", 8},
      {"Host,GPUs\nn1,8\nn2,4\ncpu1,\n,12\nPrepared by the site team,\n", 12},
      {"Description,Qty\nGPU server with 8x H20,2\nNVIDIA H20,16\n", 16},
      {"Description,Qty\nGPU server with 8x H20,2\nNVIDIA L20,3\n", 19},
      {"S/N,Model,Qty\n1,L20,4\n2,H20,8\n", 12},
      {"Hall,GPUs\nEast,8\nWest,16\nAll,24\n", 24},
      {"Host,Serial,Model,GPUs\nn1,7XQ2M30,XZ-4,8\nc1,9XQ2M30,XZ-1,\n", 8},
      {"Serial,Model\n1793325004411,L20\n,L20\n,L20 cards in hall 2\n", 2},
      {"1793325004411\nPCB0A1C2D3\n", 2},
      {"host,gpu\na1,H100\na1,H100\n", 2},
      {"host,gpu,model\na1,0,L20\na1,1,L20\na1,2,L20\na1,3,L20\n", 4},
      {"name, count\nNVIDIA L20, 2\nNVIDIA L20, 2\n", 2},
      {"date,a,total\n2020-09-28,64,1208\n2020-04-01,112,784\n", 1208},
      {"date,total\n28/09/2020,1208\n30/04/2020,784\n", 1208}};
  for (const auto& [text, gpus] : tables)
    EXPECT_EQ(gpus_in(parsed(text)), gpus) << text;
}

TEST(Table, WarnsAboutContradictions) {
  const std::pair<const char*, const char*> tables[] = {
      {"Model,Serial\nL20,@1\nL20,@2\nTotal,3\n", "total_differs"},
      {"Model,Qty,GPU serial\nL20,4,@1\n,,@2\n", "quantity_differs"},
      {"Model,Serial\nL20,@1\nL20,@1\n", "listed_twice"},
      {"Model,Serial\nL20,@1\nL20,@2\nQX-77,ZZ80012345\n", "unknown_items_skipped"},
      {"Model,Serial\nServer with 8x L20,CH4410077\nL20,@1\nL20,@2\n", "servers_have_more"},
      {"Model,Qty\nL20,5\n\nModel,Serial\nL20,@1\nL20,@2\n", "summary_differs"}};
  for (const auto& [text, warning] : tables) {
    const ParsedList read = parsed(with_serials(text));
    EXPECT_EQ(warnings_in(read), warning) << text;
    EXPECT_EQ(gpus_in(read), 2U) << text;
  }
}

TEST(Table, RefusesWhatIsAmbiguousOrLost) {
  const std::pair<const char*, Errc> tables[] = {
      {"Kennung,Modell\n@1,H100\n", errc::census_columns},
      {"Serial,Old serial\n@1,@2\n", errc::census_columns},
      {"SN,Model,SN\nCH4410077,L20,@1\n", errc::census_columns},
      {"Server S/N,Quantity\nS1,1\n", errc::census_columns},
      {"Model,Nodes,GPUs\nL20,2,8\n", errc::census_readings},
      {"序號,x\n2,a\n3,b\n1,c\n", errc::census_row_numbers},
      {"SN,x\n1.79E+12,a\n", errc::census_rounded},
      {"SN\n1790000000000\n1790000000000\n", errc::census_rounded},
      {"SN,x\n@1 - @8,a\n", errc::census_range},
      {"SN,x\n@1~18,a\n", errc::census_range},
      {"SN,x\n@1\a,a\n", errc::census_serial},
      {"Model,GPUs\nL20,eight\n", errc::census_count},
      {"Server S/N,GPUs\nS1,65\n", errc::census_count},
      {"date,total\n01/09/2020,8\n02/04/2020,4\n", errc::census_dates},
      {"Serial,Model\n@1,H100,80 GB\n", errc::csv_malformed}};
  for (const auto& [text, code] : tables)
    EXPECT_EQ(refused(with_serials(text)).error.code, code) << text;
  EXPECT_EQ(refused("Serial,Model\n1.79E+12,L20\n").detail, "line 2, column Serial: \"1.79E+12\"");
}

TEST(Table, TakesTheColumnsThatTheOptionsName) {
  const std::string table = "Kennung,Rechner,Stück\nA1,n1,4\n";
  ReadOptions options{.columns = {{Fact::serial, "kennung"}, {Fact::host, "rechner"}}};
  EXPECT_EQ(table_entries(table, options), "2 1 //A1//n1////\n");
  EXPECT_EQ(gpus_in(parsed(table, {.count_column = "Stück"})), 4U);
  options.columns[Fact::host] = "server";
  EXPECT_TRUE(refused(table, options).detail.starts_with("there is no column server; "));
}

TEST(Table, ReadsEastAsianEncodings) {
  // The header is 序列号,机房 in GB18030 and 產品序號,機房 in Big5.
  const std::pair<const char*, const char*> tables[] = {
      {"\xD0\xF2\xC1\xD0\xBA\xC5,\xBB\xFA\xB7\xBF\n@1,\xB6\xFE\xBA\xC5\xBB\xFA\xB7\xBF\n",
       "二号机房"},
      {"\xB2\xA3\xAB\x7E\xA7\xC7\xB8\xB9,\xBE\xF7\xA9\xD0\n@1,\xA4\x47\xB8\xB9\xBE\xF7\xA9\xD0\n",
       "二號機房"}};
  for (const auto& [text, site] : tables)
    EXPECT_EQ(facts_in(parsed(with_serials(text)), Fact::site), site);
}

RC_GTEST_PROP(TableProperty, EveryRowIsAccountedForInAnyOrder, (std::uint32_t seed)) {
  using Row = std::array<std::string, 4>;
  std::vector<Row> rows;
  std::uint64_t gpus = 0;
  for (const int kind : *rc::gen::container<std::vector<int>>(rc::gen::inRange(0, 8))) {
    const std::string serial = fmt::format("17933250{:04}", rows.size());
    const std::array<Row, 8> forms{{{"n1", "NVIDIA L20", serial + "1", "1"},
                                    {"n2", "NVIDIA L20", fmt::format("{0}1 {0}2", serial), "2"},
                                    {"n3", "NVIDIA L20", "", "4"},
                                    {"n1", "Power supply", "PW" + serial, "1"},
                                    {"n1", "NVIDIA L20", "see below", "1"},
                                    {"Subtotal", "", "", "9"},
                                    {"", "", "Received by:", ""},
                                    {"Host", "Model", "Serial", "Qty"}}};
    rows.push_back(forms.at(static_cast<std::size_t>(kind)));
    gpus += std::array<std::uint64_t, 8>{1, 2, 4}.at(static_cast<std::size_t>(kind));
  }
  rows.push_back({"n4", "NVIDIA L20", "1793325100000", "1"});
  std::mt19937 random(seed);
  std::array<std::size_t, 4> order{0, 1, 2, 3};
  std::ranges::shuffle(order, random);
  std::ranges::shuffle(rows, random);
  rows.insert(rows.begin(), {"Host", "Model", "Serial", "Qty"});
  std::string text;
  for (const Row& row : rows) {
    text +=
        fmt::format("{},{},{},{}\n", row[order[0]], row[order[1]], row[order[2]], row[order[3]]);
  }
  RC_LOG() << text;
  const ParsedList read = parsed(text);
  RC_ASSERT(read.summary.rows_read == rows.size());
  RC_ASSERT(gpus_in(read) == gpus + 1);
}

}  // namespace
}  // namespace daymark::census::table_testing
