#include "daymark/base/csv_cell.h"

#include <sstream>

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "daymark/base/input/table_reader.h"

namespace daymark {
namespace {

TEST(CsvCell, LeavesPlainTextAndQuotesTheRest) {
  EXPECT_EQ(csv_cell("node 7"), "node 7");
  EXPECT_EQ(csv_cell(""), "");
  EXPECT_EQ(csv_cell("a,b"), "\"a,b\"");
  EXPECT_EQ(csv_cell("a;b"), "\"a;b\"");
  EXPECT_EQ(csv_cell("5\" disk"), "\"5\"\" disk\"");
}

TEST(CsvCell, LetsNoSpreadsheetCompute) {
  for (const char* const text : {"=1+1", "+1", "-1", "@SUM(A1)", "\t=1"})
    EXPECT_EQ(csv_cell(text).substr(0, 2), std::string("'") + text[0]) << text;
  EXPECT_EQ(csv_cell("=A1,B1"), "\"'=A1,B1\"");
}

RC_GTEST_PROP(CsvCell, IsReadBackByOurReader, ()) {
  const auto text = *rc::gen::container<std::string>(rc::gen::elementOf(std::string("ab,;\"\n7")));
  std::istringstream input("x,y\nkey," + csv_cell(text) + "\n");
  TableReader table(input);
  std::vector<std::string_view> cells;
  RC_ASSERT(table.next(cells).value_or(false));
  RC_ASSERT(table.next(cells).value_or(false));
  RC_ASSERT(cells.size() == 2U);
  RC_ASSERT(cells[1] == trimmed(text));
}

}  // namespace
}  // namespace daymark
