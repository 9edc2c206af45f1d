#include "daymark/inventory/stocktake/inventory_list.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <numeric>
#include <spanstream>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/table_reader.h"
#include "daymark/evidence/host_identity.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/file_format_internal.h"
#include "daymark/inventory/stocktake/list_cell_internal.h"
#include "daymark/inventory/stocktake/list_header_internal.h"
#include "daymark/inventory/stocktake/server_rows.h"
#include "daymark/tlog/utf8_internal.h"

namespace daymark::stocktake {

namespace {

constexpr std::size_t title_lines_max = 20;
/// In an unnamed column, shorter values are taken to be counts, ticks or remarks.
constexpr std::size_t sure_serial_least = 8;

using Cells = std::vector<std::string>;

bool is_unicode(std::string_view text) {
  while (!text.empty()) {
    if (!tlog::cut_code_point(text)) return false;
  }
  return true;
}

/// A line of the table as it was read.
struct ListLine {
  std::uint64_t number = 0;
  Cells cells;
  bool by_spaces = false;  ///< True if only spaces separate its cells.
};

std::string in_one(const Cells& cells) {
  return fmt::format("{}", fmt::join(cells, " "));
}

std::size_t filled(const Cells& cells) {
  return cells.size() - static_cast<std::size_t>(std::ranges::count(cells, std::string()));
}

/// Reads the lines of a table. Title lines may not use the table's separator.
class ListReader {
 public:
  ListReader(std::string_view text, const std::string& subject)
      : input_(std::span<const char>(text)), table_(input_), subject_(subject) {}

  Outcome<std::optional<ListLine>> next() {
    const Result<bool> more = table_.next(cells_);
    if (!more) {
      return refuse(
          errc::csv_malformed, subject_,
          fmt::format("line {}: {}", table_.line(),
                      table_.is_quote_open()
                          ? "a quoted cell has no closing quote"
                          : "the line is longer than 64 KiB, so the file may not be a table"));
    }
    if (!*more) return std::nullopt;
    if (!std::ranges::all_of(cells_, is_unicode)) {
      return refuse(errc::csv_malformed, subject_,
                    fmt::format("line {}: the text is not UTF-8, so save the table as CSV UTF-8",
                                table_.line()));
    }
    return ListLine{table_.line(), Cells(cells_.begin(), cells_.end()), table_.separator() == ' '};
  }

  void forget_separator() { table_.forget_separator(); }

