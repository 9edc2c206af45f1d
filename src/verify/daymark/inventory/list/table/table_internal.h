// The steps by which an inventory table is read, in the order in which they run.
#pragma once

#include <algorithm>
#include <limits>
#include <map>
#include <memory>
#include <set>

#include "daymark/inventory/list/model_kind.h"
#include "daymark/inventory/list/read_list.h"
#include "daymark/inventory/list/table/table_header_internal.h"
#include "daymark/inventory/list/table/table_names_internal.h"

namespace daymark::census::internal {

/// TableGrid::cell() returns an empty text for it.
inline constexpr std::size_t no_column = std::numeric_limits<std::size_t>::max();

using Columns = std::vector<std::size_t>;

/// A fully determined TableMapping, with indexes in place of names.
struct TableLayout {
  RowKind rows = RowKind::gpu;
  std::array<Columns, meaning_count> columns = {};  ///< The most reliable come first.
  bool counts_unrecognised = false;
  bool adds_repeats = false;
  std::string known_export = {};

  [[nodiscard]] Columns& all(Meaning meaning) { return columns[static_cast<std::size_t>(meaning)]; }

  [[nodiscard]] const Columns& all(Meaning meaning) const {
    return columns[static_cast<std::size_t>(meaning)];
  }

  [[nodiscard]] std::size_t operator[](Meaning meaning) const {
    return has(meaning) ? all(meaning)[0] : no_column;
  }

  [[nodiscard]] bool has(Meaning meaning) const { return !all(meaning).empty(); }

  [[nodiscard]] bool has(Meaning meaning, std::size_t column) const {
    return std::ranges::count(all(meaning), column) > 0;
  }

  [[nodiscard]] bool uses(std::size_t column) const;

  [[nodiscard]] bool names_gpus() const { return has(Meaning::serial) || has(Meaning::uuid); }

  /// The column with the number of GPUs or items.
  [[nodiscard]] std::size_t count() const {
    using enum Meaning;
    return (*this)[has(total) ? total : has(per_node) ? per_node : quantity];
  }
};

struct TableRow {
  std::uint32_t row = 0;
  std::uint32_t heading = 0;  ///< It supplies the cells which this row leaves empty.
  std::optional<SkipReason> skipped = {};
  ItemKind kind = ItemKind::unknown;
  bool has_uuid = false;
  bool has_other_text = false;  ///< A serial cell has text that is not a serial.
  bool is_board = false;        ///< It is skipped unless no other row accounts for its GPUs.
  bool is_platform = false;     ///< As in ItemClass.
  std::optional<std::uint32_t> stated = {};  ///< The number in the count column.
  std::uint32_t nodes = 1;
  std::uint32_t unnamed = 0;  ///< The number of GPUs without a serial or UUID, in all nodes.
  std::uint32_t implied =
      0;  ///< The GPUs in the description of a server. Other rows may list them.
  /// These are the row's part of InventoryTable::names: its serials, or the hosts of a group.
  std::uint32_t first_name = 0;
  std::uint32_t names = 0;
  std::uint32_t named = 0;     ///< The number of GPUs with a serial or UUID.
  std::string_view type = {};  ///< As in ItemClass.

  [[nodiscard]] std::uint64_t gpus() const { return skipped ? 0 : std::uint64_t{named} + unnamed; }
};

struct InventoryTable {
  const TableGrid* grid = nullptr;
  TableExtent extent;
  std::vector<Label> labels = {};  ///< One for each column.
  TableLayout layout = {};
  /// What the table's title or sheet name says about rows that have no known description.
  ItemKind context = ItemKind::unknown;
  bool hosts_repeat = false;  ///< Most hosts have several serials, so these are not host serials.
  std::vector<TableRow> rows = {};
  std::vector<std::string> names = {};  ///< A name is cleared if it repeats another.
  std::shared_ptr<std::set<std::string>> types = std::make_shared<std::set<std::string>>();
  bool is_summary = false;  ///< Its GPUs are counted from other tables.
  bool is_copy = false;     ///< Another sheet has the same counts.

  /// Returns the row's cell, or that of its heading if it is empty.
  [[nodiscard]] std::string_view cell(const TableRow& row, std::size_t column) const {
    const std::string_view own = grid->cell(row.row, column);
    return own.empty() && row.heading != row.row ? grid->cell(row.heading, column) : own;
  }

  [[nodiscard]] std::string_view cell(const TableRow& row, Meaning meaning) const {
    return meaning == Meaning::host && !layout.has(meaning) ? grid->host(row.row)
                                                            : cell(row, layout[meaning]);
  }

  /// True if the name of any column has one of these terms.
  [[nodiscard]] bool has_label(std::uint64_t terms) const {
    return std::ranges::any_of(labels, [&](const Label& one) { return one.has(terms); });
  }

  /// True if the name of this column says that it is about GPUs.
  [[nodiscard]] bool is_about_gpus(Meaning meaning) const {
    return layout.has(meaning) && labels[layout[meaning]].is_about_gpus();
  }

