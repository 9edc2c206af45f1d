// Decides what each row of an inventory table is. The steps are declared in the order in which
// they run.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/inventory/list/model_kind.h"
#include "daymark/inventory/list/table_layout_internal.h"

namespace daymark::census::internal {

struct TableRow {
  std::uint32_t row = 0;
  /// The row that supplies the cells which this one leaves empty. Usually it is `row` itself.
  std::uint32_t heading = 0;
  std::optional<SkipReason> skipped = {};
  ItemKind kind = ItemKind::unknown;
  bool has_uuid = false;
  bool has_other_text = false;  ///< A serial cell has text that is not a serial.
  /// The number in the count column, or the number that a row of totals states.
  std::optional<std::uint32_t> stated = {};
  std::uint32_t unnamed = 0;  ///< The number of GPUs without a serial or UUID.
  /// The number of GPUs that the description of a server implies. Other rows may list them.
  std::uint32_t implied = 0;
  std::string type = {};  ///< As in ItemClass.
  std::vector<std::string> serials = {};
  /// The row describes a server, so `serials` are not those of GPUs.
  bool has_server_serials = false;
  /// The row describes a baseboard. It is skipped unless no other row accounts for its GPUs.
  bool is_board = false;
  bool is_platform = false;  ///< As in ItemClass.

  [[nodiscard]] bool is_named() const { return named() > 0; }

  [[nodiscard]] std::uint64_t named() const {
    if (has_server_serials) return 0;
    return serials.empty() ? (has_uuid ? 1U : 0U) : serials.size();
  }

  [[nodiscard]] std::uint64_t gpus() const { return skipped ? 0 : named() + unnamed; }
};

struct InventoryTable {
  const TableGrid* grid = nullptr;
  TableExtent extent;
  TableLayout layout;
  /// What the table's title or sheet name says about rows that have no known description.
  ItemKind context = ItemKind::unknown;
  std::vector<TableRow> rows = {};
  bool is_summary = false;  ///< Its GPUs are counted from other tables.
  bool is_copy = false;     ///< Another sheet has the same counts.

  /// Returns the row's cell, or that of its heading if it is empty.
  [[nodiscard]] std::string_view cell(const TableRow& row, std::size_t column) const {
    const std::string_view own = grid->cell(row.row, column);
    return own.empty() && row.heading != row.row ? grid->cell(row.heading, column) : own;
  }

  [[nodiscard]] std::uint64_t gpus() const;
  /// Returns the serial of the row's server, or nothing.
  [[nodiscard]] std::string chassis(const TableRow& row) const;
  /// Returns an error about a cell, with its line, column and text.
  [[nodiscard]] std::unexpected<Failure> wrong(Errc code, std::size_t row,
                                               std::size_t column) const;
};

/// Counts rows for a note, which names the first one.
struct NotedRows {
  std::uint64_t count = 0;
  const InventoryTable* table = nullptr;
  const TableRow* row = nullptr;

  void add(const InventoryTable& in, const TableRow& one, std::uint64_t number = 1);
  /// Does nothing if no row was added. The phrase gets the count, the place and the row's text.
  void report(std::string name, const Phrase& phrase, InputSummary& summary,
              bool is_warning = true) const;
};

/// Fills in `table.rows` from each row by itself. The failures have no subject. Errors: those of
/// read_serial_cell(), errc::census_count and errc::csv_malformed.
[[nodiscard]] Outcome<void> read_table_rows(InventoryTable& table, const ReadOptions& options);

/// True if the row has an error message of a shell, ssh or nvidia-smi. The columns `ignored` may
/// quote such a message.
[[nodiscard]] bool is_message_row(const TableGrid& grid, std::size_t row,
                                  std::span<const std::size_t> ignored = {});

/// True if the row or its sheet is labelled as spares, which are not inside any server.
[[nodiscard]] bool is_spare_row(const InventoryTable& table, const TableRow& row);

/// Relates each quantity to the serials beside and below it, and warns if they differ.
void match_quantities(InventoryTable& table, InputSummary& summary);

/// Keeps only the rows of the latest date, if the layout has a date. Errors: errc::census_dates,
/// and errc::census_snapshots if no option named the column and the rows might instead add up.
[[nodiscard]] Outcome<void> keep_latest_date(InventoryTable& table, const ReadOptions& options,
                                             InputSummary& summary);

/// Decides about rows with unknown descriptions, and about servers, by the other rows of the file.
void settle_unknown_rows(std::span<InventoryTable> tables, InputSummary& summary);

/// Counts sheets with equal counts and no serials once if their names or hosts suggest that they
/// describe the same GPUs. It warns where that is uncertain.
void settle_copied_sheets(std::span<InventoryTable> tables, InputSummary& summary);

/// Keeps the counts of one table from being added to the details in another. `listed_elsewhere` is
/// the number of GPUs in sheets of other formats.
void settle_summaries(std::span<InventoryTable> tables, std::uint64_t listed_elsewhere,
                      InputSummary& summary);

/// Fails with errc::census_snapshots if most rows without a host or serial recur for several dates.
[[nodiscard]] Outcome<void> refuse_snapshots(const InventoryTable& table);

/// Skips GPUs that another sheet or an earlier time already has, and warns about other repetitions.
/// Errors: errc::census_rounded.
[[nodiscard]] Outcome<void> settle_duplicates(std::span<InventoryTable> tables,
                                              InputSummary& summary);

/// Warns if any row that still counts recurs for another date. It catches the less certain cases
/// that refuse_snapshots() lets pass.
void warn_about_snapshots(const InventoryTable& table, InputSummary& summary);

/// Warns about quantities that may not be numbers of GPUs, and notes GPUs that were disposed of.
void note_doubtful_counts(std::span<const InventoryTable> tables, InputSummary& summary);

/// Warns if no total in a table agrees with its rows.
void check_stated_totals(std::span<const InventoryTable> tables, InputSummary& summary);

/// Appends the table's entries, and uses or skips each row below its header. `site` applies to rows
/// that name none.
void add_table_entries(const InventoryTable& table, const ReadOptions& options,
                       std::string_view site, ParsedList& out);

}  // namespace daymark::census::internal
