// Turns the rows of a table into entries, and records what happened to each row and column.
#include <fmt/ranges.h>

#include "daymark/base/errors.h"
#include "daymark/base/input/cell_words.h"
#include "daymark/base/input/encoding.h"
#include "daymark/base/text.h"
#include "daymark/inventory/list/netbox_internal.h"
#include "daymark/inventory/list/phrases_internal.h"
#include "daymark/inventory/list/readers_internal.h"
#include "daymark/inventory/list/table/table_cell_internal.h"
#include "daymark/inventory/list/table/table_internal.h"
#include "daymark/inventory/list/vocabulary.h"

namespace daymark::census::internal {

namespace {

/// Returns the meaning of each column that the caller reads itself.
std::map<std::size_t, std::string_view> extra_columns_of(const InventoryTable& table,
                                                         const ReadOptions& options) {
  std::map<std::size_t, std::string_view> out;
  for (std::size_t i = 0; options.extra_column && i < table.extent.names.size(); ++i) {
    const std::string_view meaning = options.extra_column(table.extent.names[i]);
    if (!meaning.empty()) out.emplace(i, meaning);
  }
  return out;
}

void note_other_columns(const InventoryTable& table, const ReadOptions& options,
                        InputSummary& summary) {
  constexpr std::size_t shown = 300;
  const std::vector<std::string>& names = table.extent.names;
  std::vector<std::string_view> unused;
  const auto extra = extra_columns_of(table, options);
  for (const auto& [column, meaning] : extra)
    summary.add_column(meaning, names[column]);
  for (std::size_t i = 0; i < names.size(); ++i) {
    if (extra.contains(i)) continue;
    if (!names[i].empty() && (!table.layout.uses(i) || table.layout.has(Meaning::ignore, i)))
      unused.emplace_back(names[i]);
  }
  if (unused.empty()) return;
  summary.add_note({"unused_columns", list_phrase::table_unused_columns.format_all(shortened(
                                          fmt::format("{}", fmt::join(unused, ", ")), shown))});
}

void account_for_columns(const InventoryTable& table, const ReadOptions& options,
                         InputSummary& summary) {
  using enum Meaning;
  const std::vector<std::string>& names = table.extent.names;
  if (table.is_summary || table.extent.header == table.extent.begin) return;
  // The summary has had these names since before there were mappings.
  const auto add = [&](Meaning meaning, std::string_view name) {
    for (const std::size_t column : table.layout.all(meaning))
      summary.add_column(name.empty() ? name_of(meaning) : name, names[column]);
  };
  for (const auto& [meaning, name] :
       std::initializer_list<std::pair<Meaning, std::string_view>>{{serial, ""},
                                                                   {server_serial, "server serial"},
                                                                   {total, "count"},
                                                                   {quantity, "count"},
                                                                   {per_node, "count"},
                                                                   {nodes, "servers"},
                                                                   {date, ""}})
    add(meaning, name);
  for (const Meaning meaning : {vendor, model, type, uuid, host, site, rack, status, successor, id,
                                name, bay, role, description, remark, timestamp}) {
    if (table.layout[meaning] != table.layout[model] || meaning == model)
      add(meaning, meaning == type ? "model" : "");
  }
  note_other_columns(table, options, summary);
}

/// Returns nothing for a row that is an object of NetBox's, or is damaged.
std::optional<SkipReason> reason_of_netbox_row(const InventoryTable& table, std::size_t row) {
  const TableGrid& grid = *table.grid;
  if (grid.is_damaged(row)) return std::nullopt;
  if (grid.filled(row) <= 2 && std::ranges::any_of(grid.cells(row), is_total_label))
    return SkipReason::total;
  if (repeats_header(grid, table.extent, row)) return SkipReason::header;
  if (grid.filled(row) == 1) return SkipReason::remark;
  return is_rule_row(grid.characters(row)) ? std::optional(SkipReason::title) : std::nullopt;
}

Outcome<NetboxObject> netbox_object_of(const InventoryTable& table, std::size_t row) {
  using enum Meaning;
  const TableGrid& grid = *table.grid;
  const bool is_device = table.layout.rows != RowKind::gpu;
  // In the order of NetboxField.
  const std::array<Meaning, netbox_field_count> fields{
      id,     name, host, bay,  role,   vendor, is_device ? count : model, type, description,
      serial, uuid, site, rack, status, total,  is_device ? model : count};
  NetboxObject object{.line = grid.line(row), .is_device = is_device};
  bool is_whole = grid.width(row) <= table.extent.names.size();
  for (std::size_t i = 0; i < fields.size(); ++i) {
    const std::size_t column = table.layout[fields.at(i)];
    object.texts.at(i) = clean_value(grid.cell(row, column));
    is_whole = is_whole && (column == no_column || column < grid.width_in_file(row));
  }
  if (grid.is_damaged(row) || (is_whole && has_undecodable_bytes(object[NetboxField::serial])))
    return refuse(errc::csv_malformed, "", fmt::format("{} is damaged", grid.place(row)[0]));
  if (is_whole) return object;
  return refuse(errc::csv_malformed, "",
                fmt::format("{} has {} cells, but the header has {}", grid.place(row)[0],
                            grid.width_in_file(row), table.extent.names.size()));
}

class TableEntryWriter {
 public:
  TableEntryWriter(const InventoryTable& table, const ReadOptions& options, std::string_view site,
                   ParsedList& out)
      : table_(table), layout_(table.layout), options_(options), site_(site), out_(out) {}

