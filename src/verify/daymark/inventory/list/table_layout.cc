#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "daymark/inventory/list/errors.h"
#include "daymark/inventory/list/model_kind.h"
#include "daymark/inventory/list/table_cell_internal.h"
#include "daymark/inventory/list/table_counts_internal.h"
#include "daymark/inventory/list/table_layout_internal.h"
#include "daymark/inventory/list/table_names_internal.h"
#include "daymark/inventory/list/vocabulary.h"

namespace daymark::census::internal {

namespace {

using ColumnList = std::vector<std::size_t>;

std::size_t first_column_of(const ColumnList& columns) {
  return columns.empty() ? no_column : columns.front();
}

/// "GPU 1 serial" and "GPU 2 serial" have the same family.
std::string family_of_name(std::string_view name) {
  std::string out = spelling_key(name);
  std::erase_if(out, [](char c) { return c >= '0' && c <= '9'; });
  return out;
}

class LayoutFinder {
 public:
  LayoutFinder(const TableGrid& grid, const TableExtent& table, const ReadOptions& options)
      : grid_(grid), table_(table), options_(options) {
    for (const std::string& name : table.names)
      meanings_.push_back(meaning_of_column(name));
  }

  Outcome<std::optional<TableLayout>> run() {
    if (!take_requested()) return std::nullopt;
    const bool are_serials_requested = !out_.serials.empty();
    interpret_by_cells();
    DAYMARK_CHECK(set_ranges_aside());
    if (!are_serials_requested) DAYMARK_CHECK(choose_serials());
    choose_facts();
    choose_descriptions();
    if (out_.count == no_column) DAYMARK_CHECK(choose_count());
    choose_use_of_name();
    if (!is_identified() && out_.count == no_column) DAYMARK_CHECK(choose_count_by_cells());
    if (!is_identified() && out_.count != no_column) interpret_count();
    if (!out_.serials.empty()) examine_serials(are_serials_requested);
    if (!is_identified() && out_.count == no_column) return layout_without_numbers();
    return std::move(out_);
  }

 private:
  using enum ColumnRole;

  const ColumnProfile& profile(std::size_t column) {
    const auto [found, is_new] = profiles_.try_emplace(column);
    if (is_new) found->second = profile_of_column(grid_, table_, column);
    return found->second;
  }

  [[nodiscard]] bool is_identified() const {
    return !out_.serials.empty() || out_[Fact::uuid] != no_column;
  }

  /// Returns the most reliable first. Their position only decides between equal names.
  [[nodiscard]] ColumnList columns_with(ColumnRole role,
                                        ColumnSubject last = ColumnSubject::other) const {
    ColumnList out;
    for (std::size_t i = 0; i < meanings_.size(); ++i)
      if (meanings_[i].role == role && meanings_[i].subject <= last) out.push_back(i);
    std::ranges::stable_sort(
        out, {}, [&](std::size_t i) { return std::pair(meanings_[i].subject, meanings_[i].rank); });
    return out;
  }

  [[nodiscard]] std::unexpected<Failure> ambiguous(Errc code = errc::census_columns) const {
    return refuse(code, "", list_of_columns(table_.names));
  }

  /// Columns with the first and the last serial of a range are ignored if there is a quantity.
  Outcome<void> set_ranges_aside() {
    const ColumnList columns = out_.serials.empty() ? columns_with(serial) : out_.serials;
    if (columns.size() != 2) return {};
    const std::string& one = table_.names[columns[0]];
    const std::string& other = table_.names[columns[1]];
    if (!are_ends_of_range(one, other) && !are_ends_of_range(other, one)) return {};
    const bool has_count = out_.count != no_column || has_role(quantity) || has_role(gpu_count);
    if (!has_count || options_.with_details || !out_.serials.empty())
      return refuse(errc::census_range, "", list_of_columns({one, other}));
    meanings_[columns[0]].role = meanings_[columns[1]].role = none;
    return {};
  }

