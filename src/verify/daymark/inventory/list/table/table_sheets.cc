// Selects the tables of a text or workbook, and runs the steps of table_internal.h on them.
#include <deque>

#include <fmt/ranges.h>

#include "daymark/base/text.h"
#include "daymark/inventory/list/errors.h"
#include "daymark/inventory/list/phrases_internal.h"
#include "daymark/inventory/list/readers_internal.h"
#include "daymark/inventory/list/table/table_cell_internal.h"
#include "daymark/inventory/list/table/table_internal.h"
#include "daymark/inventory/list/vocabulary.h"
#include "daymark/workbook/errors.h"
#include "daymark/workbook/workbook.h"

namespace daymark::census::internal {

namespace {

/// Joins the older options with ReadOptions::mapping.
TableMapping mapping_in(const ReadOptions& options) {
  TableMapping out = options.mapping;
  for (const auto& [fact, name] : options.columns)
    out.columns.push_back({static_cast<Meaning>(fact), name});
  for (const std::string& name : options.serial_columns)
    out.columns.push_back({Meaning::serial, name});
  if (!options.count_column.empty()) out.columns.push_back({Meaning::count, options.count_column});
  if (!options.date_column.empty()) out.columns.push_back({Meaning::date, options.date_column});
  return out;
}

std::vector<std::string> missing_columns(const TableMapping& mapping,
                                         const std::vector<std::string>& names) {
  std::vector<std::string> out;
  for (const auto& [meaning, name] : mapping.columns) {
    if (name != "none" && find_named_column(names, name) == names.size() &&
        meaning != Meaning::ignore)
      out.push_back(name);
  }
  return out;
}

/// Returns the name of a column that may change the total, and that the mapping does not know.
std::string new_count_column(const TableMapping& saved, const std::vector<std::string>& names) {
  using enum ColumnRole;
  std::vector<std::size_t> known;
  for (const auto& [meaning, name] : saved.columns) {
    if (meaning == Meaning::serial || meaning == Meaning::uuid) return {};
    known.push_back(find_named_column(names, name));
  }
  for (std::size_t i = 0; i < names.size(); ++i) {
    const ColumnRole role = label_of(names[i]).role;
    const bool counts = role == per_node || role == gpu_total || role == gpu_count ||
                        role == servers || role == quantity;
    if (counts && std::ranges::count(known, i) == 0) return names[i];
  }
  return {};
}

template <class Fits>
std::size_t cells_that(const TableGrid& grid, std::size_t begin, std::size_t end,
                       const Fits& fits) {
  std::size_t out = 0;
  for (std::size_t row = begin; row < std::min(end, grid.size()); ++row)
    out += static_cast<std::size_t>(std::ranges::count_if(grid.cells(row), fits));
  return out;
}

bool is_serial_of_gpu(std::string_view cell) {
  return cell.size() == 13 && is_ascii_number(cell);
}

/// The row that is most likely the header, if none was recognised.
TableExtent widest_table(const TableGrid& grid) {
  std::size_t widest = 0;
  for (std::size_t row = 0; row < std::min(grid.size(), header_rows_max); ++row)
    if (grid.filled(row) > grid.filled(widest) && !is_rule_row(grid.characters(row))) widest = row;
  return table_below(grid, grid.line(widest));
}

/// Reads all tables of one file. Its failures have no subject.
class TableFileReader {
 public:
  TableFileReader(const ReadOptions& options, ParsedList& out)
      : options_(options),
        out_(out),
        asked_(mapping_in(options)),
        unseen_(missing_columns(asked_, {})) {}

