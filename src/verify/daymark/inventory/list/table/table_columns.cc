#include <unordered_map>

#include <fmt/ranges.h>

#include "daymark/base/input/cell_words.h"
#include "daymark/base/text.h"
#include "daymark/inventory/list/errors.h"
#include "daymark/inventory/list/table/table_cell_internal.h"
#include "daymark/inventory/list/table/table_internal.h"
#include "daymark/inventory/list/tool_text_internal.h"
#include "daymark/inventory/list/vocabulary.h"

namespace daymark::census::internal {

namespace {

bool is_gpu_description(std::string_view cell) {
  return classify_item(cell).kind == ItemKind::accelerator &&
         (!has_ascii_digit(cell) || !type_of(cell).empty());
}

bool is_gpu_uuid_cell(std::string_view cell) {
  constexpr std::size_t size_min = 20;
  return cell.size() >= size_min && starts_with_ignore_case(cell, "gpu-");
}

}  // namespace

bool is_identifier_cell(std::string_view cell) {
  return has_ascii_digit(cell) && !cell.contains(' ') && is_printable_ascii(cell) &&
         !trim(cell, "0123456789.,").empty();
}

std::string list_of_columns(const std::vector<std::string>& names) {
  constexpr std::size_t shown = 300;
  std::vector<std::string> filled = names;
  std::erase(filled, std::string());
  return "the columns are: " + shortened(fmt::format("{}", fmt::join(filled, ", ")), shown);
}

ColumnGuesser::ColumnGuesser(InventoryTable& table, const TableMapping& given,
                             const ReadOptions& options)
    : table_(table),
      grid_(*table.grid),
      labels_(table.labels),
      given_rows_(given.rows),
      prefers_halls_(options.with_details),
      values_(table.extent.names.size()) {
  constexpr std::size_t rows_max = 5000;
  constexpr std::size_t values_max = 400;
  const TableExtent& extent = table.extent;
  for (std::size_t row = extent.begin; row < extent.end && rows_.size() < rows_max; ++row) {
    if (grid_.is_damaged(row) || is_rule_row(grid_.characters(row)) ||
        repeats_header(grid_, extent, row) || std::ranges::any_of(grid_.cells(row), is_total_label))
      continue;
    rows_.push_back(row);
    for (std::size_t i = 0; i < values_.size(); ++i) {
      if (values_[i].size() < values_max && !is_placeholder_cell(grid_.cell(row, i)))
        ++values_[i][grid_.cell(row, i)];
    }
  }
  labels_.clear();
  for (std::size_t i = 0; i < values_.size(); ++i)
    labels_.push_back(label_of(extent.names[i]));
  for (std::size_t i = 0; i < values_.size(); ++i)
    labels_[i].role = role_by_cells(i);
  for (const auto& [meaning, name] : given.columns) {
    given_[static_cast<std::size_t>(meaning)] = true;
    const std::size_t column = find_named_column(extent.names, name);
    if (column < values_.size() && !layout_.has(meaning, column))
      layout_.all(meaning).push_back(column);
  }
  ignore_extra_columns(options);
  layout_.counts_unrecognised = given.counts_unrecognised.value_or(false);
  layout_.adds_repeats = given.adds_repeats.value_or(false);
  layout_.known_export = given.known_export;
}

void ColumnGuesser::ignore_extra_columns(const ReadOptions& options) {
  for (std::size_t i = 0; options.extra_column && i < values_.size(); ++i) {
    if (!layout_.uses(i) && !options.extra_column(table_.extent.names[i]).empty())
      layout_.all(Meaning::ignore).push_back(i);
  }
}

Columns ColumnGuesser::columns_with(ColumnRole role, ColumnSubject last) const {
  Columns out;
  for (std::size_t i = 0; i < labels_.size(); ++i) {
    // A count may name the model too, and a list of nodes their hosts.
    const bool is_shared =
        (role == model || role == host) && !layout_.has(Meaning::ignore, i) &&
        (layout_.count() == i || layout_.has(Meaning::nodes, i) || layout_.has(Meaning::count, i));
    if (labels_[i].role == role && labels_[i].subject <= last && (is_shared || !layout_.uses(i)))
      out.push_back(i);
  }
  std::ranges::stable_sort(out, {}, [&](std::size_t i) {
    return std::tuple(labels_[i].rank >= Label::impure && role != serial, labels_[i].subject,
                      labels_[i].rank);
  });
  return out;
}

std::unexpected<Failure> ColumnGuesser::ambiguous() const {
  return refuse(errc::census_columns, "", list_of_columns(table_.extent.names));
}

/// True for numbers that count up from 0 or 1.
bool ColumnGuesser::has_row_numbers(std::size_t column) const {
  std::set<std::uint32_t> numbers;
  for (const auto& [text, rows] : values_[column])
    if (const auto number = parse_digits(text)) numbers.insert(*number);
  return numbers.size() > 1 && *numbers.begin() <= 1 && is_mostly(column, is_ascii_number) &&
         *numbers.rbegin() - *numbers.begin() + 1 == numbers.size();
}

/// True if many cells of the column `keys` repeat with another value in the column `values`.
bool ColumnGuesser::has_repeated_keys(std::size_t keys, std::size_t values) const {
  std::unordered_map<std::string_view, std::string_view> first_values;
  std::size_t rows = 0;
  bool has_other_value = false;
  for (const std::size_t row : rows_) {
    const std::string_view key = keys == no_column ? grid_.host(row) : grid_.cell(row, keys);
    const std::string_view value = grid_.cell(row, values);
    if (key.empty() || !has_ascii_digit(value)) continue;
    ++rows;
    has_other_value |= first_values.try_emplace(key, value).first->second != value;
  }
  return has_other_value && 3 * (rows - first_values.size()) >= rows;
}

/// Returns nothing unless the cells decide whether the column identifies GPUs.
std::optional<ColumnRole> ColumnGuesser::identifying_role(std::size_t column) {
  const Label& label = labels_[column];
  const ColumnRole role = label.role;
  const bool is_open = role == serial || role == possible_serial || role == bare_gpu ||
                       role == gpu_count || table_.extent.header == table_.extent.begin;
  if (is_open && role != possible_serial && is_mostly(column, is_gpu_uuid_cell)) return uuid;
  if (is_open && is_mostly(column, has_long_serials)) return serial;
  if (role == uuid && label.rank >= Label::impure && !is_mostly(column, is_gpu_uuid_cell))
    return none;
  const bool is_free_slot =
      values_[column].empty() && label.is_about_gpus() && label.has(term::digits);
  if (role == possible_serial) return is_free_slot ? serial : none;
  if (role == serial && label.subject != ColumnSubject::server &&
      count(column, is_identifier_cell) == 0 && values_[column].contains("1") &&
      (values_[column].contains("2") || values_[column].contains("0"))) {
    row_numbers_ = column;
    return none;
  }
  return std::nullopt;
}

/// A column such as "GPU" has models, counts or indexes.
ColumnRole ColumnGuesser::role_of_gpu_column(std::size_t column) {
  Label& label = labels_[column];
  const auto names_model = [](std::string_view cell) {
    return std::ranges::any_of(read_gpu_cell(cell, false).terms,
                               [](const GpuCell::Term& one) { return !one.model.empty(); });
  };
  if (label.role == gpu_count && count(column, names_model) == 0) return gpu_count;
  label.rank = Label::impure - 1;
  const auto is_number = [](std::string_view cell) {
    const GpuCell gpus = read_gpu_cell(cell, true);
    return gpus.terms.empty() && gpus.state != GpuCell::uncounted;
  };
  if (!is_mostly(column, is_number)) return model;
  // An index counts up from 0 or 1, and starts again for each host.
  const Columns hosts = columns_with(host);
  const bool is_index = label.role == bare_gpu && has_row_numbers(column) &&
                        (hosts.empty() || has_repeated_keys(hosts[0], column));
  if (is_index) label.terms = term::position;
  return is_index ? none : gpu_count;
}

ColumnRole ColumnGuesser::role_by_cells(std::size_t column) {
  if (const std::optional<ColumnRole> role = identifying_role(column)) return *role;
  const Label& label = labels_[column];
  const ColumnRole role = label.role;
  // "Item" is a model in some tables and a row number in others.
  if (role == model && has_row_numbers(column)) return none;
  if (role == quantity && label.has(term::on_hand) && !is_mostly(column, is_ascii_number) &&
      !label.has(term::count))
    return none;
  if (role == servers &&
      !is_mostly(column, [](auto cell) { return read_node_cell(cell).number.has_value(); }))
    return host;
  return role == bare_gpu || role == gpu_count ? role_of_gpu_column(column) : role;
}

/// The first and last serial of a range are ignored if there is a quantity.
Outcome<void> ColumnGuesser::drop_serial_range() {
  const Columns all =
      is_given(Meaning::serial) ? layout_.all(Meaning::serial) : columns_with(serial);
  const auto differ = [&](std::uint64_t end) {
    return labels_[all[0]].has(end) != labels_[all[1]].has(end);
  };
  if (all.size() != 2 || !differ(term::first) || !differ(term::last)) return {};
  if (is_given(Meaning::serial) ||
      columns_with(quantity).size() + columns_with(gpu_count).size() == 0) {
    return refuse(errc::census_range, "",
                  list_of_columns({table_.extent.names[all[0]], table_.extent.names[all[1]]}));
  }
  labels_[all[0]].role = labels_[all[1]].role = none;
  return {};
}

/// Returns the most reliable first.
Columns ColumnGuesser::likely_serials() const {
  Columns found = columns_with(serial, ColumnSubject::card);
  const auto is_empty = [&](std::size_t i) { return values_[i].empty(); };
  if (found.empty() || (columns_with(gpu_count).empty() && std::ranges::all_of(found, is_empty)))
    found = columns_with(serial, ColumnSubject::none);
  // A column such as "Serial checked" is left out if others have serials.
  const auto has_codes = [&](std::size_t i) {
    return count(i, has_long_serials) + count(i, is_identifier_cell) > 0;
  };
  if (std::ranges::any_of(found, has_codes)) {
    std::erase_if(found,
                  [&](std::size_t i) { return !has_codes(i) && !labels_[i].has(term::digits); });
  }
  return found;
}

Outcome<void> ColumnGuesser::choose_serials() {
  DAYMARK_CHECK(drop_serial_range());
  Columns found = likely_serials();
  if (is_given(Meaning::serial) || found.empty()) return {};
  Columns& out = layout_.all(Meaning::serial);
  const auto is_empty = [&](std::size_t i) { return values_[i].empty(); };
  const std::size_t best = found[0];
  std::erase_if(found, [&](std::size_t i) { return labels_[i].subject != labels_[best].subject; });
  std::ranges::sort(found);
  const auto family = [&](std::size_t i) {
    std::string name = spelling_key(table_.extent.names[i]);
    std::erase_if(name, [](char c) { return c >= '0' && c <= '9'; });
    // Two columns with the same name may be a server's and a GPU's.
    const bool is_plain = labels_[i].is_about_gpus() || labels_[i].has(term::digits) || is_empty(i);
    return std::pair(name, is_plain ? 0 : values_[i].begin()->first.size());
  };
  for (const std::size_t column : found) {
    if (family(column) != family(best) &&
        (!is_empty(column) || family(column).first != family(best).first))
      return ambiguous();
    out.push_back(column);
    // Unnamed columns to the right continue it, as below a merged header cell.
    for (std::size_t i = column + 1; i < labels_.size() && table_.extent.names[i].empty() &&
                                     !table_.extent.names[column].empty();
         ++i)
      if (count(i, has_long_serials) > 0 && !layout_.uses(i)) out.push_back(i);
  }
  return {};
}

void ColumnGuesser::choose(Meaning meaning, ColumnRole role, ColumnSubject last) {
  const Columns found = columns_with(role, last);
  if (!is_given(meaning) && !layout_.has(meaning) && !found.empty())
    layout_.all(meaning) = {found[0]};
}

void ColumnGuesser::choose_facts() {
  choose(Meaning::vendor, vendor, ColumnSubject::server);
  choose(Meaning::uuid, uuid, ColumnSubject::none);
  choose(Meaning::host, host);
  choose(Meaning::rack, rack);
  choose(Meaning::status, status, ColumnSubject::server);
  choose(Meaning::successor, successor);
  choose(Meaning::timestamp, timestamp);
  choose(Meaning::remark, remark);
  const Columns sites = columns_with(site);
  if (prefers_halls_ || sites.empty() || labels_[sites[0]].rank > 0) choose(Meaning::site, hall);
  choose(Meaning::site, site);
  Columns others = columns_with(serial, ColumnSubject::server);
  std::erase_if(others, [&](std::size_t i) { return labels_[i].is_about_gpus(); });
  if (!others.empty() && !is_given(Meaning::server_serial))
    layout_.all(Meaning::server_serial) = {others.back()};
}

/// "Name" is the host in an asset list, and the model elsewhere.
bool ColumnGuesser::has_hosts(std::size_t column) const {
  const auto is_host = [](std::string_view cell) {
    return is_identifier_cell(cell) && classify_item(cell).type.size() != cell.size() &&
           (cell.size() != 4 || !is_serial_label(cell));
  };
  const auto has_ranges = [](std::string_view cell) {
    return cell.contains('[') && !read_node_cell(cell).hosts.empty();
  };
  const bool may_be_host =
      labels_[column].role == name &&
      (layout_.has(Meaning::model) || !layout_.names_gpus() || layout_.has(Meaning::server_serial));
  return (may_be_host && is_mostly(column, is_host) && !is_mostly(column, is_gpu_description)) ||
         count(column, has_ranges) > 0;
}

bool ColumnGuesser::has_descriptions(std::size_t column) const {
  const auto is_unknown = [](std::string_view cell) {
    return classify_item(cell).kind == ItemKind::unknown;
  };
  return count(column, is_gpu_description) > 0 &&
         !labels_[column].has(term::partition | term::other) && !is_mostly(column, is_unknown);
}

void ColumnGuesser::choose_descriptions() {
  choose(Meaning::model, model, ColumnSubject::server);
  Columns roles = columns_with(model, ColumnSubject::server);
  std::ranges::copy(columns_with(category, ColumnSubject::server), std::back_inserter(roles));
  for (const std::size_t column : roles) {
    const Meaning meaning = layout_.has(Meaning::model) ? Meaning::role : Meaning::model;
    if (!is_given(meaning) && !layout_.uses(column)) layout_.all(meaning).push_back(column);
  }
  Columns texts = columns_with(description, ColumnSubject::server);
  for (std::size_t i = 0; i < labels_.size(); ++i) {
    if (layout_.uses(i) || (labels_[i].role != name && labels_[i].role != none)) continue;
    if (!layout_.has(Meaning::host) && !is_given(Meaning::host) && has_hosts(i)) {
      layout_.all(Meaning::host) = {i};
    } else if (labels_[i].role == name) {
      texts.insert(texts.begin(), i);
    } else if (has_descriptions(i)) {
      texts.push_back(i);
    }
  }
  choose_texts(texts);
}

void ColumnGuesser::choose_texts(const Columns& texts) {
  if (!is_given(Meaning::description)) layout_.all(Meaning::description) = texts;
  if (!layout_.has(Meaning::model) && !is_given(Meaning::model) && !texts.empty())
    layout_.all(Meaning::model) = {texts[0]};
}

/// True if the table has one serial per row and a number of GPUs beside it.
bool ColumnGuesser::lists_servers() const {
  const std::size_t serials = layout_[Meaning::serial];
  ItemClassifier classifier;
  std::size_t rows = 0;
  std::size_t gpu_rows = 0;
  bool has_several = false;
  for (const std::size_t row : rows_) {
    const std::string_view text = grid_.cell(row, serials);
    const SerialCell cell = read_serial_cell(text).value_or(SerialCell());
    if ((cell.serials.empty() && !is_letters_only_serial(text)) || grid_.is_copy(row, serials))
      continue;
    ++rows;
    const GpuCell gpus = read_gpu_cell(grid_.cell(row, layout_.count()), true);
    const bool has_count = gpus.count > 0 || grid_.cell(row, layout_.count()) == "0";
    const std::string_view item = grid_.cell(row, layout_[Meaning::model]);
    const bool has_host = !grid_.cell(row, layout_[Meaning::host]).empty();
    const ItemKind kind = classifier.classify(item).kind;
    const bool is_loose =
        !has_count && !has_host && (item.empty() || kind == ItemKind::accelerator);
    if (is_loose || cell.serials.size() > 1 || grid_.is_copy(row, layout_.count())) ++gpu_rows;
    has_several |= has_count && (gpus.count != 1 || kind == ItemKind::server);
    if (layout_.has(Meaning::quantity) && (!has_host || gpus.count == 1)) return false;
  }
  return has_several && 2 * gpu_rows < rows;
}

/// Such a count is only compared with the serials, unless it shows that they are those of servers.
void ColumnGuesser::choose_count_beside_serials() {
  bool are_described = false;
  const std::vector<Source> sources = gpu_sources(are_described);
  const Columns quantities = quantity_columns(true);
  if (layout_.count() == no_column && sources.size() == 1 && !are_described) {
    layout_.all(Meaning::total) = {sources[0].column};
  } else if (layout_.count() == no_column && quantities.size() == 1 &&
             !is_given(Meaning::quantity) &&
             !labels_[quantities[0]].has_only(term::total | term::number)) {  // It may be a price.
    layout_.all(Meaning::quantity) = quantities;
  }
  layout_.all(Meaning::count).clear();
  if (!layout_.has(Meaning::serial) || labels_[layout_[Meaning::serial]].is_about_gpus()) return;
  table_.hosts_repeat = has_repeated_keys(layout_[Meaning::host], layout_[Meaning::serial]);
  const bool may_be_servers = !given_rows_ && !is_given(Meaning::serial) && !table_.hosts_repeat &&
                              layout_.count() != no_column &&
                              !layout_.has(Meaning::server_serial) && !layout_.has(Meaning::uuid);
  if (given_rows_.value_or(RowKind::gpu) == RowKind::gpu && !(may_be_servers && lists_servers()))
    return;
  layout_.all(Meaning::server_serial) = std::exchange(layout_.all(Meaning::serial), {});
  if (layout_.count() != no_column && !layout_.has(Meaning::per_node))
    layout_.all(Meaning::total) = {layout_.count()};
  layout_.all(Meaning::quantity).clear();
}

Outcome<void> ColumnGuesser::choose_identities() {
  if (!layout_.known_export.empty()) {
    layout_.rows = given_rows_.value_or(RowKind::gpu);
    table_.hosts_repeat = has_repeated_keys(layout_[Meaning::host], layout_[Meaning::serial]);
    return {};
  }
  DAYMARK_CHECK(choose_serials());
  choose_facts();
  choose_descriptions();
  if (layout_.names_gpus()) choose_count_beside_serials();
  return {};
}

Outcome<std::vector<TableLayout>> propose_layouts(InventoryTable& table, const TableMapping& given,
                                                  const ReadOptions& options) {
  ColumnGuesser guesser(table, given, options);
  DAYMARK_CHECK(guesser.choose_identities());
  return guesser.propose_counts();
}

}  // namespace daymark::census::internal