  [[nodiscard]] std::uint64_t gpus() const;
  /// Returns the cell with the number of GPUs. Columns for several models become "4x L4 + 2x T4".
  [[nodiscard]] std::string_view count_cell(const TableRow& row) const;
  /// Returns the serial of the row's server, or nothing.
  [[nodiscard]] std::string chassis(const TableRow& row) const;
  /// Returns an error about a cell, with its line, column and text.
  [[nodiscard]] std::unexpected<Failure> wrong(Errc code, std::size_t row,
                                               std::size_t column) const;
};

/// Counts rows for a note, which names the first one.
struct NotedRows {
  std::uint64_t count = 0;
  const TableGrid* grid = nullptr;
  std::size_t row = 0;

  void add(const InventoryTable& table, const TableRow& one, std::uint64_t number = 1);
  /// Does nothing if no row was added. The phrase gets the count, the place and the row's text.
  void report(std::string name, const Phrase& phrase, InputSummary& summary,
              bool is_warning = true) const;
};

/// Returns a text such as "the columns are: Tag, Model", for an error.
[[nodiscard]] std::string list_of_columns(const std::vector<std::string>& names);

/// Returns every layout that agrees with `given` and is plausible, the most likely first, or none
/// if the columns describe no inventory. A stocktake `prefers_halls` to sites. The failures of
/// these steps have no subject.
[[nodiscard]] Outcome<std::vector<TableLayout>> propose_layouts(InventoryTable& table,
                                                                const TableMapping& given,
                                                                const ReadOptions& options);

/// Sets the layout and the rows of the table, if all `layouts` give one total or the user chooses
/// one. Errors: errc::census_readings, and those of read_table_rows().
[[nodiscard]] Outcome<void> choose_reading(InventoryTable& table, std::vector<TableLayout> layouts,
                                           const TableMapping& given, const ReadOptions& options);

/// Asks ReadOptions::review, and returns the index of a reading. Errors: errc::census_readings.
[[nodiscard]] Outcome<std::size_t> ask_for_reading(const TableView& view,
                                                   const ReadOptions& options);

[[nodiscard]] TableMapping mapping_of(const InventoryTable& table);
[[nodiscard]] TableView view_of(const InventoryTable& table);

/// Fills in `table.rows` from each row by itself. Errors: those of read_serial_cell(),
/// errc::census_count and errc::csv_malformed.
[[nodiscard]] Outcome<void> read_table_rows(InventoryTable& table, const ReadOptions& options);

/// True if the row has an error message of a shell, ssh or nvidia-smi.
[[nodiscard]] bool is_message_row(const TableGrid& grid, std::size_t row,
                                  const TableLayout& layout = {});

/// Returns a column in which the same GPUs have several dates, `no_column` if such dates are in
/// headings, or nothing.
[[nodiscard]] std::optional<std::size_t> find_snapshots(const InventoryTable& table);

/// Keeps only the rows of the latest date, if the layout has a date. Errors: errc::census_dates.
[[nodiscard]] Outcome<void> keep_latest_date(InventoryTable& table, const ZoneOffset& zone,
                                             InputSummary& summary);

/// Counts a node that several rows list once, unless the layout adds them up. Returns true if there
/// is such a node. It warns if partitions give one node different numbers of the same GPUs.
bool settle_repeated_nodes(InventoryTable& table, InputSummary& summary);

/// Relates quantities to the serials beside and below them, decides about unknown descriptions and
/// servers by the other rows, and warns about what remains doubtful.
void settle_rows(std::span<InventoryTable> tables, InputSummary& summary);

/// Warns if rows state totals, but none agrees with the other rows or with `gpus_in_file`.
void check_stated_totals(const InventoryTable& table, std::uint64_t gpus_in_file,
                         InputSummary& summary);

/// True if the row or its sheet is labelled as spares, which are not inside any server.
[[nodiscard]] bool is_spare_row(const InventoryTable& table, const TableRow& row);

/// Counts sheets without serials once if they describe the same GPUs. Errors:
/// errc::census_readings.
[[nodiscard]] Outcome<void> settle_copied_sheets(std::span<InventoryTable> tables,
                                                 const ReadOptions& options, InputSummary& summary);

/// Keeps the counts of one table from being added to the details in another, or to the GPUs that
/// are `listed_elsewhere`.
void settle_summaries(std::span<InventoryTable> tables, std::uint64_t listed_elsewhere,
                      InputSummary& summary);

/// Skips GPUs that another sheet or an earlier time already has, and warns about other repetitions.
/// Errors: errc::census_rounded.
[[nodiscard]] Outcome<void> settle_duplicates(std::span<InventoryTable> tables,
                                              InputSummary& summary);

/// Adds the entries, uses or skips each row below the header, and lists the columns. `site` applies
/// to rows that name none.
void add_table_entries(const InventoryTable& table, const ReadOptions& options,
                       std::string_view site, ParsedList& out);

/// Does the same for the export of NetBox, whose rows are objects as in its API.
[[nodiscard]] Outcome<void> add_netbox_rows(const InventoryTable& table, const ReadOptions& options,
                                            ParsedList& out);

class ColumnGuesser {
 public:
  /// The first two arguments must outlive the object. The table must have the columns of `given`.
  ColumnGuesser(InventoryTable& table, const TableMapping& given, const ReadOptions& options);