 private:
  std::ispanstream input_;
  TableReader table_;
  const std::string& subject_;
  std::vector<std::string_view> cells_;
};

/// The position of the header and the meaning of its columns.
struct ListHeader {
  std::uint64_t line = 0;  ///< It is 0 for a plain list of serials.
  Cells names;
  internal::ListColumns columns;
  bool is_one_column = false;  ///< True if spaces are part of the cells rather than separators.
};

/// True if spaces separate columns, in which case the next line has as many cells. "Serial Number"
/// is one column.
bool has_columns(const std::vector<ListLine>& lines, std::size_t place) {
  constexpr std::array<std::string_view, 4> numbers{"number", "numbers", "no", "nr"};
  const Cells& cells = lines[place].cells;
  if (!lines[place].by_spaces) return true;
  if (cells.size() < 2 || place + 1 >= lines.size()) return false;
  const internal::ColumnName second(cells[1]);
  const bool is_number = std::ranges::find(numbers, second.joined()) != numbers.end();
  return !is_number && lines[place + 1].cells.size() == cells.size();
}

ListHeader header_at(const std::vector<ListLine>& lines, std::size_t place,
                     const std::vector<std::string>& asked) {
  const ListLine& line = lines[place];
  ListHeader out{line.number, line.cells, {}, !has_columns(lines, place)};
  if (out.is_one_column) out.names = {in_one(line.cells)};
  out.columns = internal::find_columns(out.names, asked);
  return out;
}

bool holds_serials_alone(const ListLine& line) {
  if (!line.by_spaces && filled(line.cells) != 1) return false;
  const auto serials = internal::serials_in(in_one(line.cells));
  const auto is_sure = [](const std::string& serial) {
    return serial.size() >= sure_serial_least &&
           serial.find_first_of("0123456789") != std::string::npos;
  };
  return serials && !serials->empty() && std::ranges::all_of(*serials, is_sure);
}

/// A title may also mention serials. The real header has more cells, or fewer words per cell.
bool is_clearer(const ListHeader& one, const ListHeader& other) {
  const auto words = [](const ListHeader& header) {
    return internal::ColumnName(header.names[header.columns.serials.front()]).words.size();
  };
  const std::size_t cells = filled(one.names);
  const std::size_t other_cells = filled(other.names);
  return cells != other_cells ? cells > other_cells : words(one) < words(other);
}

std::optional<ListHeader> find_header(const std::vector<ListLine>& lines,
                                      const std::vector<std::string>& asked) {
  std::optional<ListHeader> out;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    ListHeader one = header_at(lines, i, asked);
    if (one.columns.serials.empty()) continue;
    if (!out || is_clearer(one, *out)) out = std::move(one);
  }
  if (out || !asked.empty()) return out;
  if (!std::ranges::all_of(lines, holds_serials_alone)) return std::nullopt;
  return ListHeader{0, {""}, {{0}, {}, {}, {}}, true};
}

std::string names_in(const std::vector<ListLine>& lines) {
  const auto cells = [](const ListLine& line) { return filled(line.cells); };
  Cells names = std::ranges::max_element(lines, {}, cells)->cells;
  std::erase(names, std::string());
  return fmt::format("the columns are: {}", fmt::join(names, ", "));
}

/// True for a row of totals.
bool is_sum(const Cells& cells) {
  constexpr std::array<std::string_view, 10> words{"total", "totals", "subtotal", "sum",  "summe",
                                                   "合计",  "合計",   "总计",     "總計", "小计"};
  const auto first = std::ranges::find_if_not(cells, &std::string::empty);
  if (first == cells.end()) return false;
  const internal::ColumnName name(*first);
  return std::ranges::any_of(words, [&](std::string_view word) { return name.has(word); });
}

/// A spreadsheet saves 1.65E+12 as 1650000000000. One such serial may be real, but not two.
bool was_rounded(const DuplicateSerial& doubled) {
  constexpr std::size_t digits_least = 10;
  const std::string& serial = doubled.serial;
  return serial.size() >= digits_least && serial.ends_with("0000000") &&
         serial.find_first_not_of("0123456789") == std::string::npos;
}

/// A cell such as "8", "8.0", "8卡" or "8 x H20".
struct CountCell {
  std::size_t count = 0;
  std::string model;
};

std::optional<CountCell> read_count(const std::string& written) {
  const bool is_full_width = written.starts_with("\xEF\xBC");
  const std::string plain = is_full_width ? normal_serial(written) : written;
  const std::string_view cell = plain;
  CountCell out;
  const auto [end, error] = std::from_chars(cell.data(), cell.data() + cell.size(), out.count);
  if (error != std::errc{} || out.count > evidence::host_devices_max) return std::nullopt;
  const std::string_view rest = trimmed(cell.substr(static_cast<std::size_t>(end - cell.data())));
  for (const std::string_view times : {"x", "X", "×", "*"}) {
    if (!rest.starts_with(times)) continue;
    out.model = internal::fit_text(trimmed(rest.substr(times.size())), model_size_max);
    return out;
  }
  constexpr std::array<std::string_view, 12> units{"",   ".0", ",0", ".00", ",00",  "卡",
                                                   "张", "張", "块", "pcs", "GPUs", "GPU"};
  return std::ranges::find(units, rest) == units.end() ? std::nullopt : std::optional(out);
}

/// Converts rows to GPUs.
class RowReader {
 public:
  RowReader(const ListHeader& header, const std::string& subject)
      : header_(header), subject_(subject) {
    for (const std::size_t column : header.columns.serials) {
      columns_.push_back({column, true});
      if (header.columns.count) continue;
      // A merged header cell has its name only in the first column.
      for (std::size_t i = column + 1; i < header.names.size() && header.names[i].empty(); ++i)
        columns_.push_back({i, false});
    }
  }

