#include "daymark/catalog/table.h"

#include <algorithm>
#include <charconv>

#include "daymark/base/errors.h"
#include "daymark/base/input/named_table.h"
#include "daymark/catalog/errors.h"

namespace daymark::catalog {

namespace {

constexpr double greatest_figure = 1e12;

/// Notes in spreadsheets have lines.
std::string in_one_line(std::string_view cell) {
  std::string out(cell);
  std::ranges::replace_if(out, [](char c) { return c == '\n' || c == '\r' || c == '\t'; }, ' ');
  return out;
}

/// "49,2" is 49.2; "2,039" could be either of two numbers, and stays as it is.
std::string with_decimal_point(std::string_view cell) {
  constexpr std::size_t thousands = 3;
  std::string out(cell);
  const std::size_t comma = out.find(',');
  const bool is_decimal = comma != std::string::npos && out.size() - comma - 1 != thousands;
  if (is_decimal) out[comma] = '.';
  return out;
}

bool is_plain_text(std::string_view cell) {
  const auto plain = [](char c) { return static_cast<unsigned char>(c) >= ' ' && c != '\x7f'; };
  return cell.size() <= max_cell_bytes && std::ranges::all_of(cell, plain);
}

std::vector<Column> columns_in(std::string_view header) {
  std::vector<Column> out;
  while (!header.empty()) {
    const std::size_t end = std::min(header.find(','), header.size());
    out.push_back({{header.substr(0, end)}});
    header.remove_prefix(std::min(end + 1, header.size()));
  }
  return out;
}

Outcome<TableRow> row_in(const NamedTable& table, std::size_t columns) {
  TableRow out{{}, table.line()};
  for (std::size_t i = 0; i < columns; ++i) {
    out.cells.push_back(in_one_line(table.cell(i)));
    if (!is_plain_text(out.cells.back())) return table.wrong(errc::csv_malformed, no_field, i);
  }
  return out;
}

}  // namespace

Outcome<std::vector<TableRow>> parse_table(std::string_view text, std::string_view header,
                                           const std::string& subject) {
  NamedTable table(text, subject);
  const std::vector<Column> columns = columns_in(header);
  DAYMARK_CHECK(table.open(columns));
  std::vector<TableRow> out;
  while (true) {
    DAYMARK_TRY(const bool more, table.next());
    if (!more) return out;
    if (out.size() == max_table_rows) return table.wrong(errc::catalog_size, no_field, 0);
    DAYMARK_TRY(out.emplace_back(), row_in(table, columns.size()));
  }
}

Result<std::optional<double>> figure_in(std::string_view cell) {
  if (cell.empty()) return std::nullopt;
  const std::string text = with_decimal_point(cell);
  double value = 0;
  const auto [stop, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  const bool range = value >= 0 && value <= greatest_figure;
  if (error != std::errc{} || stop != text.data() + text.size() || !range || cell.front() == '-')
    return fail(errc::number_malformed, field::figure);
  return value;
}

}  // namespace daymark::catalog