  /// Returns false if a column is missing.
  bool take_requested() {
    bool has_all = true;
    const auto take = [&](const std::string& wanted) {
      const std::size_t column = find_named_column(table_.names, wanted);
      has_all = has_all && column < meanings_.size();
      if (has_all) meanings_[column].role = none;
      return column;
    };
    for (const std::string& wanted : options_.serial_columns)
      out_.serials.push_back(take(wanted));
    for (const auto& [fact, wanted] : options_.columns)
      (fact == Fact::serial ? out_.serials.emplace_back() : out_[fact]) = take(wanted);
    if (!options_.count_column.empty()) out_.count = take(options_.count_column);
    out_.has_gpu_count = out_.count != no_column;
    if (!options_.date_column.empty() && !options_.adds_all_dates()) {
      out_.date = find_named_column(table_.names, options_.date_column);
      has_all = has_all && out_.date < meanings_.size();
    }
    std::ranges::sort(out_.serials);
    out_.serials.erase(std::ranges::unique(out_.serials).begin(), out_.serials.end());
    return has_all;
  }

  /// An index counts up from 0 or 1, and starts again for each host.
  bool is_index(std::size_t column) {
    const std::size_t hosts = first_column_of(columns_with(host));
    if (hosts != no_column) return has_repeated_keys(grid_, table_, hosts, column);
    auto values = profile(column).values;
    if (!values[0]) values >>= 1;
    return values.count() > 1 && (values >> values.count()).none();
  }

  ColumnRole role_by_cells(std::size_t column) {
    const ColumnRole role = meanings_[column].role;
    const ColumnProfile& cells = profile(column);
    const bool has_serials = cells.is_mostly(cells.long_serials);
    const bool has_counts = cells.is_mostly(cells.counts);
    if (role == servers) return has_counts ? servers : host;
    if (role == model) return has_counts && cells.has_row_numbers() ? none : model;
    if (cells.is_mostly(cells.uuids) && role != possible_serial) return uuid;
    if (has_serials) return serial;
    if (role == serial && cells.has_row_numbers() &&
        meanings_[column].subject != ColumnSubject::server) {
      row_numbers_ = column;
      return none;
    }
    if (role == possible_serial) return cells.filled == 0 && is_slot(column) ? serial : none;
    if (role != bare_gpu) return role;
    if (!has_counts) return model;
    return is_index(column) ? none : gpu_count;
  }

  [[nodiscard]] bool is_slot(std::size_t column) const {
    return meanings_[column].is_about_gpus() && has_ascii_digit(table_.names[column]);
  }

  void interpret_by_cells() {
    for (std::size_t i = 0; i < meanings_.size(); ++i) {
      const ColumnRole role = meanings_[i].role;
      // "Item" is a model in some tables and a row number in others.
      const bool is_open = role == serial || role == possible_serial || role == bare_gpu ||
                           role == servers || role == gpu_count ||
                           (role == model && spelling_key(table_.names[i]).starts_with("item"));
      if (is_open) meanings_[i].role = role_by_cells(i);
      if (role == bare_gpu) meanings_[i].rank = rank_of_bare_name;
    }
  }

  /// Leaves out columns such as "Serial checked" if others have serials.
  void keep_best_serials(ColumnList& columns) {
    const auto has_serials = [&](std::size_t i) { return profile(i).long_serials > 0; };
    const auto has_values = [&](std::size_t i) {
      return has_serials(i) || profile(i).identifiers > 0;
    };
    if (std::ranges::any_of(columns, has_values))
      std::erase_if(columns, [&](std::size_t i) { return !has_values(i) && !is_slot(i); });
    const ColumnSubject best = meanings_[columns.front()].subject;
    std::erase_if(columns, [&](std::size_t i) { return meanings_[i].subject != best; });
    std::ranges::sort(columns);
  }

  Outcome<void> choose_serials() {
    out_.serials = columns_with(serial, ColumnSubject::card);
    const auto is_empty = [&](std::size_t i) { return profile(i).filled == 0; };
    if (out_.serials.empty() ||
        (!has_role(gpu_count) && std::ranges::all_of(out_.serials, is_empty)))
      out_.serials = columns_with(serial, ColumnSubject::none);
    if (out_.serials.empty()) return {};
    keep_best_serials(out_.serials);
    const std::string family = family_of_name(table_.names[out_.serials.front()]);
    for (const std::size_t column : out_.serials) {
      if (family_of_name(table_.names[column]) != family) return ambiguous();
      if (is_slot(column) || column == out_.serials.front()) continue;
      // Two columns with the same name may be a server's and a GPU's.
      const bool is_same_name = table_.names[column] == table_.names[out_.serials.front()];
      if (is_same_name && !are_alike(column, out_.serials.front())) return ambiguous();
    }
    return {};
  }

