#include "daymark/base/text_table.h"

#include <gtest/gtest.h>

namespace daymark {
namespace {

TEST(TextTable, AlignsColumnsByDisplayWidth) {
  TextTable table({{}, {Align::right}});
  table.add_row({"NAME", "GPUS", "NOTE"});
  table.add_row({"训练任务", "8", ""});
  table.add_row({"e\u0301", "16384", "large"});
  EXPECT_EQ(table.str(),
            "NAME       GPUS  NOTE\n"
            "训练任务      8\n"
            "e\u0301         16384  large\n");
}

TEST(TextTable, AppliesIndentGapsAndMinimumWidths) {
  TextTable table({{Align::left, 4}, {Align::right, 3}, {.gap = 1}}, {.indent = 2, .gap = 3});
  table.add_row({"a", "1", "h"});
  EXPECT_EQ(table.str(), "  a        1 h\n");
}

TEST(TextTable, LinesAndFinalCellsDoNotWidenColumns) {
  TextTable table;
  table.add_line("A long heading\n");
  table.add_row({"a", "b", "c"});
  table.add_row({"d", "a long remark"});
  EXPECT_EQ(table.str(), "A long heading\n\na  b  c\nd  a long remark\n");
}

TEST(TextTable, SanitisesCellsAndLines) {
  TextTable table;
  EXPECT_EQ(table.str(), "");
  table.add_row({"a\nb", "\x1B[2J"});
  table.add_line("\x1B");
  EXPECT_EQ(table.str(), "a?b  ?[2J\n?\n");
}

}  // namespace
}  // namespace daymark