  /// Returns false if the grid has no inventory table.
  Outcome<bool> add(TableGrid added) {
    const std::span<const TableMapping> mappings =
        options_.saved.empty() ? std::span<const TableMapping>(&asked_, 1) : options_.saved;
    const auto own = std::ranges::find(mappings, added.sheet(), &TableMapping::sheet);
    const TableMapping& first = own == mappings.end() ? mappings[0] : *own;
    const bool is_turned = first.is_transposed
                               ? *first.is_transposed && added.size() <= 10 * header_rows_max
                               : !first.header && seems_transposed(added);
    const TableGrid& grid = grids_.emplace_back(is_turned ? added.transposed() : std::move(added));
    const std::size_t before = tables_.size();
    // A saved mapping finds its header by the names, because next month's title may be longer.
    const bool is_fixed = first.header && (options_.saved.empty() || first.header == 0U);
    for (TableExtent& extent :
         is_fixed ? std::vector{table_below(grid, *first.header)} : find_tables(grid, mappings))
      DAYMARK_CHECK(add_table({&grid, std::move(extent)}));
    if (tables_.size() > before || is_fixed || grid.size() == 0) return tables_.size() > before;
    // The header may be in an unknown language, or missing.
    const TableExtent widest = widest_table(grid);
    const auto is_id = [](std::string_view cell) {
      return has_long_serials(cell) || starts_with_ignore_case(cell, "GPU-");
    };
    const std::size_t sample = std::min(grid.size(), header_rows_max);
    const bool has_header = cells_that(grid, widest.header, widest.begin, has_ascii_digit) == 0 &&
                            grid.filled(widest.header) > 1;
    if (first.header || (has_header && cells_that(grid, 0, sample, has_gpu_count) > 0)) {
      DAYMARK_CHECK(add_table({&grid, first.header ? table_below(grid, *first.header) : widest}));
    } else if (!has_header && 2 * cells_that(grid, 0, sample, is_id) > sample &&
               find_tables(grid, mappings).empty()) {
      DAYMARK_CHECK(add_table({&grid, table_below(grid, 0)}));
    }
    return tables_.size() > before;
  }

  [[nodiscard]] bool has_tables() const { return !tables_.empty(); }

  [[nodiscard]] const TableGrid& last_grid() const { return grids_.back(); }

  /// Explains why no grid has a table.
  [[nodiscard]] std::unexpected<Failure> refusal() const {
    if (grids_.empty() || grids_.front().size() == 0)
      return refuse(errc::census_list, "", "it is empty");
    const TableGrid& grid = *std::ranges::max_element(grids_, {}, &TableGrid::size);
    const InventoryTable table{&grid, widest_table(grid)};
    if (options_.review) (void)options_.review(view_of(table));
    const bool is_other = !options_.saved.empty() && !has_saved_table_;
    const auto missing = is_other ? missing_columns(options_.saved[0], table.extent.names)
                         : unseen_.size() < asked_.columns.size() || !tables_.empty()
                             ? unseen_
                             : missing_columns(asked_, table.extent.names);
    const auto has = [&](const auto& fits) {
      return cells_that(grid, 0, header_rows_max, fits) > 0;
    };
    const bool has_counts =
        has(has_gpu_count) ||
        (has(is_ascii_number) && has([](auto cell) { return !type_of(cell).empty(); }) &&
         !has(has_long_serials));
    const Errc code = is_other ? errc::census_other_mapping
                      : options_.columns.empty() && (has_counts || !missing.empty())
                          ? errc::census_count_column
                          : errc::census_columns;
    return in_sheet(
        grid,
        {code, "",
         (missing.empty() ? ""
                          : fmt::format("there is no column {}; ", fmt::join(missing, " and "))) +
             list_of_columns(table.extent.names)});
  }

  Outcome<void> finish() {
    InputSummary& summary = out_.summary;
    if (!unseen_.empty() || (!options_.saved.empty() && !has_saved_table_)) return refusal();
    for (std::size_t i = 0; i < tables_.size(); ++i)
      DAYMARK_CHECK(read_rows(i));
    for (const TableGrid& grid : grids_)
      DAYMARK_CHECK(write_grid(grid, true));
    std::uint64_t gpus = 0;
    for (const Entry& entry : out_.list.entries)
      gpus += entry.is_named() ? 1 : entry.count;
    settle_rows(tables_, summary);
    if (options_.sheets.empty()) DAYMARK_CHECK(settle_copied_sheets(tables_, options_, summary));
    settle_summaries(tables_, gpus, summary);
    for (const InventoryTable& table : tables_)
      gpus += table.gpus();
    for (const InventoryTable& table : tables_)
      if (!table.is_summary) check_stated_totals(table, gpus, summary);
    DAYMARK_CHECK(settle_duplicates(tables_, summary));
    if (!std::ranges::all_of(tables_, is_netbox)) {
      // The tables may list the GPUs of NetBox's devices, which must not be expected twice.
      for (EntryDetails& details : out_.details)
        details.chassis.clear();
      out_.list.kind = ListKind::sheet;
      summary.format = name_of(ListKind::sheet);
    }
    for (const TableGrid& grid : grids_)
      DAYMARK_CHECK(write_grid(grid, false));
    return {};
  }

 private:
  static bool is_netbox(const InventoryTable& table) {
    return table.layout.known_export == "NetBox";
  }

