// Selects the tables of a text or workbook, and runs the steps of table_rows_internal.h on them.
#include <algorithm>
#include <deque>
#include <functional>

#include <fmt/format.h>

#include "daymark/base/text.h"
#include "daymark/inventory/list/errors.h"
#include "daymark/inventory/list/phrases_internal.h"
#include "daymark/inventory/list/readers_internal.h"
#include "daymark/inventory/list/table_cell_internal.h"
#include "daymark/inventory/list/table_internal.h"
#include "daymark/inventory/list/table_names_internal.h"
#include "daymark/inventory/list/table_rows_internal.h"
#include "daymark/inventory/list/vocabulary.h"
#include "daymark/workbook/errors.h"
#include "daymark/workbook/workbook.h"

namespace daymark::census::internal {

namespace {

std::uint64_t gpus_in_entries(const std::vector<Entry>& entries) {
  std::uint64_t out = 0;
  for (const Entry& entry : entries)
    out += entry.is_named() ? 1 : entry.count;
  return out;
}

/// Returns the row's text if it has one cell, as a title does.
std::string_view title_above(const TableGrid& grid, std::size_t row) {
  return row > 0 && grid.filled(row - 1) == 1 ? grid.characters(row - 1) : std::string_view();
}

bool has_several_serials(const TableGrid& grid) {
  constexpr std::size_t several = 3;
  std::size_t found = 0;
  for (std::size_t row = 0; row < grid.size() && found < several; ++row)
    found += static_cast<std::size_t>(std::ranges::count_if(grid.cells(row), has_long_serials));
  return found >= several;
}

/// True if the first rows have a GPU model and numbers, but nothing like a serial.
bool has_only_counts(const TableGrid& grid) {
  bool has_model = false;
  bool has_number = false;
  for (std::size_t row = 0; row < std::min(grid.size(), header_rows_max); ++row) {
    for (const std::string_view cell : grid.cells(row)) {
      if (has_long_serials(cell)) return false;
      has_number = has_number || is_ascii_number(cell);
      has_model = has_model || !classify_item(cell).type.empty();
    }
  }
  return has_model && has_number;
}

/// Names the columns of the row that is most likely the header.
std::string why_no_table(const TableGrid& grid, const ReadOptions& options) {
  std::size_t widest = 0;
  for (std::size_t row = 0; row < std::min(grid.size(), header_rows_max); ++row)
    if (grid.filled(row) > grid.filled(widest)) widest = row;
  const RowCells cells = grid.cells(widest);
  const std::vector<std::string> names(cells.begin(), cells.end());
  std::vector<std::string> missing = requested_columns(options);
  std::erase_if(missing, [&](const std::string& name) {
    return find_named_column(names, name) < names.size();
  });
  if (missing.empty()) return list_of_columns(names);
  return fmt::format("there is no column {}; {}", fmt::join(missing, " and "),
                     list_of_columns(names));
}

/// Reads all tables of one file. Its failures have no subject.
class TableFileReader {
 public:
  TableFileReader(const ReadOptions& options, ParsedList& out) : options_(options), out_(out) {}

  /// Returns false if the grid has no inventory table.
  Outcome<bool> add(TableGrid added) {
    const TableGrid& grid = grids_.emplace_back(std::move(added));
    const std::size_t before = tables_.size();
    std::vector<TableExtent> extents = find_tables(grid, options_);
    if (extents.empty() && requested_columns(options_).empty()) {
      if (auto plain = find_table_without_header(grid)) extents.push_back(*std::move(plain));
    }
    for (TableExtent& extent : extents) {
      Outcome<std::optional<TableLayout>> layout = find_layout(grid, extent, options_);
      if (!layout && is_summary_name(grid.sheet())) continue;
      if (!layout && layout.error().error.code == errc::census_count_column &&
          (extents.size() > 1 || !grid.sheet().empty())) {
        const Translated place = place_of_row(grid, extent.header);
        out_.summary.add_note(
            {"count_unclear", list_phrase::table_count_unclear.format_all(place), true});
        if (!unclear_count_) unclear_count_ = in_sheet(grid, std::move(layout.error())).error();
        continue;
      }
      if (!layout) return in_sheet(grid, std::move(layout.error()));
      if (*layout) tables_.push_back({&grid, std::move(extent), **std::move(layout)});
    }
    return tables_.size() > before;
  }

  [[nodiscard]] const TableGrid& last_grid() const { return grids_.back(); }