  bool are_alike(std::size_t one, std::size_t other) {
    return meanings_[one].is_about_gpus() || profile(one).filled == 0 ||
           profile(one).identifier_sizes == profile(other).identifier_sizes;
  }

  [[nodiscard]] bool has_role(ColumnRole role) const { return !columns_with(role).empty(); }

  void choose(Fact fact, ColumnRole role, ColumnSubject last = ColumnSubject::other) {
    if (out_[fact] == no_column) out_[fact] = first_column_of(columns_with(role, last));
  }

  void choose_facts() {
    choose(Fact::vendor, vendor, ColumnSubject::server);
    choose(Fact::uuid, uuid, ColumnSubject::none);
    choose(Fact::host, host);
    choose(Fact::rack, rack);
    choose(Fact::status, status, ColumnSubject::server);
    choose(Fact::successor, successor);
    // Merged lists are compared by site, but a stocktake visits halls.
    const std::size_t place = first_column_of(columns_with(site));
    const bool has_site = place != no_column && meanings_[place].rank == 0;
    if (options_.with_details || !has_site) choose(Fact::site, hall);
    choose(Fact::site, site);
    ColumnList others = columns_with(serial, ColumnSubject::server);
    std::erase_if(others, [&](std::size_t i) {
      return meanings_[i].is_about_gpus() || has_column(out_.serials, i);
    });
    if (!others.empty()) out_.chassis = others.back();
    out_.has_timestamps = has_role(timestamp);
    out_.remark = first_column_of(columns_with(remark));
  }

  void choose_descriptions() {
    if (out_[Fact::model] != no_column) out_.models.push_back(out_[Fact::model]);
    for (const std::size_t column : columns_with(model, ColumnSubject::server))
      out_.models.push_back(column);
    for (const std::size_t column : columns_with(category, ColumnSubject::server))
      out_.models.push_back(column);
    out_.descriptions = columns_with(description, ColumnSubject::server);
    out_[Fact::model] = first_column_of(out_.models);
    out_.has_gpu_model = !out_.models.empty() && meanings_[out_.models.front()].is_about_gpus();
  }

  /// "Name" is the host in an asset list, and the model in the output of nvidia-smi.
  void choose_use_of_name() {
    const std::size_t column = first_column_of(columns_with(name));
    if (column != no_column) {
      const bool may_be_host =
          out_[Fact::host] == no_column &&
          (!out_.models.empty() || out_.has_gpu_count || out_.chassis != no_column);
      const bool is_host = may_be_host && has_host_names(column);
      if (is_host) out_[Fact::host] = column;
      if (!is_host) out_.descriptions.insert(out_.descriptions.begin(), column);
    }
    add_unnamed_descriptions();
    if (out_.models.empty()) out_[Fact::model] = first_column_of(out_.descriptions);
    // In the output of nvidia-smi, every row has the number of all GPUs as "count".
    const bool may_be_query = column != no_column && out_[Fact::model] == column &&
                              out_.count != no_column && table_.names[out_.count] == "count";
    if (!may_be_query) return;
    const ColumnProfile& counts = profile(out_.count);
    if (counts.values.count() == 1 && counts.filled < counts.values.size() &&
        counts.values[counts.filled])
      out_.count = no_column;
  }

  /// Finds columns such as "Component" or "Artikel" by their cells.
  void add_unnamed_descriptions() {
    for (std::size_t i = 0; i < meanings_.size(); ++i) {
      const bool is_free = meanings_[i].role == none && !has_column(out_.facts, i) &&
                           !has_column(out_.serials, i) && i != out_.count;
      if (is_free && describes_equipment(grid_, table_, i)) out_.descriptions.push_back(i);
    }
  }

  bool has_host_names(std::size_t column) {
    constexpr std::size_t model_size_max = 10;
    std::size_t models = 0;
    for (std::size_t row = table_.begin; row < table_.end; ++row) {
      const std::string_view cell = grid_.cell(row, column);
      if (cell.empty() || cell.size() > model_size_max) continue;
      const bool is_slot_name =
          cell.size() == std::string_view("GPU0").size() && is_serial_label(cell);
      if (is_slot_name || classifier_.classify(cell).type.size() == cell.size()) ++models;
    }
    const ColumnProfile& cells = profile(column);
    return cells.is_mostly(cells.identifiers) && !cells.is_mostly(models);
  }