  Outcome<void> take(ListLine line) {
    if (header_.is_one_column) line.cells = {in_one(line.cells)};
    const std::size_t width = header_.names.size();
    while (line.cells.size() > width && line.cells.back().empty())
      line.cells.pop_back();
    if (line.cells.size() > width) {
      return refuse(errc::csv_malformed, subject_,
                    fmt::format("line {} has {} cells, but the header has {}", line.number,
                                line.cells.size(), width));
    }
    line.cells.resize(width);
    std::size_t found = 0;
    for (const SerialColumn& column : columns_) {
      DAYMARK_TRY(const std::size_t more, take_cell(line, column));
      found += more;
    }
    if (found == 0 && !is_sum(line.cells)) out_.without.push_back(line.number);
    return {};
  }

  Outcome<InventoryList> finish() && {
    const std::vector<ExpectedAccelerator>& all = out_.accelerators;
    if (all.empty()) return refuse(errc::shipping_empty, subject_);
    const bool counts = all.size() > 1 && all[0].serial == "1" && all[1].serial == "2";
    if (counts) return refuse(errc::shipping_rows, subject_, name_of_first());
    find_doubled();
    const auto rounded = std::ranges::find_if(out_.doubled, was_rounded);
    if (rounded != out_.doubled.end()) {
      return refuse(errc::shipping_rounded, subject_,
                    fmt::format("lines {} and {}: \"{}\"", rounded->lines[0], rounded->lines[1],
                                rounded->serial));
    }
    for (const std::size_t column : header_.columns.serials)
      if (header_.line != 0) out_.columns.push_back(header_.names[column]);
    return std::move(out_);
  }

 private:
  struct SerialColumn {
    std::size_t place;
    bool is_named;
  };

  [[nodiscard]] const std::string& name_of_first() const {
    return header_.names[header_.columns.serials.front()];
  }

  /// Returns the number of serials in the cell.
  Outcome<std::size_t> take_cell(const ListLine& line, const SerialColumn& column) {
    const std::string& cell = line.cells[column.place];
    const std::string& name = header_.names[column.place];
    // Some lists repeat their header on each page, and end with totals.
    const bool is_header = column.is_named && !name.empty() && cell == name;
    const bool is_count = cell.size() < sure_serial_least && is_sum(line.cells);
    if (is_header || is_count) return std::size_t{0};
    const auto serials = internal::serials_in(cell);
    if (!column.is_named && (!serials || !are_sure(*serials))) return std::size_t{0};
    if (!serials) {
      const std::string where = name.empty() ? "" : fmt::format(", column {}", name);
      return refuse(serials.error().code, subject_,
                    fmt::format("line {}{}: \"{}\"", line.number, where,
                                internal::fit_text(cell, 2 * serial_size_max)));
    }
    const std::size_t before = out_.accelerators.size();
    for (const std::string& serial : *serials) {
      DAYMARK_CHECK(header_.columns.count ? add_server(serial, line, column)
                                          : add(serial, line, column));
    }
    return out_.accelerators.size() - before;
  }

  Outcome<void> add_server(const std::string& chassis, const ListLine& line,
                           const SerialColumn& column) {
    const std::size_t place = *header_.columns.count;
    const std::optional<CountCell> cell = read_count(line.cells[place]);
    const std::string row = server_row(chassis);
    if (!cell || row.size() > serial_size_max) {
      const std::size_t wrong = cell ? column.place : place;
      return refuse(cell ? errc::shipping_serial : errc::shipping_count, subject_,
                    fmt::format("line {}, column {}: \"{}\"", line.number, header_.names[wrong],
                                internal::fit_text(line.cells[wrong], 2 * serial_size_max)));
    }
    for (std::size_t i = 0; i < cell->count; ++i) {
      DAYMARK_CHECK(add(row, line, column));
      if (!cell->model.empty()) out_.accelerators.back().model = cell->model;
    }
    if (cell->count > 0) ++out_.servers;
    return {};
  }

  static bool are_sure(const std::vector<std::string>& serials) {
    return std::ranges::all_of(
        serials, [](const std::string& one) { return one.size() >= sure_serial_least; });
  }