  /// Explains why the first grid has no table.
  [[nodiscard]] std::unexpected<Failure> refusal() const {
    if (unclear_count_) return std::unexpected(*unclear_count_);
    if (grids_.empty() || grids_.front().size() == 0)
      return refuse(errc::census_list, "", "it is empty");
    const TableGrid& grid = *std::ranges::max_element(grids_, {}, &TableGrid::size);
    const bool lacks_count =
        options_.columns.empty() && (!options_.count_column.empty() || has_only_counts(grid));
    const Errc code = lacks_count ? errc::census_count_column : errc::census_columns;
    return in_sheet(grid, refuse(code, "", why_no_table(grid, options_)).error());
  }

  Outcome<void> finish() {
    InputSummary& summary = out_.summary;
    // Beside a list of serials, a table of counts rarely adds GPUs, so a warning is enough.
    const auto has_serials = [](const InventoryTable& one) { return !one.layout.serials.empty(); };
    if (unclear_count_ && std::ranges::none_of(tables_, has_serials)) return refusal();
    for (InventoryTable& table : tables_) {
      if (tables_.size() > 1) set_context(table);
      DAYMARK_CHECK(read_rows(table));
      match_quantities(table, summary);
      DAYMARK_CHECK(keep_latest_date(table, options_, summary));
    }
    settle_unknown_rows(tables_, summary);
    if (options_.sheets.empty()) settle_copied_sheets(tables_, summary);
    settle_summaries(tables_, gpus_in_entries(out_.list.entries), summary);
    for (const InventoryTable& table : tables_) {
      Outcome<void> checked = options_.adds_all_dates() ? Outcome<void>() : refuse_snapshots(table);
      if (!checked) return in_sheet(*table.grid, std::move(checked.error()));
    }
    check_stated_totals(tables_, summary);
    DAYMARK_CHECK(settle_duplicates(tables_, summary));
    for (const InventoryTable& table : tables_)
      if (!options_.adds_all_dates()) warn_about_snapshots(table, summary);
    note_doubtful_counts(tables_, summary);
    write_entries();
    return {};
  }

 private:
  static std::unexpected<Failure> in_sheet(const TableGrid& grid, Failure failure) {
    if (!grid.sheet().empty())
      failure.detail = fmt::format("sheet {}, {}", grid.sheet(), failure.detail);
    return std::unexpected(std::move(failure));
  }

  /// A summary sheet often has formulas without results, which must not reject the details.
  Outcome<void> read_rows(InventoryTable& table) const {
    const Outcome<void> read = read_table_rows(table, options_);
    const auto is_detail = [](const InventoryTable& one) {
      return !is_summary_name(one.grid->sheet());
    };
    if (read || is_detail(table) || !table.layout.serials.empty() ||
        std::ranges::none_of(tables_, is_detail))
      return read;
    table.is_summary = true;
    table.rows.assign(table.extent.end - table.extent.begin, {.skipped = SkipReason::total});
    for (std::size_t i = 0; i < table.rows.size(); ++i) {
      table.rows[i].row = table.rows[i].heading =
          static_cast<std::uint32_t>(table.extent.begin + i);
    }
    return {};
  }

  /// A title such as "Switches" says what the rows are. "GPUs" adds nothing to the default.
  static ItemKind context_of(const InventoryTable& table) {
    for (const std::string_view name :
         {title_above(*table.grid, table.extent.header), std::string_view(table.grid->sheet())}) {
      const ItemKind kind = classify_item(name).kind;
      if (kind != ItemKind::unknown)
        return kind == ItemKind::accelerator ? ItemKind::unknown : kind;
    }
    return ItemKind::unknown;
  }

  /// Several serials for each host usually belong to GPUs, but not on a sheet such as "NICs".
  static void set_context(InventoryTable& table) {
    table.context = context_of(table);
    if (table.context != ItemKind::other_part) return;
    for (std::size_t row = table.extent.begin; row < table.extent.end; ++row)
      if (has_serial_of_gpu(*table.grid, row)) return;
    table.layout.hosts_repeat = false;
  }

  void skip_rows(const TableGrid& grid, std::size_t begin, std::size_t end, SkipReason reason) {
    for (std::size_t row = begin; row < end; ++row) {
      const bool may_be_gpu =
          reason != SkipReason::header && (grid.is_damaged(row) || has_serial_of_gpu(grid, row));
      SkipReason own = may_be_gpu ? SkipReason::unclear_serial : reason;
      if (reason != SkipReason::header && is_message_row(grid, row)) own = SkipReason::damaged;
      out_.summary.skip(own, {grid.line(row), grid.sheet()}, grid.text(row));
    }
  }

  /// A row outside the tables is reported if it has a number as long as the serial of a GPU.
  static bool has_serial_of_gpu(const TableGrid& grid, std::size_t row) {
    constexpr std::size_t digits = 13;
    return std::ranges::any_of(grid.cells(row), [](std::string_view cell) {
      return cell.size() == digits && is_ascii_number(cell);
    });
  }