  static std::unexpected<Failure> in_sheet(const TableGrid& grid, Failure failure) {
    if (!grid.sheet().empty() && failure.detail.starts_with('\n')) {
      failure.detail = fmt::format("\n  {}:{}", grid.sheet(), failure.detail);
    } else if (!grid.sheet().empty() && !failure.detail.contains(grid.sheet())) {
      failure.detail = fmt::format("sheet {}, {}", grid.sheet(), failure.detail);
    }
    return std::unexpected(std::move(failure));
  }

  /// The options come first, and then the saved mappings. Each applies to the tables that have its
  /// columns. Only the name of a fact, count or date selects tables, so that others are not read.
  std::optional<TableMapping> mapping_for(const InventoryTable& table) {
    const std::vector<std::string>& names = table.extent.names;
    TableMapping own = asked_;
    std::erase_if(own.columns, [&](const MappedColumn& one) {
      const bool selects = one.meaning <= Meaning::successor || one.meaning == Meaning::count ||
                           one.meaning == Meaning::date;
      return !selects && one.name != "none" && find_named_column(names, one.name) == names.size();
    });
    if (!missing_columns(own, names).empty()) return std::nullopt;
    for (const MappedColumn& one : own.columns)
      std::erase(unseen_, one.name);
    const TableMapping* saved = nullptr;
    for (const TableMapping& one : options_.saved) {
      if ((saved == nullptr || (one.sheet == table.grid->sheet() && saved->sheet != one.sheet)) &&
          missing_columns(one, names).empty())
        saved = &one;
    }
    has_saved_table_ = has_saved_table_ || saved != nullptr;
    if (asked_.columns.empty() ? asked_.rows.has_value() : !own.columns.empty()) return own;
    own.rows.reset();
    const std::string added = saved == nullptr ? "" : new_count_column(*saved, names);
    if (!added.empty()) {
      out_.summary.add_note(
          {"mapping_outdated", list_phrase::table_new_column.format_all(shortened(added, 80))});
    }
    return saved != nullptr && added.empty() ? *saved : known_export_of(names).value_or(own);
  }

  Outcome<void> add_table(InventoryTable table) {
    std::optional<TableMapping> given = mapping_for(table);
    if (!given) return {};
    Outcome<std::vector<TableLayout>> layouts = propose_layouts(table, *given, options_);
    if (!layouts && !label_of(table.grid->sheet()).has(term::summary | term::total)) {
      if (options_.review) (void)options_.review(view_of(table));
      return in_sheet(*table.grid, layouts.error());
    }
    if (!layouts || layouts->empty()) return {};
    // Without a header, columns are used without asking the user only if their cells are
    // unambiguous.
    const TableLayout& first = layouts->front();
    const std::size_t serials = first.all(Meaning::serial).size();
    const bool is_clear =
        serials == table.extent.names.size() ||
        (serials <= 1 && (first.has(Meaning::uuid) || (serials == 1 && first.has(Meaning::model))));
    if (table.extent.header == table.extent.begin && !given->header && !is_clear) return {};
    table.layout = first;
    tables_.push_back(std::move(table));
    proposals_.emplace_back(*std::move(given), *std::move(layouts));
    return {};
  }

  void set_context(InventoryTable& table) const {
    const TableGrid& grid = *table.grid;
    // A title such as "Switches" says what the rows are. "GPUs" adds nothing to the default.
    const std::size_t above = table.extent.header - 1;
    const ItemKind title = above < grid.size() && grid.filled(above) == 1
                               ? classify_item(grid.characters(above)).kind
                               : ItemKind::unknown;
    const ItemKind context = title == ItemKind::unknown ? classify_item(grid.sheet()).kind : title;
    if (tables_.size() > 1 && context > ItemKind::accelerator) table.context = context;
    if (table.context == ItemKind::other_part &&
        cells_that(grid, table.extent.begin, table.extent.end, is_serial_of_gpu) == 0)
      table.hosts_repeat = false;
  }

  Outcome<void> apply_layout(InventoryTable& table) {
    if (!is_netbox(table)) DAYMARK_CHECK(read_table_rows(table, options_));
    DAYMARK_CHECK(keep_latest_date(table, options_.time_zone, out_.summary));
    if (settle_repeated_nodes(table, out_.summary) && !table.layout.adds_repeats)
      out_.summary.add_note({"nodes_repeated", list_phrase::table_nodes_repeated});
    return {};
  }

