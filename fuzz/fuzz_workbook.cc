// Workbooks, as they are and with the input as one of their parts: whatever is read is a table, of
// which each row that holds anything has as many cells.
#include <algorithm>
#include <cstdlib>
#include <spanstream>

#include "daymark/base/input/table_reader.h"
#include "daymark/workbook/sheets.h"
#include "daymark/workbook/workbook.h"
#include "daymark/workbook/workbook_testing.h"

namespace {

using namespace daymark;

void check_table(ByteView file) {
  const auto text = workbook::read_workbook(file);
  const auto sheets = workbook::read_sheets(file);
  if (sheets && (!text || std::ranges::count(*sheets, *text, &workbook::Sheet::text) == 0))
    std::abort();
  if (!text) return;
  std::ispanstream input{std::span<const char>(*text)};
  TableReader table(input);
  std::vector<std::string_view> cells;
  std::size_t width = 0;
  while (true) {
    const auto more = table.next(cells);
    // A line may be longer than the reader takes.
    if (!more || !*more) return;
    if (width != 0 && cells.size() != width) std::abort();
    width = cells.size();
  }
}

workbook::testing::TestWorkbook sample_book() {
  using workbook::testing::rows_of_texts;
  return {{{"one", rows_of_texts({{"serial", "model"}, {"1", "H100"}}), ""}}, "", "", ""};
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  check_table({data, size});
  if (size == 0) return 0;
  std::vector<workbook::testing::ZipPart> parts = workbook::testing::parts_of(sample_book());
  parts[data[0] % parts.size()].content = text_of({data + 1, size - 1});
  check_table(workbook::testing::zip_of(parts));
  return 0;
}