  void add(const TableRow& row) {
    if (row.skipped) return skip(row, *row.skipped);
    Entry entry = entry_of(row);
    if (row.gpus() == 0 && table_.cell(row, Meaning::host).empty())
      return skip(row, SkipReason::not_accelerator);
    if (row.gpus() == 0 && entry.facts[Fact::host].empty()) return skip(row, SkipReason::no_serial);
    out_.summary.use();
    const bool has_hosts =
        layout_.rows == RowKind::group && row.names > 0 && row.unnamed % row.nodes == 0;
    // A cell that stands for several nodes is not the name of a host.
    if (layout_.rows == RowKind::group &&
        (row.nodes > 1 || read_node_cell(entry.facts[Fact::host]).number))
      entry.facts[Fact::host].clear();
    if (row.named == 0 && !has_hosts) return append_counted(row, entry);
    if (row.names == 0) return append(row, std::move(entry));
    append_each_name(row, std::move(entry), has_hosts);
  }

 private:
  void append_each_name(const TableRow& row, Entry entry, bool are_hosts) {
    entry.count = are_hosts ? row.unnamed / row.nodes : 1;
    for (const std::string& name : std::span(table_.names).subspan(row.first_name, row.names)) {
      entry.facts[are_hosts ? Fact::host : Fact::serial] = name;
      if (!name.empty()) are_hosts ? append_counted(row, entry) : append(row, entry);
    }
  }

  void skip(const TableRow& row, SkipReason reason) {
    constexpr std::size_t shown = 60;
    const TableGrid& grid = *table_.grid;
    const bool is_example = out_.summary.rows_skipped(reason) < SkippedRows::examples_max;
    out_.summary.skip(reason, {grid.line(row.row), grid.sheet()},
                      is_example ? grid.text(row.row) : "");
    const bool is_other = reason == SkipReason::not_accelerator;
    if ((!is_other && reason != SkipReason::no_serial && reason != SkipReason::unclear_serial) ||
        ++out_.passed.count > 1)
      return;
    const std::string_view model = is_other ? table_.cell(row, Meaning::model) : "";
    out_.passed = {1, grid.line(row.row),
                   shortened(model.empty() ? grid.text(row.row) : model, shown)};
  }

  Entry entry_of(const TableRow& row) {
    Entry out{table_.grid->line(row.row), row.named > 0 ? 1 : row.unnamed, {}};
    for (std::size_t i = 0; i < fact_count; ++i) {
      const std::string_view cell =
          static_cast<Fact>(i) == Fact::serial ? "" : table_.cell(row, static_cast<Meaning>(i));
      // Most values repeat in the next row, and cleaning them is slow.
      auto& [written, value] = last_values_.at(i);
      if (std::exchange(written, cell) != cell) value = clean_value(cell);
      if (!cell.empty()) out.facts.texts[i] = value;
    }
    if (!row.has_uuid || row.names > 1) out.facts[Fact::uuid].clear();
    if (out.facts[Fact::host].empty()) out.facts[Fact::host] = options_.host;
    if (out.facts[Fact::site].empty()) out.facts[Fact::site] = site_;
    return out;
  }

