#include <gtest/gtest.h>

#include "daymark/inventory/list/table/table_testing.h"
#include "daymark/workbook/workbook_testing.h"

namespace daymark::census::table_testing {
namespace {

struct ExpectedRows {
  const char* rows = "";
  std::uint64_t gpus = 0;
  const char* warnings = "";
};

void expect_rows(const std::string& header, std::initializer_list<ExpectedRows> tables) {
  for (const auto& [rows, gpus, warnings] : tables) {
    const ParsedList read = parsed(header + "\n" + rows + "\n");
    EXPECT_EQ(gpus_in(read), gpus) << rows;
    EXPECT_EQ(warnings_in(read), warnings) << rows;
  }
}

TEST(TableRows, ReadsCountsInDescriptions) {
  expect_rows("Description,Price", {{"H800 x16,9\nL40 x4,9", 20},
                                    {"128 x NVIDIA L4,9", 128},
                                    {"3x L40 + 2x A30,9", 5},
                                    {"L40 PCIe x16,9\nL40 x16 passive,9", 2},
                                    {"L40 267 x 111 mm,9", 1}});
}

TEST(TableRows, SplitsASumOfModels) {
  const ParsedList read = parsed("Host,Serial,GPUs\nk1,3QW9ZT1,6x H800 + 1x L40\n");
  EXPECT_EQ(gpus_in(read), 7U);
  EXPECT_EQ(facts_in(read, Fact::model), "H800 L40");
  EXPECT_EQ(
      parsed("Service Tag,GPUs\n3QW9ZT1,6x H800 + 1x L40\n", {.with_details = true}).details.size(),
      1U);
  EXPECT_EQ(facts_in(parsed("Host,GPU\nk1,H800 80GB\nk1,A800-SXM4-80GB\n"), Fact::model),
            "H800 80GB A800-SXM4-80GB");
}

TEST(TableRows, CountsCardsThatNameTheirCooling) {
  expect_rows("Description,Qty", {{"RTX 3090 双风扇版,3\nRTX 3090 风扇,7", 3},
                                  {"RTX 4080 waterblock graphics card,3\nRTX 4080 waterblock,7", 3},
                                  {"L40,1\n真武 810,3", 4}});
}

TEST(TableRows, CountsOrReportsTheGpusOfServersAndBoards) {
  expect_totals("Description,Qty\n",
                {{"DGX B200,3", "24"},
                 {"H800四卡服务器,3", "12"},
                 {"サーバー (L40 4基搭載),3", "12"},
                 {"HGX H800 8-GPU baseboard,3\nL40,1", "25"},
                 {"HGX H800 8-GPU baseboard,1\nServer with 8x H800,1", "8"},
                 {"HGX H800 8-GPU baseboard,1\nServer with 8x H800,1\nH800,8", "8"},
                 {"HGX H800 baseboard,3\nL40,1", "1?"},
                 {"Cable for HGX H800 baseboard,3\nL40,1", "1"},
                 {"H800 server,3", "0?"},
                 {"Server with 4x L40,3\nL40 (spare),2", "14"},
                 {"Server with 4x L40,3\nL40,2\nA30,20", "22?"},
                 {"Server with 4x L40,3\nQZ-19,6", "12"}});
}

TEST(TableRows, TreatsErrorMessagesAsDamage) {
  for (const char* message :
       {"ssh: Could not resolve hostname k4", "k4: bash: line 1: nvidia-smi: command not found",
        "ops@k4: Permission denied (publickey,password).", "k4, zsh: command not found"}) {
    const ParsedList read = parsed(fmt::format("name, serial\nL40, 1793325004411\n{}\n", message));
    EXPECT_EQ(read.summary.rows_skipped(SkipReason::damaged), 1U) << message;
  }
  const ParsedList read = parsed("Model,Serial,Notes\nL40,,Failed to boot\nWarning: fragile,,\n");
  EXPECT_EQ(gpus_in(read), 1U);
  EXPECT_FALSE(read.summary.may_be_incomplete());
}

TEST(TableRows, StopsIfAQuantityMayNotBeAllGpus) {
  expect_totals("Description,Qty,Unit\n", {{"L40 (per node),4,", "4?"},
                                           {"L40,4,块/台", "4?"},
                                           {"L40 4-pack,3,", "3?"},
                                           {"L40,3,Box", "3?"},
                                           {"HGX H800,3,", "3?"},
                                           {"L40 retail package,3,pcs", "3"}});
  expect_totals("Model,GPUs\n", {{"L40,4\nA30,", "4?"}});
  expect_totals("Host,GPU\n", {{"k1,H800\nk2,H800", "2?"}});
}

TEST(TableRows, GivesAMergedCountToEachServer) {
  const workbook::testing::SheetOfTexts sheet{
      .name = "S", .rows = {{"Host", "GPUs"}, {"k1", "4"}, {"k2", ""}}, .merged = {"B2:B3"}};
  const auto book = workbook::testing::workbook_of({sheet});
  EXPECT_EQ(totals_in(text_of(book)), "8?");
  const ParsedList read = parsed(text_of(book), {.mapping = {.rows = RowKind::server}});
  EXPECT_EQ(gpus_in(read), 8U);
  EXPECT_EQ(warnings_in(read), "merged_count");
}

TEST(TableRows, DoesNotAddABreakdownToItsQuantity) {
  expect_rows("Description,Qty", {{"L40,9\nof which L40 on loan,3\n其中 L40 备件,1\nA30,2", 11},
                                  {"Total,9\nof which L40,6\nof which A30,3", 9}});
}

TEST(TableRows, NotesGpusThatWereDisposedOf) {
  const ParsedList read = parsed("Model,Qty,Status\nL40,4,Active\nL40,3,Scrapped\n");
  EXPECT_EQ(gpus_in(read), 7U);
  EXPECT_FALSE(read.summary.may_be_incomplete());
  EXPECT_TRUE(to_text(read.summary, Language::english).contains("disposed or sold (3)"));
}

TEST(TableRows, SaysThatSerialsWithoutADescriptionAreAssumedToBeGpus) {
  const auto is_noted = [](const std::string& text) {
    return to_text(parsed(text).summary, Language::english).contains("assumed to be GPUs (2)");
  };
  const std::string serials = "1793325004411\n1793325004412\n";
  EXPECT_TRUE(is_noted(serials));
  EXPECT_TRUE(is_noted("Serial\n" + serials));
  EXPECT_TRUE(is_noted("Model,Serial\nQZ-19,1793325004411\n,1793325004412\n"));
  EXPECT_FALSE(is_noted("GPU serial\n" + serials));
  expect_rows("Host,Serial", {{"k1,1793325004411\nk1,1793325004412", 2},
                              {"k1,1793325004411\nk1,PW90012345", 2, "serials_assumed_gpus"}});
}

TEST(TableRows, IgnoresTheUnicodeNormalisationOfNames) {
  const std::string text = "Host,Site,GPUs\nk\u00F6,\uD55C,4\nko\u0308,\u1112\u1161\u11AB,4\n";
  EXPECT_EQ(totals_in(text), "4? 8?");
  EXPECT_EQ(facts_in(parsed(text, {.mapping = {.adds_repeats = true}}), Fact::site),
            "\uD55C \uD55C");
}

}  // namespace
}  // namespace daymark::census::table_testing
