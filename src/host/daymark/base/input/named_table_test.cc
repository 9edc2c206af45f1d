#include "daymark/base/input/named_table.h"

#include <gtest/gtest.h>

#include "daymark/base/errors.h"
#include "daymark/base/input/cell_cases_testing.h"

namespace daymark {
namespace {

/// The first row as "id/lat/note", or what was said against the table.
std::string row_of(std::string_view text) {
  NamedTable table(text, "t.csv");
  const auto opened = table.open({{{"id"}}, {{"lat", "latitude"}}, {{"note"}, false}});
  if (!opened) return opened.error().detail;
  const auto more = table.next();
  if (!more) return more.error().detail;
  if (!*more) return "no row";
  const auto lat = table.number(1);
  return std::string(table.cell(0)) + "/" + (lat ? std::to_string(*lat) : "-") + "/" +
         std::string(table.cell(2));
}

TEST(NamedTable, FindsColumnsByName) {
  const std::string same = "a/1.500000/";
  EXPECT_EQ(row_of("id,lat\na,1.5\n"), same);
  EXPECT_EQ(row_of("Latitude,city,ID\n1.5,x,a\n"), same);
  EXPECT_EQ(row_of("\xEF\xBB\xBFid;lat\r\n\r\na;1,5\r\n"), same);
  EXPECT_EQ(row_of("id,lat\na,\"1,5\"\n"), same);
  EXPECT_EQ(row_of("Nodes, of 2026\n\nid\tlat\na\t+15e-1"), same);
  EXPECT_EQ(row_of("\"id\",\"lat\"\n\"a\", 1.5 ,,\n"), same);
  EXPECT_EQ(row_of("id,note,lat\na,\"x, y\",1.5\n"), "a/1.500000/x, y");
}

TEST(NamedTable, SaysWhatIsWrong) {
  EXPECT_EQ(row_of("id,lon\na,1\n"),
            "no header line has the columns id, lat; the first line is \"id,lon\"");
  EXPECT_EQ(row_of(""), "no header line has the columns id, lat; the first line is \"\"");
  EXPECT_EQ(row_of("id,lat\na\n"), "line 2 has 1 cells, but the header has 2");
  EXPECT_EQ(row_of("id,lat,note\na,1,Z\xFCrich\n"),
            "line 2: the text is not UTF-8; save the table as CSV UTF-8");
  EXPECT_EQ(row_of("id,lat\nTotal:,1\n"), "line 2 contains a total (\"Total:\"); delete that line");
  EXPECT_EQ(row_of("id,lat\n合计,1\n"), "line 2 contains a total (\"合计\"); delete that line");
  EXPECT_EQ(row_of("id,lat\ntotally,1\n"), "totally/1.000000/");
  EXPECT_EQ(row_of("id,lat\n"), "no row");
  for (const char* number : {"", "x", "1 2", "nan", "inf", "--1"})
    EXPECT_EQ(row_of(std::string("id,lat\na,") + number + "\n"), "a/-/") << number;
}

TEST(CellCases, NamedTablesReadThem) {
  for (const std::string_view number : cell_cases::numbers)
    EXPECT_EQ(row_of("id;lat\na;" + std::string(number)), "a/1250.000000/") << number;
  for (const std::string_view missing : cell_cases::missing)
    EXPECT_EQ(row_of("id;lat\na;" + std::string(missing)), "a/-/") << missing;
  for (const std::string_view total : cell_cases::totals)
    EXPECT_TRUE(row_of("id;lat\n" + std::string(total) + ";1").contains("a total")) << total;
}

TEST(NamedTable, NamesTheCulprit) {
  const std::string text = "id,lat\na,91\n";
  NamedTable table(text, "t.csv");
  ASSERT_TRUE(table.open({{{"id"}}, {{"lat"}}}));
  ASSERT_TRUE(table.next());
  const Failure wrong = table.wrong(errc::csv_malformed, no_field, 1).error();
  EXPECT_EQ(wrong.detail, "line 2, column lat: \"91\"");
  EXPECT_EQ(wrong.subject, "t.csv");
}

}  // namespace
}  // namespace daymark