  /// A count such as "4x A100 + 2x T4" becomes one entry for each model. A stocktake needs one
  /// entry for each server instead.
  void append_counted(const TableRow& row, Entry entry) {
    const std::size_t column = layout_.count();
    const std::string_view text = table_.count_cell(row);
    const GpuCell gpus =
        entry.count == 0 || is_ascii_number(text) ? GpuCell() : read_gpu_cell(text, true);
    const bool has_own_model =
        table_.is_about_gpus(Meaning::model) && layout_[Meaning::model] != column;
    const bool is_split = gpus.terms.size() > 1 && !options_.with_details && gpus.count > 0 &&
                          entry.count % gpus.count == 0;
    const std::uint32_t factor = is_split ? entry.count / gpus.count : 0;
    for (const GpuCell::Term& one :
         std::span(gpus.terms).first(is_split || gpus.terms.size() == 1 ? gpus.terms.size() : 0)) {
      if (one.count > 0 && !one.model.empty() && (is_split || !has_own_model))
        entry.facts[Fact::model] = one.model;
      if (is_split) append(row, {entry.line, one.count * factor, entry.facts});
    }
    if (!is_split) append(row, std::move(entry));
  }

  void append(const TableRow& row, Entry entry) {
    EntryDetails details;
    if (options_.with_details) {
      details = {table_.grid->sheet(), row.named > 0 ? "" : table_.chassis(row),
                 note_of(row, entry.facts[Fact::serial])};
    }
    for (const auto& [column, meaning] : extra_)
      details.extra[meaning] += table_.grid->cell(row.row, column);
    if (options_.extra_column) details.server = table_.chassis(row);
    add_entry(std::move(entry), std::move(details), options_, out_);
  }

  /// Returns the cells that are not the serial, model or site, with the names of their columns.
  [[nodiscard]] std::string note_of(const TableRow& row, std::string_view serial) const {
    constexpr std::size_t size_max = 2048;
    const std::vector<std::string>& names = table_.extent.names;
    std::string out;
    for (std::size_t i = 0; i < names.size() && out.size() < size_max; ++i) {
      const std::string_view cell = table_.grid->cell(row.row, i);
      const bool is_serial = layout_.has(Meaning::serial, i);
      if (is_serial && layout_.all(Meaning::serial).size() > 1 && !serial.empty() &&
          !names[i].empty() && cell.contains(serial))
        out.insert(0, "; " + names[i]);
      const bool is_taken = is_serial || extra_.contains(i) || i == layout_[Meaning::model] ||
                            i == layout_[Meaning::site] ||
                            (i == layout_[Meaning::server_serial] && row.named == 0);
      if (!is_taken && !cell.empty())
        out.append("; ").append(names[i]).append(names[i].empty() ? "" : ": ").append(cell);
    }
    return sanitise(utf8_prefix(std::string_view(out).substr(std::min(out.size(), 2UZ)), size_max),
                    {.replacement = ' '});
  }

  const InventoryTable& table_;
  const TableLayout& layout_;
  const ReadOptions& options_;
  std::string_view site_;
  ParsedList& out_;
  std::map<std::size_t, std::string_view> extra_ = extra_columns_of(table_, options_);
  std::array<std::pair<std::string_view, std::string>, fact_count> last_values_;
};

}  // namespace

void add_table_entries(const InventoryTable& table, const ReadOptions& options,
                       std::string_view site, ParsedList& out) {
  account_for_columns(table, options, out.summary);
  TableEntryWriter writer(table, options, site, out);
  for (const TableRow& row : table.rows)
    writer.add(row);
}

Outcome<void> add_netbox_rows(const InventoryTable& table, const ReadOptions& options,
                              ParsedList& out) {
  const TableGrid& grid = *table.grid;
  account_for_columns(table, options, out.summary);
  NetboxCollector collector(options, out);
  for (std::size_t row = table.extent.begin; row < table.extent.end; ++row) {
    if (const std::optional<SkipReason> reason = reason_of_netbox_row(table, row)) {
      out.summary.skip(*reason, {grid.line(row), grid.sheet()}, grid.text(row));
      continue;
    }
    DAYMARK_TRY(const NetboxObject object, netbox_object_of(table, row));
    DAYMARK_CHECK(collector.add(object));
  }
  collector.finish();
  for (EntryDetails& details : out.details)
    if (details.sheet.empty()) details.sheet = grid.sheet();
  return {};
}

}  // namespace daymark::census::internal
