// Proposes the columns that count GPUs and nodes. Where a table allows several choices, each
// becomes a layout, and table_readings.cc compares their totals.
#include "daymark/base/input/cell_number.h"
#include "daymark/base/text.h"
#include "daymark/inventory/list/errors.h"
#include "daymark/inventory/list/table/table_cell_internal.h"
#include "daymark/inventory/list/table/table_internal.h"
#include "daymark/inventory/list/vocabulary.h"

namespace daymark::census::internal {

namespace {

Meaning scope_of_label(const Label& label) {
  if (label.role == ColumnRole::per_node) return Meaning::per_node;
  return label.role == ColumnRole::gpu_total ? Meaning::total : Meaning::count;
}

int rank_of_quantity(const Label& label) {
  if (label.has(term::on_hand)) return 0;
  if (label.rank >= Label::impure) return 3;
  return label.has(term::count) ? 1 : 2;
}

}  // namespace

/// Returns 0 if the name says what the GPUs are counted for, 1 if it only says that they are
/// counted, 2 if it mentions GPUs, and 3 if only the cells do.
std::optional<std::size_t> ColumnGuesser::rank_of_source(std::size_t column) const {
  const Label& label = labels_[column];
  const bool is_named = scope_of_label(label) != Meaning::count || label.role == gpu_count;
  const bool is_taken = layout_.has(Meaning::ignore, column) ||
                        layout_.has(Meaning::host, column) ||
                        layout_.has(Meaning::serial, column) || layout_.has(Meaning::nodes, column);
  const bool is_remark =
      label.role == remark && !columns_with(quantity).empty() && layout_.has(Meaning::model);
  if (is_given(Meaning::count) || is_taken || is_remark ||
      (layout_.names_gpus() && !label.is_about_gpus()) || (layout_.uses(column) && is_named))
    return std::nullopt;
  if (is_named) return label.role == gpu_count ? 1 : 0;
  const bool about_gpus = is_gpu_column(label);
  const auto has_number = [&](std::string_view cell) {
    const GpuCell gpus = read_gpu_cell(cell, about_gpus);
    return gpus.state == GpuCell::unclear ? has_ascii_digit(cell)
                                          : gpus.count > 0 && !gpus.terms.empty();
  };
  if (count(column, has_number) == 0) return std::nullopt;
  return about_gpus ? 2 : 3;
}

/// Returns the columns of the most reliable kind that says how many GPUs a row has. They
/// `are_described` if only their cells mention GPUs, and not their names.
std::vector<ColumnGuesser::Source> ColumnGuesser::gpu_sources(bool& are_described) const {
  constexpr Meaning total = Meaning::total;
  if (layout_.has(total)) return {{total, layout_.count()}};
  if (layout_.has(Meaning::per_node)) return {{Meaning::per_node, layout_.count()}};
  const bool has_items = layout_.has(Meaning::model) && !layout_.has(Meaning::host);
  std::array<std::vector<Source>, 4> kinds;
  for (std::size_t i = 0; i < labels_.size(); ++i) {
    const Meaning scope = scope_of_label(labels_[i]);
    if (layout_.has(Meaning::count, i) && (labels_[i].role != quantity || !has_items))
      return {{scope == Meaning::count ? total : scope, i}};
    if (const auto rank = rank_of_source(i)) kinds.at(*rank).push_back({scope, i});
  }
  const auto* const best = std::ranges::find_if_not(kinds, &std::vector<Source>::empty);
  are_described = best >= &kinds[3] || (layout_.names_gpus() && best == &kinds[2] &&
                                        labels_[(*best)[0].column].rank != Label::impure - 1);
  if (best == kinds.end()) return {};
  std::vector<Source> out = *best;
  // "GPUs" may be the total beside "GPUs per node", or the reverse.
  if (best == kinds.data()) out.insert(out.end(), kinds[1].begin(), kinds[1].end());
  std::ranges::stable_partition(out, [](const Source& one) { return one.meaning == total; });
  return out;
}

bool ColumnGuesser::may_be_quantity(std::size_t column) const {
  const auto is_count = [](std::string_view cell) {
    return read_whole_number(cell).value_or(table_count_max) < 1'000'000;
  };
  const std::size_t values = values_[column].size();
  const bool are_row_numbers =
      has_row_numbers(column) && values == count(column, is_count) && values > 2;
  return !labels_[column].has(term::other | term::measure | term::position | term::document |
                              term::event | term::date) &&
         labels_[column].terms != term::filler && is_mostly(column, is_count) && !are_row_numbers &&
         count(column, [](auto cell) { return cell != "1"; }) > 0;
}

/// Returns the columns that are named like a quantity, or else those whose cells may be one.
Columns ColumnGuesser::quantity_columns(bool are_named) const {
  if (is_given(Meaning::count)) return layout_.all(Meaning::count);
  if (is_given(Meaning::quantity)) return layout_.all(Meaning::quantity);
  Columns out = columns_with(quantity);
  if (!out.empty()) {
    const auto rank = [&](std::size_t i) { return rank_of_quantity(labels_[i]); };
    const int best = rank(std::ranges::min(out, {}, rank));
    std::erase_if(out, [&](std::size_t i) { return rank(i) != best; });
  }
  if (!out.empty() || are_named) return out;
  out = columns_with(none);
  std::erase_if(out, [&](std::size_t i) { return !may_be_quantity(i); });
  return out;
}

/// True if each number equals the size of a list of hosts, or else the GPUs in a description.
bool ColumnGuesser::agree(std::size_t numbers, std::size_t other, bool is_host) const {
  return std::ranges::all_of(rows_, [&](std::size_t row) {
    const std::string_view cell = grid_.cell(row, other);
    const std::size_t size = is_host ? std::max(read_node_cell(cell).hosts.size(), 1UZ)
                                     : read_gpu_cell(cell, true).count;
    return size == 0 || (is_host && read_node_cell(cell).is_unclear) ||
           read_node_cell(grid_.cell(row, numbers)).number.value_or(size) == size;
  });
}

ColumnGuesser::HostLists ColumnGuesser::host_lists() const {
  std::set<std::string> seen;
  bool may_be_list = false;
  bool overlap = false;
  for (std::size_t row = table_.extent.begin; row < table_.extent.end; ++row) {
    const NodeCell cell = read_node_cell(grid_.cell(row, layout_[Meaning::host]));
    if ((!cell.hosts.empty() && !cell.may_be_name) || cell.has_unit) return HostLists::yes;
    may_be_list |= cell.may_be_name;
    for (const std::string& one : cell.hosts)
      overlap |= !seen.insert(one).second;
  }
  // "n1-4" and "n1-5" are names, because as ranges they would overlap.
  const bool are_names = overlap && !table_.has_label(term::partition);
  return may_be_list && !are_names ? HostLists::maybe : HostLists::no;
}

/// A column of any name may say "12 nodes", and one that is not a specification "gpu 01-06".
bool ColumnGuesser::mentions_nodes(std::size_t column) const {
  const bool may_name =
      column != layout_[Meaning::host] && (column == 0 || labels_[column].role == name);
  const auto has_nodes = [&](std::string_view text) {
    const NodeCell cell = read_node_cell(text);
    return cell.has_unit || (may_name && !cell.hosts.empty() && type_of(text).empty());
  };
  return count(column, has_nodes) > 0;
}

/// For a table in which no column is named after the number of nodes.
Columns ColumnGuesser::unnamed_node_columns(const std::vector<Source>& sources,
                                            bool has_lists) const {
  const auto is_source = [&](std::size_t i) {
    return std::ranges::count(sources, i, &Source::column) > 0;
  };
  const std::size_t hosts = layout_[Meaning::host];
  const bool has_names = hosts != no_column && is_mostly(hosts, has_ascii_digit);
  Columns out = quantity_columns(has_names);
  std::erase_if(out, is_source);
  if (has_lists) return out;
  const bool is_named = !out.empty() && labels_[out[0]].role == quantity;
  const bool repeats_gpus = is_named && agree(out[0], sources[0].column, false);
  if (repeats_gpus && has_names) return {no_column};
  for (std::size_t i = 0; i < labels_.size() && out.empty(); ++i)
    if (!is_source(i) && mentions_nodes(i)) out = {i};
  if (!out.empty() && (!is_named || repeats_gpus)) out.push_back(no_column);
  return out;
}

/// A column such as "Node" may list nodes, have their number, or have the number that identifies
/// one.
Columns ColumnGuesser::with_host_column(Columns columns, HostLists lists) const {
  const std::size_t hosts = layout_[Meaning::host];
  if (lists == HostLists::yes) {
    const auto is_unclear = [](std::string_view cell) { return read_node_cell(cell).is_unclear; };
    if (!columns.empty() && agree(columns[0], hosts, true))
      return {count(hosts, is_unclear) > 0 ? columns[0] : hosts};
    columns.push_back(hosts);
  }
  if (!columns.empty()) return columns;
  if (hosts == no_column) return {no_column};
  const bool has_numbers = !has_row_numbers(hosts) && is_mostly(hosts, [](auto cell) {
    return read_node_cell(cell).number.has_value();
  });
  const bool is_plural =
      labels_[hosts].has(term::servers) || !is_printable_ascii(table_.extent.names[hosts]);
  if (has_numbers && is_plural) return {hosts};
  return has_numbers || lists == HostLists::maybe ? Columns{hosts, no_column} : Columns{no_column};
}

/// Returns the columns that may say how many nodes a row has. `no_column` means one.
Columns ColumnGuesser::node_columns(const std::vector<Source>& sources) const {
  if (is_given(Meaning::nodes) || given_rows_ == RowKind::server) return {layout_[Meaning::nodes]};
  const HostLists lists = host_lists();
  Columns out = columns_with(servers);
  if (out.empty() && !sources.empty()) out = unnamed_node_columns(sources, lists == HostLists::yes);
  for (const std::size_t i : columns_with(none)) {
    if (lists == HostLists::yes && out.empty() && labels_[i].has_only(term::number) &&
        agree(i, layout_[Meaning::host], true))
      out = {i};
  }
  out = with_host_column(std::move(out), lists);
  if (given_rows_ == RowKind::group && out.size() > 1) std::erase(out, no_column);
  return out;
}

/// Such a table lists hosts, or has one row per GPU with only its model.
Outcome<std::vector<TableLayout>> ColumnGuesser::propose_without_numbers() const {
  const auto is_serial = [](std::string_view cell) {
    return has_long_serials(cell) && std::ranges::count(cell, '.') != 3;
  };
  for (const std::size_t i : columns_with(none))
    if (is_mostly(i, is_serial)) return ambiguous();
  const std::size_t models = layout_[Meaning::model];
  const auto is_gpu = [&](std::string_view cell) {
    return labels_[models].is_about_gpus() || !type_of(cell).empty();
  };
  const bool has_gpus = models != no_column && count(models, is_gpu) > 0;
  // A workbook may have a log beside its inventory.
  if (has_gpus && layout_.has(Meaning::timestamp) && grid_.sheet().empty())
    return refuse(errc::census_samples, "");
  const bool lists_hosts =
      layout_.has(Meaning::host) && (layout_.has(Meaning::rack) || layout_.has(Meaning::site));
  if (lists_hosts || given_rows_ || (has_gpus && !layout_.has(Meaning::timestamp)))
    return std::vector{layout_};
  if (row_numbers_ == no_column) return {};
  return refuse(errc::census_row_numbers, "", shortened(table_.extent.names[row_numbers_], 80));
}

/// For rows that each describe an item, with or without a quantity.
Outcome<std::vector<TableLayout>> ColumnGuesser::propose_items() const {
  const bool has_positions = std::ranges::any_of(labels_, [](const Label& one) {
    return one.has(term::position) && !one.has(term::unknown) && one.role == none;
  });
  const Columns quantities = quantity_columns(has_positions || layout_.has(Meaning::timestamp));
  const bool is_named =
      !quantities.empty() && (labels_[quantities[0]].role != none || layout_.uses(quantities[0]));
  std::vector<TableLayout> out;
  if (!is_named) {
    DAYMARK_TRY(out, propose_without_numbers());
    if (out.empty() || !layout_.has(Meaning::model)) return out;
  }
  for (const std::size_t column : quantities) {
    // In the output of nvidia-smi, every row has the number of all GPUs as "count".
    if (table_.extent.names[column] == "count" && table_.extent.names.at(0) == "name" &&
        rows_.size() > 1 && values_[column].size() == 1 &&
        values_[column].contains(std::to_string(rows_.size())))
      return std::vector{layout_};
    // A quantity beside a server's serial counts servers.
    if (!layout_.has(Meaning::model) && layout_.has(Meaning::server_serial) &&
        !layout_.uses(column))
      continue;
    TableLayout& one = *out.insert(out.end() - (is_named ? 0 : 1), layout_);
    one.all(Meaning::count).clear();
    one.all(Meaning::quantity) = {column};
  }
  return out;
}

/// A quantity counts GPUs if no other column does.
void ColumnGuesser::add_quantities(std::vector<Source>& sources, bool has_groups) const {
  const auto is_uncounted = [](std::string_view cell) {
    return read_gpu_cell(cell, true).state == GpuCell::uncounted;
  };
  if (!sources.empty() &&
      (sources[0].meaning != Meaning::count || !is_mostly(sources[0].column, is_uncounted)))
    return;
  for (const std::size_t column : quantity_columns(!sources.empty() || !has_groups)) {
    const bool is_total = labels_[column].has(term::total);
    if (has_groups || !sources.empty() || (is_total && !layout_.has(Meaning::model)))
      sources.push_back({is_total ? Meaning::total : Meaning::count, column});
  }
  const auto names_gpu = [](std::string_view cell) {
    return !read_gpu_cell(cell, false).terms.empty();
  };
  if (sources.empty() && has_groups && layout_.has(Meaning::model) &&
      count(layout_[Meaning::model], names_gpu) > 0)
    sources.push_back({Meaning::per_node, layout_[Meaning::model]});
}

/// Adds a layout for each meaning that the `columns` of the source can have beside that of `nodes`.
void ColumnGuesser::add_layouts(const Source& source, const Columns& columns, std::size_t nodes,
                                std::vector<TableLayout>& out) const {
  const bool has_nodes = nodes != no_column;
  const RowKind rows =
      has_nodes || given_rows_ == RowKind::group ? RowKind::group : RowKind::server;
  for (const Meaning meaning : {Meaning::total, Meaning::per_node}) {
    const bool is_open =
        source.meaning == Meaning::count && (meaning == Meaning::total || has_nodes);
    if (meaning != source.meaning && !is_open) continue;
    TableLayout& one = out.emplace_back(layout_);
    one.rows = rows;
    one.all(Meaning::nodes) = has_nodes ? Columns{nodes} : Columns();
    if (!one.has(meaning)) one.all(meaning) = columns;
  }
}

/// Such a table has a row each for processors, memory and GPUs, and a column with their totals.
bool ColumnGuesser::lists_components() const {
  const auto is_part = [](auto cell) { return classify_item(cell).kind == ItemKind::other_part; };
  const auto is_total = [&](std::size_t i) { return labels_[i].has_only(term::total); };
  return !given_rows_ && layout_.count() == no_column && !table_.has_label(term::any_gpu) &&
         std::ranges::any_of(columns_with(quantity), is_total) && !columns_with(per_node).empty() &&
         layout_.has(Meaning::model) && count(layout_[Meaning::model], is_part) > 1;
}

Outcome<std::vector<TableLayout>> ColumnGuesser::propose_counts() {
  if (layout_.names_gpus() || !layout_.known_export.empty()) return std::vector{layout_};
  if (given_rows_ == RowKind::gpu || lists_components()) return propose_items();
  bool are_described = false;
  std::vector<Source> sources = gpu_sources(are_described);
  const bool has_groups = given_rows_ || node_columns({}) != Columns{no_column};
  const auto is_item = [](std::string_view cell) {
    return classify_item(cell).kind != ItemKind::unknown;
  };
  if (!has_groups && are_described && !sources.empty() &&
      !table_.has_label(term::other | term::partition) && layout_.uses(sources[0].column) &&
      is_mostly(sources[0].column, is_item))
    return propose_items();
  add_quantities(sources, has_groups);
  if (sources.empty()) return propose_items();
  layout_.all(Meaning::count).clear();
  const Columns nodes = node_columns(sources);
  // Columns that are named after different models add up.
  Columns models;
  for (const auto& [meaning, column] : sources) {
    if (!type_of(table_.extent.names[column]).empty() && is_mostly(column, is_ascii_number))
      models.push_back(column);
  }
  std::vector<TableLayout> out;
  for (const Source& source : sources) {
    const Columns own =
        std::ranges::count(models, source.column) > 0 ? models : Columns{source.column};
    for (const std::size_t number : nodes)
      add_layouts(source, own, number, out);
  }
  return out;
}

}  // namespace daymark::census::internal