  /// Chooses every column except those that count GPUs and nodes in a table without serials.
  /// Errors: errc::census_columns, errc::census_range.
  [[nodiscard]] Outcome<void> choose_identities();

  /// Returns the layouts that complete `layout`. Errors: errc::census_columns,
  /// errc::census_row_numbers, errc::census_samples.
  [[nodiscard]] Outcome<std::vector<TableLayout>> propose_counts();

 private:
  using enum ColumnRole;

  struct Source {
    Meaning meaning;
    std::size_t column;
  };

  /// Whether the column of hosts names several in one cell.
  enum class HostLists : std::uint8_t { no, maybe, yes };

  /// The number of cells that fit, among those that are not placeholders.
  template <class Fits>
  [[nodiscard]] std::size_t count(std::size_t column, const Fits& fits) const {
    std::size_t out = 0;
    for (const auto& [text, rows] : values_[column])
      out += fits(text) ? rows : 0;
    return out;
  }

  template <class Fits>
  [[nodiscard]] bool is_mostly(std::size_t column, const Fits& fits) const {
    return 2 * count(column, fits) > count(column, [](std::string_view) { return true; });
  }

  [[nodiscard]] bool is_given(Meaning meaning) const {
    return given_[static_cast<std::size_t>(meaning)];
  }

  /// Returns the most reliable first. Their position only decides between equal names.
  [[nodiscard]] Columns columns_with(ColumnRole role,
                                     ColumnSubject last = ColumnSubject::other) const;
  [[nodiscard]] std::unexpected<Failure> ambiguous() const;
  [[nodiscard]] bool has_row_numbers(std::size_t column) const;
  [[nodiscard]] bool has_repeated_keys(std::size_t keys, std::size_t values) const;
  [[nodiscard]] ColumnRole role_by_cells(std::size_t column);
  [[nodiscard]] std::optional<ColumnRole> identifying_role(std::size_t column);
  [[nodiscard]] ColumnRole role_of_gpu_column(std::size_t column);
  [[nodiscard]] Outcome<void> drop_serial_range();
  [[nodiscard]] Columns likely_serials() const;
  [[nodiscard]] Outcome<void> choose_serials();
  [[nodiscard]] bool has_hosts(std::size_t column) const;
  [[nodiscard]] bool has_descriptions(std::size_t column) const;
  void choose(Meaning meaning, ColumnRole role, ColumnSubject last = ColumnSubject::other);
  void ignore_extra_columns(const ReadOptions& options);
  void choose_facts();
  void choose_descriptions();
  void choose_texts(const Columns& texts);
  void choose_count_beside_serials();
  [[nodiscard]] bool lists_servers() const;
  [[nodiscard]] bool lists_components() const;

  [[nodiscard]] std::vector<Source> gpu_sources(bool& are_described) const;
  [[nodiscard]] std::optional<std::size_t> rank_of_source(std::size_t column) const;
  void add_quantities(std::vector<Source>& sources, bool has_groups) const;
  void add_layouts(const Source& source, const Columns& columns, std::size_t nodes,
                   std::vector<TableLayout>& out) const;
  [[nodiscard]] bool may_be_quantity(std::size_t column) const;
  [[nodiscard]] HostLists host_lists() const;
  [[nodiscard]] bool mentions_nodes(std::size_t column) const;
  [[nodiscard]] Columns unnamed_node_columns(const std::vector<Source>& sources,
                                             bool has_lists) const;
  [[nodiscard]] Columns with_host_column(Columns columns, HostLists lists) const;
  [[nodiscard]] Columns quantity_columns(bool are_named) const;
  [[nodiscard]] Columns node_columns(const std::vector<Source>& sources) const;
  [[nodiscard]] bool agree(std::size_t numbers, std::size_t other, bool is_host) const;
  [[nodiscard]] Outcome<std::vector<TableLayout>> propose_items() const;
  [[nodiscard]] Outcome<std::vector<TableLayout>> propose_without_numbers() const;

  InventoryTable& table_;
  const TableGrid& grid_;
  std::vector<Label>& labels_;
  std::optional<RowKind> given_rows_;
  bool prefers_halls_;
  std::array<bool, meaning_count> given_{};
  std::vector<std::size_t> rows_;                                ///< The first rows of data.
  std::vector<std::map<std::string_view, std::size_t>> values_;  ///< The cells in those rows.
  std::size_t row_numbers_ = no_column;
  TableLayout layout_;
};

/// True for a single word with a letter and a digit, such as "node7".
[[nodiscard]] bool is_identifier_cell(std::string_view cell);

}  // namespace daymark::census::internal