  Outcome<void> choose_count() {
    for (const ColumnRole role : {gpu_total, gpus_per_server, gpu_count, quantity, total}) {
      const ColumnList columns = columns_with(role);
      // "Total" is a price on a delivery note.
      if (columns.empty() || (role == total && is_identified())) continue;
      const bool is_tie =
          columns.size() > 1 && meanings_[columns[0]].rank == meanings_[columns[1]].rank;
      if (is_tie && is_identified()) return {};
      if (is_tie && role == quantity && choose_stock_on_hand(columns)) return {};
      if (is_tie) return ambiguous(errc::census_count_column);
      out_.count = columns.front();
      out_.has_gpu_count = role != quantity && (role != total || out_[Fact::model] == no_column);
      return relate_count(role);
    }
    return {};
  }

  /// Returns false unless exactly one of the columns says what is there, as "Shipped" does.
  bool choose_stock_on_hand(ColumnList columns) {
    std::erase_if(columns, [&](std::size_t i) { return !names_stock_on_hand(table_.names[i]); });
    if (columns.size() == 1) out_.count = columns.front();
    return columns.size() == 1;
  }

  /// Without a count, each row would be one GPU. That is wrong if another column has quantities.
  Outcome<void> choose_count_by_cells() {
    if (out_[Fact::model] == no_column || out_.has_timestamps || has_unnamed_serials()) return {};
    ColumnList columns;
    for (const std::size_t i : columns_with(none)) {
      const bool is_bare_gpu = meanings_[i].rank == rank_of_bare_name;
      if (is_bare_gpu || names_gpu_position(table_.names[i])) return {};
      if (!has_column(out_.facts, i) && may_be_quantities(grid_, table_, i)) columns.push_back(i);
    }
    if (columns.empty() || choose_stock_on_hand(columns)) return {};
    for (std::size_t row = table_.begin; row < table_.end; ++row) {
      const ItemClass item = classifier_.classify(grid_.cell(row, out_[Fact::model]));
      if (item.kind == ItemKind::accelerator || out_.has_gpu_model)
        return ambiguous(errc::census_count_column);
    }
    return {};
  }

  void interpret_count() {
    if (out_[Fact::host] == no_column && out_.chassis == no_column) {
      // On a delivery note, "Qty shipped" also counts servers, even if an option names it.
      const std::string& title = table_.names[out_.count];
      if (out_[Fact::model] != no_column && !out_.has_gpu_model &&
          meaning_of_column(title).role == quantity)
        out_.has_gpu_count = false;
      return;
    }
    for (const std::size_t column : columns_with(date)) {
      if (out_.has_gpu_count && options_.date_column.empty() &&
          repeats_machines_by_date(grid_, table_, out_, column))
        out_.date = column;
    }
  }

  Outcome<void> relate_count(ColumnRole role) {
    if (is_identified() || out_[Fact::host] != no_column || out_.chassis != no_column) return {};
    const std::size_t quantities = first_column_of(columns_with(quantity));
    const std::size_t machines = has_role(servers) ? columns_with(servers).front() : quantities;
    if (role == gpus_per_server) out_.servers = machines;
    if ((role == total || role == gpu_total) && options_.date_column.empty())
      out_.date = first_column_of(columns_with(date));
    if (role != gpu_count || machines == no_column) return {};
    for (std::size_t row = table_.begin; row < table_.end; ++row) {
      const auto gpus = read_count_cell(grid_.cell(row, out_.count));
      const auto many = read_count_cell(grid_.cell(row, machines));
      if (!gpus || !many || gpus->count == 0 || many->count <= 1) continue;
      if (gpus->count < many->count || (machines == quantities && gpus->count != many->count))
        return ambiguous(errc::census_count_scope);
    }
    return {};
  }

  /// True if the table has one serial per row and a number of GPUs beside it.
  bool lists_servers() {
    std::size_t rows = 0;
    std::size_t gpu_rows = 0;
    bool has_several = false;
    for (std::size_t row = table_.begin; row < table_.end; ++row) {
      const std::string_view text = grid_.cell(row, out_.serials.front());
      const Result<SerialCell> cell = read_serial_cell(text);
      const bool has_serial = cell && (!cell->serials.empty() || is_letters_only_serial(text));
      if (!has_serial || grid_.is_copy(row, out_.serials.front())) continue;
      ++rows;
      const std::optional<CountCell> count = read_count_cell(grid_.cell(row, out_.count));
      const std::string_view item = grid_.cell(row, out_[Fact::model]);
      const bool has_host = !grid_.cell(row, out_[Fact::host]).empty();
      const ItemKind kind = classifier_.classify(item).kind;
      const bool is_loose = !count && !has_host && (item.empty() || kind == ItemKind::accelerator);
      if (is_loose || cell->serials.size() > 1 || grid_.is_copy(row, out_.count)) ++gpu_rows;
      has_several |= count && (count->count != 1 || kind == ItemKind::server);
      if (!out_.has_gpu_count && (!has_host || (count && count->count == 1))) return false;
    }
    return has_several && 2 * gpu_rows < rows;
  }