  void write_entries() {
    std::size_t entries = out_.list.entries.size();
    for (const InventoryTable& table : tables_) {
      for (const TableRow& row : table.rows)
        entries += row.skipped ? 0 : std::max(row.serials.size(), 1UZ);
    }
    out_.list.entries.reserve(entries);
    if (options_.with_details) out_.details.reserve(entries);
    for (auto table = tables_.begin(); table != tables_.end();) {
      const auto end = std::find_if(table, tables_.end(), [&](const InventoryTable& next) {
        return next.grid != table->grid;
      });
      write_grid({table, end});
      table = end;
    }
  }

  void write_grid(std::span<const InventoryTable> tables) {
    const TableGrid& grid = *tables.front().grid;
    InputSummary& summary = out_.summary;
    summary.rows_read += grid.size();
    const std::uint64_t used_before = summary.rows_used;
    std::size_t row = 0;
    for (const InventoryTable& table : tables) {
      skip_rows(grid, row, table.extent.header, SkipReason::title);
      skip_rows(grid, table.extent.header, table.extent.begin, SkipReason::header);
      const bool is_site = table.layout[Fact::site] == no_column &&
                           tables.size() < tables_.size() && is_hall_name(grid.sheet());
      if (is_site) summary.add_note({"site_from_sheet", list_phrase::table_site_from_sheet});
      add_table_entries(table, options_, is_site ? std::string_view(grid.sheet()) : "", out_);
      row = table.extent.end;
    }
    skip_rows(grid, row, grid.size(), SkipReason::remark);
    if (grid.sheet().empty()) return;
    if (summary.rows_used == used_before &&
        std::ranges::any_of(tables, &InventoryTable::is_summary)) {
      summary.skipped_sheets.push_back({grid.sheet(), list_phrase::table_sheet_summary});
    } else if (tables.front().is_copy) {
      summary.skipped_sheets.push_back({grid.sheet(), list_phrase::table_sheet_copy});
    } else {
      summary.sheets.push_back(grid.sheet());
    }
  }

  const ReadOptions& options_;
  ParsedList& out_;
  std::deque<TableGrid> grids_;
  std::vector<InventoryTable> tables_;
  std::optional<Failure> unclear_count_;  ///< It is about the first table with an unclear count.
};

class WorkbookTableReader {
 public:
  WorkbookTableReader(const ReadOptions& options, ParsedList& out)
      : options_(options), out_(out), reader_(options, out) {}

  Outcome<void> read(ByteView file) {
    std::vector<std::string> wanted = options_.sheets;
    if (!options_.sheet.empty()) wanted.push_back(options_.sheet);
    DAYMARK_CHECK(wanted.empty() ? add_all(file) : add_named(file, wanted));
    if (!has_table_ && !has_netbox_) return wanted.empty() ? reader_.refusal() : refusal(file);
    if (has_table_) {
      // The tables may list the GPUs of NetBox's devices, which must not be expected twice.
      for (EntryDetails& details : out_.details)
        details.chassis.clear();
      out_.list.kind = ListKind::sheet;
      out_.summary.format = name_of(ListKind::sheet);
    }
    return reader_.finish();
  }

 private:
  static std::string list_of_sheets(const std::vector<std::string>& names) {
    constexpr std::size_t shown = 300;
    return "the sheets are: " + shortened(fmt::format("{}", fmt::join(names, ", ")), shown);
  }

  /// Blames the choice of sheets if they have nothing like an inventory, and there are others.
  [[nodiscard]] std::unexpected<Failure> refusal(ByteView file) const {
    const auto names = workbook::sheet_names(file).value_or(std::vector<std::string>());
    if (may_have_gpus_ || names.size() <= out_.summary.skipped_sheets.size())
      return reader_.refusal();
    return refuse(errc::census_sheet, "", list_of_sheets(names));
  }

  Outcome<void> add_named(ByteView file, const std::vector<std::string>& wanted) {
    std::vector<std::string> done;
    DAYMARK_TRY(const auto names, about(workbook::sheet_names(file), ""));
    for (const std::string& name : wanted) {
      if (std::ranges::count(names, name) == 0)
        return refuse(errc::workbook_sheet, "", list_of_sheets(names));
      DAYMARK_TRY(auto sheets, about(workbook::read_sheets(file, name), ""));
      for (workbook::Sheet& sheet : sheets) {
        if (std::ranges::count(done, sheet.name) > 0) continue;
        done.push_back(sheet.name);
        DAYMARK_CHECK(add_sheet(std::move(sheet)));
      }
    }
    return {};
  }

