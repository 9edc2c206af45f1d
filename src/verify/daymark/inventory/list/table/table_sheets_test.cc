#include <algorithm>

#include "daymark/inventory/list/errors.h"
#include "daymark/inventory/list/table/table_testing.h"
#include "daymark/workbook/workbook_testing.h"

namespace daymark::census::table_testing {
namespace {

using TestSheet = workbook::testing::SheetOfTexts;

ParsedList parsed_workbook(const std::vector<TestSheet>& sheets, const ReadOptions& options = {}) {
  return parsed(text_of(workbook::testing::workbook_of(sheets)), options);
}

TestSheet sheet_of_gpus(const std::string& name, const std::string& host, int first, int count) {
  TestSheet out{.name = name, .rows = {{"Server", "Model", "GPU Serial"}}};
  for (int i = first; i < first + count; ++i)
    out.rows.push_back({host, "NVIDIA L20", fmt::format("17933250044{:02}", i)});
  return out;
}

TEST(TableSheets, ReadsEveryInventoryOnceInAnyOrder) {
  std::vector<TestSheet> sheets{
      {.name = "Cover", .rows = {{"GPU inventory"}, {"Customer", "Acme"}}},
      sheet_of_gpus("East", "e1", 0, 3),
      {.name = "Servers", .rows = {{"Server", "GPUs"}, {"e1", "3"}, {"w1", "2"}, {"x1", "4"}}},
      {.name = "Summary", .rows = {{"Model", "Qty"}, {"L20", "9"}}},
      sheet_of_gpus("West", "w1", 10, 2)};
  do {
    const ParsedList read = parsed_workbook(sheets);
    ASSERT_EQ(gpus_in(read), 9U);
    ASSERT_EQ(read.summary.sheets.size(), 3U);
    ASSERT_EQ(read.summary.skipped_sheets.size(), 2U);
    ASSERT_EQ(warnings_in(read), "");
  } while (
      std::ranges::next_permutation(sheets.begin() + 1, sheets.end(), {}, &TestSheet::name).found);
  EXPECT_EQ(gpus_in(parsed_workbook(sheets, {.sheets = {"East", "West"}})), 5U);
}

TEST(TableSheets, NamesTheSheetsThatItLeavesOut) {
  TestSheet old = sheet_of_gpus("Old", "o1", 20, 4);
  old.is_hidden = true;
  TestSheet unclear = sheet_of_gpus("Annex", "a1", 30, 4);
  unclear.rows.front() = {"A", "B", "C"};
  const ParsedList read = parsed_workbook({old, sheet_of_gpus("East", "e1", 0, 3), unclear});
  EXPECT_EQ(gpus_in(read), 3U);
  EXPECT_EQ(read.summary.skipped_sheets.size(), 2U);
  EXPECT_EQ(warnings_in(read), "sheet_not_read");
  EXPECT_EQ(gpus_in(parsed_workbook({old, unclear}, {.sheet = "Old"})), 4U);
}

TEST(TableSheets, SkipsASummaryWithoutResults) {
  const TestSheet summary{.name = "汇总",
                          .rows = {{"Model", "GPUs"}, {"L20", "=COUNTA(East!C:C)"}}};
  const ParsedList read = parsed_workbook({summary, sheet_of_gpus("East", "e1", 0, 2)});
  EXPECT_EQ(gpus_in(read), 2U);
  EXPECT_EQ(read.summary.skipped_sheets.size(), 1U);
}

TEST(TableSheets, CountsACopiedSheetOnce) {
  const ParsedList read =
      parsed_workbook({sheet_of_gpus("East", "e1", 0, 2), sheet_of_gpus("All", "e1", 0, 3)});
  EXPECT_EQ(gpus_in(read), 3U);
  EXPECT_EQ(read.summary.rows_skipped(SkipReason::duplicate), 2U);
}

TestSheet sheet_of_count(const std::string& name, const std::string& count) {
  return {.name = name, .rows = {{"Item", "Qty"}, {"NVIDIA L4", count}}};
}

TEST(TableSheets, DecidesWhetherCountsOnTwoSheetsAreTheSameGpus) {
  const std::tuple<TestSheet, TestSheet, std::string> books[] = {
      {sheet_of_count("Order", "6"), sheet_of_count("Receipt", "6"), "6"},
      {sheet_of_count("Stock", "6"), sheet_of_count("Stock (2)", "6"), "6"},
      {sheet_of_count("Hall 1", "6"), sheet_of_count("Hall 2", "6"), "12"},
      {sheet_of_count("Oslo", "6"), sheet_of_count("Bergen", "5"), "11"},
      {sheet_of_count("Oslo", "6"), sheet_of_count("Bergen", "6"), "12? 6? 6?"},
      {sheet_of_count("Order", "6"), sheet_of_count("Receipt", "5"), "11? 6? 5?"},
      {sheet_of_count("March", "6"), sheet_of_count("2025-04", "5"), "11? 5? 6?"}};
  for (const auto& [one, other, totals] : books) {
    EXPECT_EQ(totals_in(text_of(workbook::testing::workbook_of({one, other}))), totals) << one.name;
    EXPECT_EQ(totals_in(text_of(workbook::testing::workbook_of({other, one}))), totals) << one.name;
  }
  EXPECT_EQ(gpus_in(parsed_workbook({sheet_of_count("Order", "6"), sheet_of_count("Receipt", "6")},
                                    {.sheets = {"Order", "Receipt"}})),
            12U);
}

TEST(TableSheets, LeavesOutExamplesDisposedStockAndOtherParts) {
  const TestSheet stock = sheet_of_gpus("East", "e1", 0, 3);
  for (const char* name : {"Example", "Retired 2024"}) {
    const TestSheet other = sheet_of_gpus(name, "x1", 10, 2);
    EXPECT_EQ(gpus_in(parsed_workbook({other, stock})), 3U);
    EXPECT_EQ(warnings_in(parsed_workbook({other, stock})), "sheet_not_stock");
    EXPECT_EQ(gpus_in(parsed_workbook({other})), 2U);
    EXPECT_EQ(gpus_in(parsed_workbook({other, stock}, {.sheets = {name, "East"}})), 5U);
  }
  const TestSheet parts{.name = "PSU",
                        .rows = {{"Server", "Serial"}, {"e1", "PW90012345"}, {"e1", "PW90012346"}}};
  EXPECT_EQ(gpus_in(parsed_workbook({stock, parts})), 3U);
}

TEST(TableSheets, ExplainsAWrongSheetOption) {
  const auto book = workbook::testing::workbook_of(
      {TestSheet{.name = "Front", .rows = {{"Annual report"}}}, sheet_of_gpus("East", "e1", 0, 1)});
  EXPECT_EQ(refused(text_of(book), {.sheet = "Eats"}).detail, "the sheets are: Front, East");
  EXPECT_EQ(refused(text_of(book), {.sheet = "Front"}).error.code, errc::census_sheet);
  EXPECT_EQ(parsed("Model,Qty\nL4,2\n", {.sheet = "East"}).summary.notes.at(0).name,
            "sheet_option_unused");
}

TEST(TableSheets, SkipsAnUnclearCountOnlyBesideSerials) {
  const TestSheet prices{.name = "Rates", .rows = {{"Model", "EUR"}, {"L20", "4100"}}};
  const ParsedList read =
      parsed_workbook({prices, sheet_of_gpus("East", "e1", 0, 3)}, {.with_details = true});
  EXPECT_EQ(gpus_in(read), 3U);
  EXPECT_EQ(warnings_in(read), "count_unclear");
  const auto book = workbook::testing::workbook_of({prices, sheet_of_count("Oslo", "6")});
  EXPECT_EQ(refused(text_of(book)).error.code, errc::census_readings);
}

TEST(TableSheets, UsesTheNameOfASheetOnlyIfItIsClear) {
  const ParsedList read =
      parsed_workbook({sheet_of_gpus("Hall 2", "e1", 0, 1),
                       sheet_of_gpus("Sheet2", "w1", 1, 1),
                       {.name = "Switches", .rows = {{"Rack", "Serial"}, {"R1", "MT7700123456"}}}});
  EXPECT_EQ(facts_in(read, Fact::site), "Hall 2 ");
}

TEST(TableSheets, CountsAMergedQuantityOnce) {
  const TestSheet serials{.name = "S",
                          .rows = {{"Server", "Model", "Qty", "Serial"},
                                   {"n1", "L20", "3", "1793325004401"},
                                   {"", "", "", "1793325004402\n1793325004403"}},
                          .merged = {"A2:A3", "B2:B3", "C2:C3"}};
  const ParsedList read = parsed_workbook({serials});
  EXPECT_EQ(facts_in(read, Fact::serial), "1793325004401 1793325004402 1793325004403");
  EXPECT_EQ(warnings_in(read), "");
  const TestSheet counts{.name = "S",
                         .rows = {{"Server", "GPUs", "Port"}, {"n1", "8", "a"}, {"", "", "b"}},
                         .merged = {"A2:A3", "B2:B3"}};
  EXPECT_EQ(gpus_in(parsed_workbook({counts})), 8U);
}

TEST(TableSheets, JoinsTheTwoRowsOfAHeader) {
  const TestSheet sheet{.name = "S",
                        .rows = {{"Pos", "GPU", "", "Server", ""},
                                 {"", "SN", "Model", "SN", "Model"},
                                 {"1", "1793325004401", "L20", "CH4410077", "XZ-4"},
                                 {"", "1793325004402", "L20", "", ""}},
                        .merged = {"A1:A2", "B1:C1", "D1:E1", "D3:D4", "E3:E4"}};
  const ParsedList read = parsed_workbook({sheet});
  EXPECT_EQ(facts_in(read, Fact::serial), "1793325004401 1793325004402");
  EXPECT_EQ(facts_in(read, Fact::model), "L20 L20");
}

}  // namespace
}  // namespace daymark::census::table_testing