  void examine_serials(bool are_requested) {
    const std::size_t first = out_.serials.front();
    out_.serial_profile = profile(first);
    out_.has_gpu_serials = meanings_[first].is_about_gpus();
    if (!out_.has_gpu_serials)
      out_.hosts_repeat = has_repeated_keys(grid_, table_, out_[Fact::host], first);
    const bool may_be_chassis = !are_requested && !out_.has_gpu_serials && !out_.hosts_repeat &&
                                out_.count != no_column && out_.chassis == no_column &&
                                out_[Fact::uuid] == no_column;
    if (may_be_chassis && lists_servers()) {
      out_.chassis = first;
      out_.has_gpu_count = true;
      out_.serials.clear();
    }
    for (const std::size_t column : out_.serials) {
      for (std::size_t i = column + 1; i < table_.names.size() && table_.names[i].empty(); ++i)
        out_.more_serials.push_back(i);
    }
  }

  /// Such a table lists hosts, or has one row per GPU with only its model.
  Outcome<std::optional<TableLayout>> layout_without_numbers() {
    const bool has_place = out_[Fact::rack] != no_column || out_[Fact::site] != no_column;
    if (out_[Fact::host] != no_column && has_place && !has_unnamed_serials())
      return std::move(out_);
    if (has_unnamed_serials()) return ambiguous();
    for (std::size_t row = table_.begin; row < table_.end; ++row) {
      const std::string_view item = grid_.cell(row, out_[Fact::model]);
      const ItemClass known = classifier_.classify(item);
      if (known.type.empty() && (!out_.has_gpu_model || item.empty())) continue;
      if (!out_.has_timestamps) return std::move(out_);
      // A workbook may have such a log beside its inventory.
      if (grid_.sheet().empty()) return refuse(errc::census_samples, "");
    }
    if (row_numbers_ == no_column) return std::nullopt;
    return refuse(errc::census_row_numbers, "", shortened(table_.names[row_numbers_], name_shown));
  }

  bool has_unnamed_serials() {
    for (std::size_t i = 0; i < meanings_.size(); ++i) {
      if (meanings_[i].role != none || has_column(out_.facts, i)) continue;
      const ColumnProfile& cells = profile(i);
      if (cells.is_mostly(cells.long_serials) && !has_addresses(i)) return true;
    }
    return false;
  }

  [[nodiscard]] bool has_addresses(std::size_t column) const {
    for (std::size_t row = table_.begin; row < table_.end; ++row)
      if (std::ranges::count(grid_.cell(row, column), '.') == 3) return true;
    return false;
  }

  static constexpr std::size_t rank_of_bare_name = 50;
  static constexpr std::size_t name_shown = 80;

  const TableGrid& grid_;
  const TableExtent& table_;
  const ReadOptions& options_;
  std::vector<ColumnMeaning> meanings_;
  std::map<std::size_t, ColumnProfile> profiles_;
  ItemClassifier classifier_;
  std::size_t row_numbers_ = no_column;
  TableLayout out_;
};

}  // namespace

Outcome<std::optional<TableLayout>> find_layout(const TableGrid& grid, const TableExtent& table,
                                                const ReadOptions& options) {
  DAYMARK_TRY(std::optional<TableLayout> out, LayoutFinder(grid, table, options).run());
  // A quantity beside a server's serial counts servers.
  const bool counts_servers = out && out->serials.empty() && out->chassis != no_column &&
                              out->count != no_column && !out->has_gpu_count &&
                              (*out)[Fact::model] == no_column;
  if (counts_servers) out.reset();
  return out;
}

std::string list_of_columns(const std::vector<std::string>& names) {
  constexpr std::size_t shown = 300;
  std::vector<std::string> filled = names;
  std::erase(filled, std::string());
  return "the columns are: " + shortened(fmt::format("{}", fmt::join(filled, ", ")), shown);
}

}  // namespace daymark::census::internal
