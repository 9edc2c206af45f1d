// Guesses the meanings of columns from their names and their first cells.
#pragma once

#include <map>

#include "daymark/inventory/list/table/table_internal.h"

namespace daymark::census::internal {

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

[[nodiscard]] bool is_gpu_uuid_cell(std::string_view cell);

/// True for a single word with a letter and a digit, such as "node7".
[[nodiscard]] bool is_identifier_cell(std::string_view cell);

}  // namespace daymark::census::internal