  /// Hidden sheets, examples and disposed stock are read only if no other sheet has a table.
  Outcome<void> add_all(ByteView file) {
    DAYMARK_TRY(auto sheets, about(workbook::read_sheets(file), ""));
    const auto hidden =
        std::ranges::stable_partition(sheets, std::logical_not(), &workbook::Sheet::is_hidden);
    const auto aside = std::ranges::stable_partition(
        sheets.begin(), hidden.begin(), std::not_fn(is_name_of_no_stock), &workbook::Sheet::name);
    for (workbook::Sheet& sheet : std::ranges::subrange(sheets.begin(), aside.begin()))
      DAYMARK_CHECK(add_sheet(std::move(sheet)));
    const bool has_stock = has_table_ || has_netbox_;
    for (workbook::Sheet& sheet : aside) {
      if (has_stock) set_aside(sheet);
      if (!has_stock) DAYMARK_CHECK(add_sheet(std::move(sheet)));
    }
    const bool has_visible = has_table_ || has_netbox_;
    for (workbook::Sheet& sheet : hidden) {
      if (has_visible) skip_sheet(sanitise(sheet.name), list_phrase::table_sheet_hidden);
      if (!has_visible) DAYMARK_CHECK(add_sheet(std::move(sheet)));
    }
    return {};
  }

  void set_aside(const workbook::Sheet& sheet) {
    const std::string name = sanitise(sheet.name);
    skip_sheet(name, list_phrase::table_sheet_no_stock);
    if (!has_ascii_digit(sheet.text)) return;
    out_.summary.add_note(
        {"sheet_not_stock", list_phrase::table_sheet_left_out.format_all(name), true});
  }

  void skip_sheet(const std::string& name, const Phrase& reason) {
    out_.summary.skipped_sheets.push_back({name, reason});
  }

  Outcome<void> add_sheet(workbook::Sheet sheet) {
    const std::string name = sanitise(sheet.name);
    if (sheet.text.empty()) {
      skip_sheet(name, list_phrase::table_sheet_empty);
      return {};
    }
    if (requested_columns(options_).empty()) {
      DAYMARK_TRY(const bool is_netbox, read_netbox_table(sheet.text, options_, out_));
      if (is_netbox) return add_netbox_sheet(name);
    }
    DAYMARK_TRY(TableGrid grid, TableGrid::of_sheet(std::move(sheet)));
    DAYMARK_TRY(const bool has_table, reader_.add(std::move(grid)));
    has_table_ = has_table_ || has_table;
    if (has_table) return {};
    skip_sheet(name, list_phrase::table_sheet_no_table);
    may_have_gpus_ = may_have_gpus_ || !requested_columns(options_).empty() ||
                     has_several_serials(reader_.last_grid()) ||
                     has_only_counts(reader_.last_grid());
    if (has_several_serials(reader_.last_grid())) {
      out_.summary.add_note(
          {"sheet_not_read", list_phrase::table_sheet_has_serials.format_all(name), true});
    }
    return {};
  }

  Outcome<void> add_netbox_sheet(const std::string& name) {
    has_netbox_ = true;
    out_.list.kind = ListKind::netbox;
    out_.summary.sheets.push_back(name);
    for (EntryDetails& details : out_.details)
      if (details.sheet.empty()) details.sheet = name;
    return {};
  }

  const ReadOptions& options_;
  ParsedList& out_;
  TableFileReader reader_;
  bool has_table_ = false;
  bool has_netbox_ = false;
  bool may_have_gpus_ = false;  ///< A sheet without a table might be read with --column.
};

Outcome<void> read_text_tables(std::string_view text, const ReadOptions& options, ParsedList& out) {
  out.list.kind = ListKind::sheet;
  out.summary.format = name_of(ListKind::sheet);
  TableFileReader reader(options, out);
  DAYMARK_TRY(TableGrid grid, TableGrid::of_text(text));
  DAYMARK_TRY(const bool has_table, reader.add(std::move(grid)));
  if (!has_table) return reader.refusal();
  return reader.finish();
}

Outcome<void> with_file_name(Outcome<void> outcome, const ParsedList& list) {
  if (!outcome) outcome.error().subject = list.list.file;
  return outcome;
}

}  // namespace

Outcome<void> read_table_text(std::string_view text, const ReadOptions& options, ParsedList& out) {
  return with_file_name(read_text_tables(text, options, out), out);
}

Outcome<void> read_table_workbook(ByteView file, const ReadOptions& options, ParsedList& out) {
  return with_file_name(WorkbookTableReader(options, out).read(file), out);
}

}  // namespace daymark::census::internal
