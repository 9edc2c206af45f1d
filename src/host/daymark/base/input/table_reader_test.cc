#include "daymark/base/input/table_reader.h"

#include <algorithm>
#include <sstream>

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "daymark/base/errors.h"

namespace daymark {
namespace {

using Rows = std::vector<std::vector<std::string>>;

Rows read_rows(const std::string& text) {
  std::istringstream input(text);
  TableReader table(input);
  std::vector<std::string_view> cells;
  Rows out;
  while (table.next(cells).value_or(false))
    out.emplace_back(cells.begin(), cells.end());
  return out;
}

std::string in_16(std::string_view text, bool little) {
  std::string out = little ? "\xFF\xFE" : "\xFE\xFF";
  for (const char c : text) {
    out.push_back(little ? c : '\0');
    out.push_back(little ? '\0' : c);
  }
  return out;
}

TEST(TableReader, ReadsOneTableInEveryFormInWhichPeopleSaveIt) {
  const Rows table{{"name", "watts"}, {"a b", "1.5"}, {"c", ""}};
  const std::string plain = "name,watts\na b,1.5\nc,\n";
  for (const std::string& text :
       {plain, "\xEF\xBB\xBF" + plain, std::string("name,watts\r\na b,1.5\r\nc,"),
        std::string("\n\nname , watts\n \na b, 1.5\nc, \n\n"),
        std::string("\"name\",\"watts\"\n\"a b\",\"1.5\"\n\"c\",\"\"\n"),
        std::string("name;watts\na b;1.5\nc;\n"), std::string("name\twatts\na b\t1.5\nc\t\n"),
        std::string("name,watts\ra b,1.5\rc,\r"), std::string("name,watts\n,\na b,1.5\nc,\n"),
        in_16(plain, true), in_16(plain, false)}) {
    EXPECT_EQ(read_rows(text), table) << text;
  }
}

TEST(TableReader, KeepsSeparatorsAndQuotesInsideQuotes) {
  EXPECT_EQ(read_rows("a,b\n\"x, \"\"y\"\"\",2\n"), (Rows{{"a", "b"}, {"x, \"y\"", "2"}}));
}

TEST(TableReader, TakesLineBreaksInsideQuotes) {
  EXPECT_EQ(read_rows("\"serial\nnumber\",note\n1,\"two\nlines, \"\"so\"\"\n\nend\"\n"
                      "2,19\" rack\n3,\"5\"\" disk\"\n"),
            (Rows{{"serial\nnumber", "note"},
                  {"1", "two\nlines, \"so\"\n\nend"},
                  {"2", "19\" rack"},
                  {"3", "5\" disk"}}));
}

TEST(TableReader, TakesQuotesBetweenBarsAsTheyStand) {
  EXPECT_EQ(read_rows("id|name\n1|\"half\n2|\"whole\"\n3|a \"b\"\n"),
            (Rows{{"id", "name"}, {"1", "\"half"}, {"2", "whole"}, {"3", "a \"b\""}}));
}

TEST(TableReader, TakesACommaBesideASemicolonForADecimalOne) {
  EXPECT_EQ(read_rows("1766534400;523,5\n"), (Rows{{"1766534400", "523,5"}}));
}

TEST(TableReader, TakesTheSeparatorThatIsStated) {
  EXPECT_EQ(read_rows("sep=;\na,b;c\n1;2\n"), (Rows{{"a,b", "c"}, {"1", "2"}}));
  EXPECT_EQ(read_rows("sep=12\n"), (Rows{{"sep=12"}}));
}

TEST(TableReader, ReadsColumnsOfSpaces) {
  EXPECT_EQ(read_rows("#Entity   POWER  GPUTL\nGPU 0     400.2  97  \n"),
            (Rows{{"#Entity", "POWER", "GPUTL"}, {"GPU", "0", "400.2", "97"}}));
}

TEST(TableReader, NamesALineThatNeverEnds) {
  for (const std::string& bad :
       {std::string("a,b\n\"x,2\n"), "a,b\n" + std::string(100'000, 'x')}) {
    std::istringstream input(bad);
    TableReader table(input);
    std::vector<std::string_view> cells;
    ASSERT_TRUE(table.next(cells));
    const auto next = table.next(cells);
    ASSERT_FALSE(next);
    EXPECT_EQ(next.error().code, errc::csv_malformed);
    EXPECT_EQ(next.error().offset, 4U);
  }
}

/// Returns "LINE:CELLS" for each row, or "LINE!DAMAGE TEXT" with the first bytes of its text.
std::string rows_or_damage(const std::string& text) {
  std::istringstream input(text);
  TableReader table(input);
  std::vector<std::string_view> cells;
  std::string out;
  while (table.next_or_damaged(cells).value()) {
    out += std::to_string(table.line());
    if (table.damage() == RowDamage::none) out += ":" + std::to_string(cells.size());
    if (table.damage() != RowDamage::none)
      out += "!" + std::to_string(int(table.damage())) + std::string(table.text().substr(0, 2));
    out += table.has_line_end() ? " " : "$";
  }
  return out;
}

TEST(TableReader, ContinuesAfterADamagedLine) {
  const std::string too_long(3 * table_line_max, 'x');
  const std::vector<std::pair<std::string, std::string>> cases{
      {"a,b\n" + too_long + "\n1,2", "1:2 2!1xx 3:2$"},
      {too_long + "\n1,2\n", "1!1xx 2:2 "},
      {"a,b\n\"x,2\n3,4\n\n5,6\n", "1:2 2!2\"x 3:2 5:2 "},
      {"a,b\n\"x,2\n3,4\n\"y,6\n7,8\n", "1:2 2!2\"x 3:2 4!2\"y 5:2 "},
      {"a,b\n\"x\n\"two\nlines\",4\n5,6\n", "1:2 2!2\"x 3:2 5:2 "},
      {"a,b\n\"x\n" + too_long + "\n5,6\n", "1:2 2!2\"x 3!1xx 4:2 "},
      {std::string("a,b\n12\0\0\n3,4\n", 13), "1:2 2!312 3:2 "}};
  for (const auto& [text, expected] : cases) {
    EXPECT_EQ(rows_or_damage(text), expected);
    EXPECT_EQ(rows_or_damage(in_16(text, true)), expected);
  }
}

TEST(TableReader, KeepsTheTextOfARowWhileItUnquotesCells) {
  std::istringstream input("\"a \"\"b\"\"\",c\n");
  TableReader table(input);
  std::vector<std::string_view> cells;
  ASSERT_EQ(table.next(cells), true);
  EXPECT_EQ(cells.at(0), "a \"b\"");
  EXPECT_EQ(table.text(), "\"a \"\"b\"\"\",c");
}

TEST(TableReader, RemovesOnlyRealByteOrderMarks) {
  EXPECT_EQ(read_rows("ＳＮ,a\n\uFEFFＳＮ,a\n"), (Rows{{"ＳＮ", "a"}, {"ＳＮ", "a"}}));
}

TEST(TableReader, ReadsSurrogatePairsAndCarriageReturnsInUtf16) {
  EXPECT_EQ(read_rows("\xFE\xFF\xD8\x42\xDF\xB7"), (Rows{{"𠮷"}}));
  EXPECT_EQ(read_rows(in_16("a,b\r1,2\r", true)), (Rows{{"a", "b"}, {"1", "2"}}));
  EXPECT_EQ(read_rows(in_16("a,b\r\n1,2\r\n", false)), (Rows{{"a", "b"}, {"1", "2"}}));
}

/// Whatever is written by the plainest writer is read back.
RC_GTEST_PROP(TableReader, ReadsBackWhatIsQuoted, ()) {
  const auto cell = rc::gen::container<std::string>(rc::gen::elementOf(std::string("ab,;\"\t 7")));
  const auto cells = *rc::gen::nonEmpty(rc::gen::container<std::vector<std::string>>(cell));
  std::string text = "x,y\n";
  std::vector<std::string> wanted;
  for (const std::string& one : cells) {
    if (text.back() != '\n') text += ',';
    text += '"';
    for (const char c : one) {
      if (c == '"') text += '"';
      text += c;
    }
    text += '"';
    wanted.emplace_back(trimmed(one));
  }
  // An empty row is none.
  RC_PRE(!std::ranges::all_of(wanted, &std::string::empty));
  RC_ASSERT(read_rows(text).back() == wanted);
}

}  // namespace
}  // namespace daymark