  Outcome<void> add(const std::string& serial, const ListLine& line, const SerialColumn& column) {
    if (out_.accelerators.size() >= expected_max) return refuse(errc::shipping_size, subject_);
    const auto words = [&](const std::optional<std::size_t>& place, std::size_t most) {
      return place ? internal::fit_text(line.cells[*place], most) : std::string();
    };
    out_.accelerators.push_back({serial, words(header_.columns.model, model_size_max),
                                 words(header_.columns.hall, name_size_max),
                                 note_of(line, column)});
    lines_.push_back(line.number);
    return {};
  }

  /// Returns the remaining cells with their column names.
  [[nodiscard]] std::string note_of(const ListLine& line, const SerialColumn& column) const {
    Cells out;
    if (columns_.size() > 1 && column.is_named) out.push_back(header_.names[column.place]);
    for (std::size_t i = 0; i < line.cells.size(); ++i) {
      const bool is_serial = std::ranges::find(columns_, i, &SerialColumn::place) != columns_.end();
      const bool is_taken = is_serial || header_.columns.model == i || header_.columns.hall == i;
      if (is_taken || line.cells[i].empty()) continue;
      const std::string& name = header_.names[i];
      out.push_back(name.empty() ? line.cells[i] : fmt::format("{}: {}", name, line.cells[i]));
    }
    return internal::fit_text(fmt::format("{}", fmt::join(out, "; ")), note_size_max);
  }

  void find_doubled() {
    std::vector<std::size_t> order(out_.accelerators.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    const auto serial_of = [&](std::size_t i) -> const std::string& {
      return out_.accelerators[i].serial;
    };
    std::ranges::stable_sort(order, {}, serial_of);
    for (std::span<const std::size_t> rest(order); !rest.empty();) {
      const auto is_other = [&](std::size_t i) { return serial_of(i) != serial_of(rest[0]); };
      const auto end = std::ranges::find_if(rest, is_other);
      const auto same = rest.first(static_cast<std::size_t>(end - rest.begin()));
      if (same.size() > 1) note_doubled(same);
      rest = rest.subspan(same.size());
    }
    std::ranges::stable_sort(out_.doubled, {}, &DuplicateSerial::lines);
  }

  void note_doubled(std::span<const std::size_t> places) {
    DuplicateSerial& one = out_.doubled.emplace_back(out_.accelerators[places[0]].serial);
    for (const std::size_t i : places)
      one.lines.push_back(lines_[i]);
    if (!header_.columns.count) return;
    // A server has a row for each of its accelerators.
    one.serial = std::string(chassis_of(one.serial));
    one.lines.erase(std::ranges::unique(one.lines).begin(), one.lines.end());
    if (one.lines.size() == 1) out_.doubled.pop_back();
  }

  const ListHeader& header_;
  const std::string& subject_;
  std::vector<SerialColumn> columns_;
  InventoryList out_;
  std::vector<std::uint64_t> lines_;  ///< The line of each GPU.
};

Outcome<std::vector<ListLine>> first_lines(std::string_view text, const std::string& subject) {
  ListReader reader(text, subject);
  std::vector<ListLine> out;
  while (out.size() < title_lines_max) {
    DAYMARK_TRY(std::optional<ListLine> line, reader.next());
    if (!line) break;
    out.push_back(*std::move(line));
    reader.forget_separator();
  }
  return out;
}

}  // namespace

Outcome<InventoryList> parse_shipping_list(std::string_view text, const std::string& subject,
                                           const std::vector<std::string>& columns) {
  DAYMARK_TRY(const std::vector<ListLine> lines, first_lines(text, subject));
  if (lines.empty()) return refuse(errc::shipping_empty, subject);
  const std::optional<ListHeader> header = find_header(lines, columns);
  if (!header) {
    const std::string asked =
        columns.empty() ? "" : fmt::format("there is no column {}; ", fmt::join(columns, " and "));
    return refuse(errc::shipping_column, subject, asked + names_in(lines));
  }
  ListReader reader(text, subject);
  RowReader rows(*header, subject);
  std::uint64_t number = 0;
  while (true) {
    // The header determines the table's separator.
    if (number < header->line) reader.forget_separator();
    DAYMARK_TRY(std::optional<ListLine> line, reader.next());
    if (!line) return std::move(rows).finish();
    number = line->number;
    if (number > header->line) DAYMARK_CHECK(rows.take(*std::move(line)));
  }
}

}  // namespace daymark::stocktake