  Outcome<void> read_rows(std::size_t index) {
    InventoryTable& table = tables_[index];
    const TableGrid& grid = *table.grid;
    set_context(table);
    // Beside a list of serials, a table of counts rarely adds GPUs, so a warning is enough.
    const bool is_summary = label_of(grid.sheet()).has(term::summary | term::total) &&
                            grids_.size() > 1 && tables_.size() > 1;
    const bool is_minor = !table.layout.names_gpus() &&
                          (is_summary || std::ranges::any_of(tables_, [](const auto& one) {
                             return one.layout.names_gpus();
                           }));
    auto& [given, layouts] = proposals_[index];
    if (is_minor) given.rows = given.rows.value_or(layouts[0].rows);
    const ReadOptions quiet{.every_line = options_.every_line};
    Outcome<void> read = choose_reading(table, layouts, given, is_minor ? quiet : options_);
    const bool has_readings = !read && read.error().error.code == errc::census_readings;
    if (!is_minor && options_.review && !has_readings) (void)options_.review(view_of(table));
    if (read) read = apply_layout(table);
    if (read) return read;
    if (!is_minor || (!is_summary && !has_readings)) return in_sheet(grid, read.error());
    if (!is_summary) {
      out_.summary.add_note(
          {"count_unclear",
           list_phrase::table_count_unclear.format_all(grid.place(table.extent.header)), true});
    }
    table.is_summary = true;
    table.rows.clear();
    for (auto row = static_cast<std::uint32_t>(table.extent.begin); row < table.extent.end; ++row)
      table.rows.push_back({row, row, SkipReason::total});
    return {};
  }

  /// A row outside the tables is reported if it has a number as long as the serial of a GPU.
  void skip_rows(const TableGrid& grid, std::size_t begin, std::size_t end, SkipReason reason) {
    for (std::size_t row = begin; row < end; ++row) {
      const bool is_header = reason == SkipReason::header;
      const SkipReason own =
          is_header                   ? reason
          : is_message_row(grid, row) ? SkipReason::damaged
          : grid.is_damaged(row) || cells_that(grid, row, row + 1, is_serial_of_gpu) > 0
              ? SkipReason::unclear_serial
              : reason;
      out_.summary.skip(own, {grid.line(row), grid.sheet()}, grid.text(row));
    }
  }

  Outcome<void> write_table(const InventoryTable& table, bool has_other_sheets) {
    const std::string& name = table.grid->sheet();
    const Label sheet = label_of(name);
    if (!table.is_copy) out_.mappings.push_back(mapping_of(table));
    const bool is_site = !table.layout.has(Meaning::site) && has_other_sheets &&
                         sheet.has(term::hall) &&
                         !sheet.has(term::any_gpu | term::serial | term::summary | term::total |
                                    term::server | term::servers);
    if (is_site) out_.summary.add_note({"site_from_sheet", list_phrase::table_site_from_sheet});
    if (is_netbox(table)) return add_netbox_rows(table, options_, out_);
    add_table_entries(table, options_, is_site ? std::string_view(name) : "", out_);
    return {};
  }

  /// NetBox's exports come first, because the other tables are compared with their GPUs.
  Outcome<void> write_grid(const TableGrid& grid, bool takes_netbox) {
    const auto begin = std::ranges::find(tables_, &grid, &InventoryTable::grid);
    const std::span tables(begin, std::find_if(begin, tables_.end(),
                                               [&](const auto& one) { return one.grid != &grid; }));
    if (tables.empty() || is_netbox(tables[0]) != takes_netbox) return {};
    InputSummary& summary = out_.summary;
    summary.rows_read += grid.size();
    const std::uint64_t used_before = summary.rows_used;
    std::size_t row = 0;
    for (const InventoryTable& table : tables) {
      skip_rows(grid, std::exchange(row, table.extent.end), table.extent.header, SkipReason::title);
      skip_rows(grid, table.extent.header, table.extent.begin, SkipReason::header);
      DAYMARK_CHECK(write_table(table, tables.size() < tables_.size()));
    }
    skip_rows(grid, row, grid.size(), SkipReason::remark);
    const bool is_summary = summary.rows_used == used_before &&
                            std::ranges::any_of(tables, &InventoryTable::is_summary);
    if (grid.sheet().empty()) return {};
    if (is_summary || tables[0].is_copy) {
      summary.skipped_sheets.push_back({grid.sheet(), is_summary ? list_phrase::table_sheet_summary
                                                                 : list_phrase::table_sheet_copy});
    } else {
      summary.sheets.push_back(grid.sheet());
    }
    return {};
  }

