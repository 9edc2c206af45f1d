#include "daymark/workbook/workbook.h"

#include <algorithm>
#include <filesystem>
#include <regex>

#include <gtest/gtest.h>
#include <unistd.h>

#include "daymark/base/input/named_table.h"
#include "daymark/workbook/errors.h"
#include "daymark/workbook/sheets.h"
#include "daymark/workbook/styles_internal.h"
#include "daymark/workbook/table_file.h"
#include "daymark/workbook/workbook_testing.h"

namespace daymark::workbook {
namespace {

using testing::file_of;
using testing::TestWorkbook;

/// The text of a workbook of one sheet.
std::string read_sheet(const std::string& content, TestWorkbook book = {}) {
  book.sheets = {{"one", content, ""}};
  return read_workbook(file_of(book)).value_or("refused");
}

/// The error of a workbook that is refused; none for one that is read.
Errc refusal(ByteView file, std::string_view sheet = {}) {
  const auto read = read_workbook(file, sheet);
  return read ? Errc{} : read.error().code;
}

TEST(Workbook, EachKindOfCellIsText) {
  TestWorkbook book;
  book.shared =
      "<si><t>shared</t></si>"
      "<si><r><t>in </t></r><r><t>pieces</t></r><rPh><t>spoken</t></rPh></si>"
      "<si><t>two_x000D_\nlines, a &lt;\"quote\"&gt; and _x005F_</t></si>";
  const std::string cells =
      "<sheetData><row r=\"1\"><c r=\"A1\" t=\"s\"><v>0</v></c><c r=\"B1\" t=\"s\"><v>1</v></c>"
      "<c r=\"C1\" t=\"s\"><v>2</v></c></row>"
      "<row r=\"2\"><c r=\"A2\" t=\"inlineStr\"><is><t>序列号</t></is></c><c r=\"B2\" t=\"b\">"
      "<v>1</v></c><c r=\"C2\" t=\"str\"><f>A1&amp;B1</f><v>made</v></c></row>"
      "<row r=\"3\"><c r=\"A3\" t=\"e\"><v>#N/A</v></c><c r=\"B3\" t=\"s\"><v>99</v></c></row>"
      "</sheetData>";
  EXPECT_EQ(read_sheet(cells, book),
            "shared,in pieces,\"two  lines, a <\"\"quote\"\"> and _\"\n序列号,TRUE,made\n#N/A,,\n");
}

TEST(Workbook, RowsAndColumnsStayWhereTheyAre) {
  EXPECT_EQ(read_sheet("<sheetData><row r=\"3\"><c r=\"B3\"><v>1</v></c></row>"
                       "<row r=\"5\"><c r=\"D5\"><v>2</v></c></row></sheetData>"),
            "\n\n,1,,\n\n,,,2\n");
  // Some programs leave the places out, or write columns in any order.
  EXPECT_EQ(read_sheet("<sheetData><row><c><v>1</v></c><c><v>2</v></c></row>"
                       "<row><c r=\"B2\"><v>4</v></c><c r=\"A2\"><v>3</v></c></row></sheetData>"),
            "1,2\n3,4\n");
  EXPECT_EQ(read_sheet("<sheetData><row><c><v>7</v></c></row></sheetData>"), "7,\n");
}

TEST(Workbook, AMergedCellHoldsForEachOfItsRows) {
  const std::string cells = testing::rows_of_texts({{"Delivery", "", ""},
                                                    {"hall", "serial", ""},
                                                    {"north", "1", ""},
                                                    {"", "2", ""},
                                                    {"", "3", ""}});
  const std::string merged =
      "<mergeCells><mergeCell ref=\"A1:C1\"/><mergeCell ref=\"A3:A4\"/></mergeCells>";
  EXPECT_EQ(read_sheet(cells + merged), "Delivery,\nhall,serial\nnorth,1\nnorth,2\n,3\n");
  // Whole columns may be merged: it ends with the cells.
  EXPECT_EQ(read_sheet(cells + "<mergeCells><mergeCell ref=\"A3:A1048576\"/></mergeCells>"),
            "Delivery,\nhall,serial\nnorth,1\nnorth,2\nnorth,3\n");
}

TEST(Workbook, TheFirstSheetWithCellsIsRead) {
  const std::string cells = testing::rows_of_texts({{"a", "b"}});
  const std::string other = testing::rows_of_texts({{"c", "d"}});
  const std::string blank = testing::rows_of_texts({{" ", ""}});
  const TestWorkbook book{
      {{"codes", cells, "hidden"}, {"cover", blank, ""}, {"list", other, ""}}, {}, {}, {}};
  const std::vector<Byte> file = file_of(book);
  EXPECT_EQ(read_workbook(file), "c,d\n");
  EXPECT_EQ(read_workbook(file, "codes"), "a,b\n");
  EXPECT_EQ(refusal(file, "Codes"), errc::workbook_sheet);
  EXPECT_EQ(refusal(file, "cover"), errc::workbook_empty);
  EXPECT_EQ(sheet_names(file), (std::vector<std::string>{"codes", "cover", "list"}));
  EXPECT_EQ(refusal(file_of({{{"cover", blank, ""}}, {}, {}, {}})), errc::workbook_empty);
}

TEST(Workbook, NumbersKeepTheirDigits) {
  const std::pair<const char*, const char*> numbers[] = {
      {"1650324012345", "1650324012345"},
      {"1.650324012345E12", "1650324012345"},
      {"123456789012345", "123456789012345"},
      // Spreadsheets forget the sixteenth digit: it must not look like one.
      {"1234567890123450", "1.23456789012345e+15"},
      {"0.1", "0.1"},
      {"12.340000000000002", "12.34"},
      {"-3", "-3"},
      {"no number", "no number"}};
  for (const auto& [written, shown] : numbers)
    EXPECT_EQ(shown_number(written, {}, false), shown) << written;
  EXPECT_EQ(shown_number("42", style_of("00000"), false), "00042");
  EXPECT_EQ(shown_number("42.5", style_of("00000"), false), "42.5");
  EXPECT_EQ(shown_number("42", style_of("0.00"), false), "42");
}

TEST(Workbook, DatesAreDates) {
  const NumberStyle date = style_of("[$-409]yyyy\\-mm\\-dd\\ hh:mm;@");
  // Python: datetime(1899, 12, 30) + timedelta(days=46082.5)
  EXPECT_EQ(shown_number("46082.5", date, false), "2026-03-01 12:00:00");
  EXPECT_EQ(shown_number("46082", date, false), "2026-03-01");
  EXPECT_EQ(shown_number("44620", date, true), "2026-03-01");
  EXPECT_EQ(shown_number("1", date, false), "1900-01-01");
  EXPECT_EQ(shown_number("59", date, false), "1900-02-28");
  EXPECT_EQ(shown_number("61", date, false), "1900-03-01");
  EXPECT_EQ(shown_number("0.5", date, true), "12:00:00");
  EXPECT_EQ(shown_number("46082.500002894", date, false), "2026-03-01 12:00:00.250");
  EXPECT_EQ(shown_number("1.5", style_of("[h]:mm"), false), "36:00:00");
  EXPECT_EQ(shown_number("-1", date, false), "-1");
  EXPECT_EQ(shown_number("1e9", date, false), "1000000000");
  for (const char* plain : {"General", "0", "#,##0 \"days\"", "0\\d", "[Red]0.0", "0%", "0.00E+00"})
    EXPECT_EQ(style_of(plain).kind, NumberStyle::Kind::plain) << plain;
  for (const char* dated : {"d.m.yy", "yyyy\"年\"m\"月\"d\"日\"", "mmm-yy", "h:mm AM/PM"})
    EXPECT_EQ(style_of(dated).kind, NumberStyle::Kind::date) << dated;
}

TEST(Workbook, CellsAreShownByTheirStyles) {
  TestWorkbook book;
  book.styles =
      "<numFmts><numFmt numFmtId=\"164\" formatCode=\"dd/mm/yyyy\"/></numFmts>"
      "<cellStyleXfs><xf numFmtId=\"14\"/></cellStyleXfs>"
      "<cellXfs><xf numFmtId=\"0\"/><xf numFmtId=\"164\"/><xf numFmtId=\"14\"/></cellXfs>";
  const std::string cells =
      "<sheetData><row><c><v>46082</v></c><c s=\"1\"><v>46082</v></c><c s=\"2\"><v>46082</v></c>"
      "<c s=\"3\"><v>46082</v></c></row></sheetData>";
  EXPECT_EQ(read_sheet(cells, book), "46082,2026-03-01,2026-03-01,46082\n");
  book.properties = "date1904=\"1\"";
  EXPECT_EQ(read_sheet(cells, book), "46082,2030-03-02,2030-03-02,46082\n");
}

TEST(Workbook, IsATableForItsReader) {
  const std::string cells = testing::rows_of_texts(
      {{"Sites; all, of them"}, {}, {"ID", "Lat", "Lon"}, {"a,b", "1", "2"}});
  const std::string text = read_sheet(cells);
  NamedTable table(text, "sites.xlsx");
  ASSERT_TRUE(table.open({{{"id"}}, {{"lat"}}}));
  ASSERT_EQ(table.next(), true);
  EXPECT_EQ(table.line(), 4U);
  EXPECT_EQ(table.cell(0), "a,b");
  EXPECT_EQ(table.next(), false);
}

TEST(TableFile, IsTextOrAWorkbook) {
  const std::string path = ::testing::TempDir() + "daymark_table_" + std::to_string(getpid());
  ASSERT_TRUE(write_text(path, "a;b\n"));
  EXPECT_EQ(read_table(path), "a;b\n");
  const std::vector<Byte> book =
      file_of({{{"one", testing::rows_of_texts({{"a", "b"}}), ""}}, {}, {}, {}});
  ASSERT_TRUE(write_file(path, book));
  EXPECT_EQ(read_table(path), "a,b\n");
  const auto refused = read_table(path, default_file_limit, "two");
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().error.code, errc::workbook_sheet);
  EXPECT_EQ(refused.error().subject, path);
  EXPECT_FALSE(read_table(path, book.size() - 1));
  std::filesystem::remove(path);
  EXPECT_FALSE(read_table(path));
}

/// Returns what read_table() returns for this content, followed by its warnings.
std::string table_and_warnings(ByteView content) {
  const std::string path = ::testing::TempDir() + "daymark_warned_" + std::to_string(getpid());
  EXPECT_TRUE(write_file(path, content));
  ::testing::internal::CaptureStderr();
  const auto table = read_table(path);
  std::filesystem::remove(path);
  return (table ? *table : table.error().detail) + ::testing::internal::GetCapturedStderr();
}

TEST(TableFile, NamesTheSheetsThatItDoesNotRead) {
  const testing::SheetOfTexts east{"East", {{"a", "b"}}};
  EXPECT_EQ(table_and_warnings(testing::workbook_of({{"Empty"}, east})), "a,b\n");
  const std::string several = table_and_warnings(
      testing::workbook_of({{"Old", {{"x"}}, {}, true}, east, {"West", {{"c", "d"}}}}));
  EXPECT_TRUE(several.starts_with("a,b\n")) << several;
  EXPECT_TRUE(several.contains(R"("East" was read, and not "Old", "West")")) << several;
}

TEST(TableFile, DecodesTextAndSaysWhatItAssumed) {
  const std::string table = table_and_warnings(bytes_of("id\n\xB1\xB1\xBE\xA9\n"));
  EXPECT_TRUE(table.starts_with("id\n北京\n") && table.contains("assumed to be GB18030")) << table;
  EXPECT_EQ(table_and_warnings(bytes_of("id\n北京\n上海\xFF\n")), "line 3, UTF-8");
}

TEST(Sheets, AreAllReadInTheirOrder) {
  const std::vector<Byte> file =
      testing::workbook_of({{"Old", {{"x", "y"}}, {}, true}, {"Empty"}, {"R&D", {{"a", "<b>"}}}});
  const std::vector<Sheet> sheets = read_sheets(file).value();
  ASSERT_EQ(sheets.size(), 3U);
  EXPECT_TRUE(sheets[0].is_hidden);
  EXPECT_EQ(sheets[0].text, "x,y\n");
  EXPECT_EQ(sheets[1].text, "");
  EXPECT_FALSE(sheets[2].is_hidden);
  EXPECT_EQ(sheets[2].name, "R&D");
  EXPECT_EQ(read_sheets(file, "R&D").value().at(0).text, "a,<b>\n");
  EXPECT_EQ(read_sheets(file, "Empty").error().code, errc::workbook_empty);
  EXPECT_EQ(read_sheets(file, "Other").error().code, errc::workbook_sheet);
}

TEST(Sheets, TellWhichCellsAreMerged) {
  const std::vector<std::vector<std::string>> rows{
      {"Host", "GPU"}, {"", "Model", "SN"}, {"n1", "L4", "7"}, {"", "", "8"}, {"n2", "L4", "9"}};
  const Sheet sheet =
      read_sheets(testing::workbook_of({{"one", rows, {"A3:B4", "B1:XFD1", "A1:A2"}}}))->at(0);
  EXPECT_EQ(sheet.text, "Host,GPU,\nHost,Model,SN\nn1,L4,7\nn1,,8\nn2,L4,9\n");
  std::string map;
  for (std::uint64_t line = 1; line <= rows.size(); ++line) {
    for (std::size_t column = 0; column < 4; ++column) {
      const MergedRange* range = sheet.merged.find(line, column);
      const std::string first = range != nullptr ? std::to_string(range->first_column) : ".";
      map += sheet.merged.is_copy(line, column) ? "c" : first;
    }
    map += ' ';
  }
  EXPECT_EQ(map, "011. c... 00.. cc.. .... ");
}

TEST(Sheets, IncludeHiddenAndFilteredRows) {
  EXPECT_EQ(read_sheet("<cols><col min=\"1\" max=\"1\" hidden=\"1\"/></cols><sheetData>"
                       "<row hidden=\"1\"><c><v>1</v></c></row><row><c><v>2</v></c></row>"
                       "</sheetData><autoFilter ref=\"A1:A2\"/>"),
            "1,\n2,\n");
}

TEST(Sheets, MarkFormulasWithoutAResult) {
  const std::string cells =
      "<sheetData><row><c><f>2*4</f><v/></c><c><f>2*4</f></c><c><f>2*4</f><v>0</v></c>"
      "<c t=\"str\"><f>\"\"</f><v/></c><c><v>0</v></c></row></sheetData>";
  std::vector<testing::ZipPart> parts = testing::parts_of({{{"one", cells, ""}}, "", "", ""});
  const Sheet saved = read_sheets(testing::zip_of(parts))->at(0);
  EXPECT_EQ(saved.text, "#UNCALCULATED!,#UNCALCULATED!,0,,0\n");
  EXPECT_EQ(saved.uncalculated_cells, 2U);
  std::string& book = parts.back().content;
  book.insert(book.find("</workbook>"), "<calcPr fullCalcOnLoad=\"1\"/>");
  EXPECT_EQ(read_sheets(testing::zip_of(parts))->at(0).uncalculated_cells, 3U);
}

TEST(Sheets, AreFoundWhateverTheSpellingOfTheirPaths) {
  std::vector<testing::ZipPart> parts =
      testing::parts_of({{{"one", testing::rows_of_texts({{"a", "b"}}), ""}}, "", "", ""});
  std::string& relations = parts[parts.size() - 2].content;
  relations.insert(relations.find("sheet3.xml"), "..\\Xl\\.\\");
  for (testing::ZipPart& part : parts) {
    std::ranges::replace(part.name, '/', '\\');
    std::ranges::replace(part.name, 'x', 'X');
  }
  EXPECT_EQ(read_workbook(testing::zip_of(parts)), "a,b\n");
}

TEST(Workbook, WhatIsNoneIsRefusedWithAWayOut) {
  const std::vector<Byte> good =
      file_of({{{"one", testing::rows_of_texts({{"a"}}), ""}}, {}, {}, {}});
  EXPECT_TRUE(is_workbook(good));
  EXPECT_FALSE(is_workbook(bytes_of("serial,model\n1,H100\n")));
  EXPECT_FALSE(is_workbook({}));
  std::string old = "\xD0\xCF\x11\xE0\xA1\xB1\x1A\xE1";
  EXPECT_TRUE(is_workbook(bytes_of(old)));
  EXPECT_EQ(refusal(bytes_of(old)), errc::workbook_old);
  for (const char c : std::string("EncryptedPackage"))
    old += {c, '\0'};
  EXPECT_EQ(refusal(bytes_of(old)), errc::workbook_locked);
  EXPECT_EQ(refusal(testing::zip_of({{"content.xml", "<office/>"}})), errc::workbook_foreign);
  for (std::size_t size = 0; size < good.size(); size += 7)
    EXPECT_NE(refusal(ByteView(good).first(size)), Errc{}) << size;
}

TEST(Workbook, DocumentTypesAreRefused) {
  const std::string cells = "<sheetData><row><c><v>1</v></c></row></sheetData>";
  const auto refused_with = [&](const std::string& begin, const std::string& text) {
    auto parts = testing::parts_of({{{"one", cells, ""}}, {}, {}, {}});
    parts[1].content = begin + "<sst><si><t>" + text + "</t></si></sst>";
    return refusal(testing::zip_of(parts));
  };
  EXPECT_EQ(refused_with("", "&amp;"), Errc{});
  EXPECT_EQ(refused_with("<!DOCTYPE sst>", "a"), errc::workbook_form);
  EXPECT_EQ(refused_with("<!DOCTYPE sst [<!ENTITY a \"b\">]>", "&a;"), errc::workbook_form);
  EXPECT_EQ(refused_with("", "&a;"), errc::workbook_form);
  EXPECT_EQ(refused_with("", "<unclosed>"), errc::workbook_form);
}

TEST(Workbook, BombsAreRefused) {
  // Ten sheets that are one part, which is small on the disk: none of them has cells.
  const std::vector<testing::TestSheet> sheets(10, {"one", "", ""});
  std::vector<testing::ZipPart> parts = testing::parts_of({sheets, "", "", ""});
  parts[3].content = "<worksheet>" + std::string(unpacked_max / 10, ' ') + "</worksheet>";
  std::string& relations = parts[parts.size() - 2].content;
  relations = std::regex_replace(relations, std::regex("sheet[0-9]+.xml"), "sheet3.xml");
  const std::vector<Byte> large = testing::zip_of(parts);
  EXPECT_LT(large.size(), 1U << 20U);
  EXPECT_EQ(refusal(large), errc::workbook_size);
  // One long text, many times.
  TestWorkbook repeated;
  repeated.shared = "<si><t>" + std::string(60'000, 'x') + "</t></si>";
  std::string cells = "<sheetData>";
  for (int i = 0; i < 3400; ++i)
    cells += "<row><c t=\"s\"><v>0</v></c></row>";
  repeated.sheets = {{"one", cells + "</sheetData>", ""}};
  EXPECT_EQ(refusal(file_of(repeated)), errc::workbook_size);
  // Merged over and over.
  std::string merges =
      "<sheetData><row r=\"1\"><c r=\"A1\"><v>1</v></c></row>"
      "<row r=\"1048576\"><c><v>1</v></c></row></sheetData><mergeCells>";
  for (int i = 0; i < 11; ++i)
    merges += "<mergeCell ref=\"A1:A1048576\"/>";
  EXPECT_EQ(read_sheet(merges + "</mergeCells>"), "refused");
}

}  // namespace
}  // namespace daymark::workbook
