#include "daymark/base/input/input_summary.h"

#include <gtest/gtest.h>

namespace daymark {
namespace {

InputSummary delivery_summary() {
  InputSummary out;
  out.format = "table";
  out.encoding = "Big5";
  out.is_encoding_assumed = true;
  out.add_column("serial", "GPU SN");
  out.rows_read = 5;
  out.rows_used = 2;
  out.skip(SkipReason::header, {1}, "GPU SN");
  out.skip(SkipReason::header, {4}, "GPU SN");
  out.skip(SkipReason::damaged, {5}, "\"13\x1B[2J");
  out.add_note({"pages", {"Pages are missing.", "缺页。", "缺頁。"}, true});
  return out;
}

TEST(InputSummary, TextNamesEverySkippedLine) {
  EXPECT_EQ(to_text(delivery_summary(), Language::english),
            "  Read as a table (Big5, assumed; use --encoding if names look wrong).\n"
            "  Columns: serial = \"GPU SN\"\n"
            "  5 rows: 2 used, 3 skipped\n"
            "    2 with column names (lines 1, 4)\n"
            "    1 damaged\n"
            "      line 5: \"13 [2J\n"
            "  Warning: Pages are missing.\n");
  EXPECT_TRUE(to_text(delivery_summary(), Language::simplified_chinese).contains("警告：缺页。"));
  EXPECT_TRUE(to_text(delivery_summary(), Language::traditional_chinese).contains("略過 3 列"));
}

TEST(InputSummary, TextNamesSheetsAndStaysShort) {
  InputSummary summary;
  summary.sheets = {"A", "B"};
  summary.skipped_sheets = {{"Cover\n", {"It has no table.", "", ""}}};
  summary.rows_read = 1000;
  for (std::uint64_t line = 1; line <= 1000; ++line)
    summary.skip(SkipReason::duplicate, {line, line < 3 ? "A" : "B"}, "x");
  EXPECT_EQ(to_text(summary, Language::english),
            "  Sheets: \"A\", \"B\"\n"
            "  Skipped sheet \"Cover \": It has no table.\n"
            "  1000 rows: 0 used, 1000 skipped\n"
            "    1000 repeating another row (\"A\" rows 1, 2, \"B\" rows 3, 4, 5, …)\n");
}

TEST(InputSummary, JsonHasEveryMember) {
  EXPECT_EQ(to_json(delivery_summary()),
            R"({"columns":[{"meaning":"serial","name":"GPU SN"}],"encoding":"Big5",)"
            R"("encoding_assumed":true,"format":"table","may_be_incomplete":true,)"
            R"("notes":[{"name":"pages","text":"Pages are missing.","warning":true}],)"
            R"("rows_read":5,"rows_skipped":3,"rows_used":2,"sheets":[],"skipped":[)"
            R"({"count":2,"examples":[{"line":1,"sheet":"","text":"GPU SN"},)"
            R"({"line":4,"sheet":"","text":"GPU SN"}],"reason":"header"},)"
            R"({"count":1,"examples":[{"line":5,"sheet":"","text":"\"13 [2J"}],)"
            R"("reason":"damaged"}],"skipped_sheets":[]})");
}

}  // namespace
}  // namespace daymark