  const ReadOptions& options_;
  ParsedList& out_;
  TableMapping asked_;
  std::vector<std::string> unseen_;  ///< The columns in the options that no table has so far.
  bool has_saved_table_ = false;
  std::deque<TableGrid> grids_;
  std::vector<InventoryTable> tables_;
  std::vector<std::pair<TableMapping, std::vector<TableLayout>>> proposals_;  ///< For each table.
};

/// Returns false if the sheet has nothing like an inventory.
Outcome<bool> add_sheet(workbook::Sheet sheet, TableFileReader& reader, InputSummary& summary) {
  const std::string name = sanitise(sheet.name);
  const bool is_empty = sheet.text.empty();
  DAYMARK_TRY(TableGrid grid, TableGrid::of_sheet(std::move(sheet)));
  DAYMARK_TRY(const bool has_table, is_empty ? false : reader.add(std::move(grid)));
  if (has_table) return true;
  summary.skipped_sheets.push_back(
      {name, is_empty ? list_phrase::table_sheet_empty : list_phrase::table_sheet_no_table});
  if (is_empty) return false;
  if (cells_that(reader.last_grid(), 0, no_column, has_long_serials) >= 3) {
    summary.add_note(
        {"sheet_not_read", list_phrase::table_sheet_has_serials.format_all(name), true});
  }
  return cells_that(reader.last_grid(), 0, header_rows_max, has_ascii_digit) > 1;
}

/// Examples, disposed stock and hidden sheets are read only if no other sheet has a table.
int rank_of_sheet(const workbook::Sheet& sheet, const ReadOptions& options) {
  if (!options.sheet.empty() || !options.sheets.empty() ||
      std::ranges::count(options.saved, sheet.name, &TableMapping::sheet) > 0)
    return 0;
  if (sheet.is_hidden) return 2;
  return whereabouts_of(sheet.name) == Whereabouts::gone || label_of(sheet.name).has(term::example)
             ? 1
             : 0;
}

void leave_out_sheet(const workbook::Sheet& sheet, InputSummary& summary) {
  const std::string name = sanitise(sheet.name);
  summary.skipped_sheets.push_back({name, sheet.is_hidden ? list_phrase::table_sheet_hidden
                                                          : list_phrase::table_sheet_no_stock});
  if (sheet.is_hidden || !has_ascii_digit(sheet.text)) return;
  summary.add_note({"sheet_not_stock", list_phrase::table_sheet_left_out.format_all(name), true});
}

}  // namespace

Outcome<void> read_table_text(std::string text, const ReadOptions& options, ParsedList& out) {
  TableFileReader reader(options, out);
  DAYMARK_TRY(TableGrid grid, TableGrid::of_text(std::exchange(text, {})));
  DAYMARK_TRY(const bool has_table, reader.add(std::move(grid)));
  return has_table ? reader.finish() : reader.refusal();
}

Outcome<void> read_table_workbook(ByteView file, const ReadOptions& options, ParsedList& out) {
  DAYMARK_TRY(auto sheets, about(workbook::read_sheets(file), ""));
  std::vector<std::string> names;
  std::ranges::transform(sheets, std::back_inserter(names), &workbook::Sheet::name);
  const std::string all =
      "the sheets are: " + shortened(fmt::format("{}", fmt::join(names, ", ")), 300);
  std::set<std::string> wanted(options.sheets.begin(), options.sheets.end());
  if (!options.sheet.empty()) wanted.insert(options.sheet);
  for (const std::string& name : wanted)
    if (std::ranges::count(names, name) == 0) return refuse(errc::workbook_sheet, "", all);
  if (!wanted.empty())
    std::erase_if(sheets, [&](const workbook::Sheet& one) { return !wanted.contains(one.name); });
  const auto rank = [&](const workbook::Sheet& one) { return rank_of_sheet(one, options); };
  std::ranges::stable_sort(sheets, {}, rank);
  TableFileReader reader(options, out);
  bool may_have_gpus = sheets.size() == names.size();
  for (int read_rank = 0; workbook::Sheet & sheet : sheets) {
    if (!reader.has_tables()) read_rank = rank(sheet);
    if (rank(sheet) == read_rank) {
      DAYMARK_TRY(const bool has_data, add_sheet(std::move(sheet), reader, out.summary));
      may_have_gpus = may_have_gpus || has_data;
    } else {
      leave_out_sheet(sheet, out.summary);
    }
  }
  if (reader.has_tables()) return reader.finish();
  return may_have_gpus ? reader.refusal() : refuse(errc::census_sheet, "", all);
}

}  // namespace daymark::census::internal
