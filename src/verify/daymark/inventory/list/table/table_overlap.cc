// Keeps GPUs that a file lists for several dates, partitions, tables or sheets from counting twice.
#include <map>
#include <unordered_map>
#include <unordered_set>

#include <fmt/format.h>

#include "daymark/base/input/unicode_nfc.h"
#include "daymark/base/shell.h"
#include "daymark/base/text.h"
#include "daymark/inventory/list/errors.h"
#include "daymark/inventory/list/phrases_internal.h"
#include "daymark/inventory/list/table/table_cell_internal.h"
#include "daymark/inventory/list/table/table_internal.h"
#include "daymark/inventory/list/tool_text_internal.h"
#include "daymark/inventory/list/vocabulary.h"

namespace daymark::census::internal {

namespace {

/// Returns the cells that identify the row's GPUs. Counts are left out, because they may change
/// with the date.
std::string subject_of_row(const InventoryTable& table, const TableRow& row, std::size_t dates) {
  using enum Meaning;
  std::string out;
  for (std::size_t i = 0; i < table.labels.size(); ++i) {
    const std::string_view cell = table.cell(row, i);
    const auto is = [&](Meaning meaning) { return table.layout[meaning] == i; };
    const bool is_key = is(host) || is(server_serial) ||
                        table.labels[i].has(term::document | term::team | term::partition) ||
                        ((is(site) || is(model) || is(rack)) && !is_ascii_number(cell)) ||
                        (is_identifier_cell(cell) && cell[0] > '9' && !read_date(cell, true));
    if (is_key && i != dates && i != table.layout.count()) out.append(cell).append("\n");
  }
  return to_nfc(out);
}

bool is_date_text(std::string_view text) {
  return read_date(text, true) || read_date(text, false);
}

/// Serials are compared without letter case, punctuation and leading zeros.
std::string repetition_key(std::string_view serial) {
  std::string out = is_ascii_number(serial) ? std::string(serial) : normal_words(serial);
  return out.erase(0, out.find_first_not_of('0'));
}

/// Returns the UUID of the row's only GPU, or the serial of the server whose GPUs it counts.
std::string identifier_of_row(const InventoryTable& table, const TableRow& row) {
  // Two GPUs on one board share a serial, but not a UUID.
  if (row.has_uuid && row.names <= 1) return std::string(table.cell(row, Meaning::uuid));
  return row.named == 0 && !table.layout.has(Meaning::serial) ? table.chassis(row) : "";
}

template <class Keep>
void keep_serials(InventoryTable& table, TableRow& row, const Keep& keep) {
  for (std::string& serial : std::span(table.names).subspan(row.first_name, row.names)) {
    if (keep(row, repetition_key(serial), serial)) continue;
    serial.clear();
    if (--row.named == 0) row.skipped = SkipReason::duplicate;
  }
}

/// Calls `keep` with a key and a name for each GPU or server that has an identifier, and leaves out
/// those for which it returns false.
template <class Keep>
void keep_identified(InventoryTable& table, const Keep& keep) {
  for (TableRow& row : table.rows) {
    if (row.gpus() == 0) continue;
    const std::string own = identifier_of_row(table, row);
    const std::string type(row.has_uuid ? "" : row.type);
    if (!own.empty() && !keep(row, repetition_key(own) + type, own))
      row.skipped = SkipReason::duplicate;
    if (own.empty() && row.named > 0) keep_serials(table, row, keep);
  }
}

enum class TableDetail : std::uint8_t { gpus, machines, models, summary };

TableDetail detail_of_table(const InventoryTable& table) {
  if (std::ranges::any_of(table.rows,
                          [](const TableRow& row) { return !row.skipped && row.named > 0; }))
    return TableDetail::gpus;
  if (label_of(table.grid->sheet()).has(term::summary | term::total)) return TableDetail::summary;
  return table.layout.has(Meaning::host) || table.layout.has(Meaning::server_serial)
             ? TableDetail::machines
             : TableDetail::models;
}

/// The machines whose GPUs are listed one by one.
struct DetailedMachines {
  std::unordered_set<std::string> names = {};  ///< Hosts and serials.
  bool have_hosts = true;
  bool have_serials = true;

  void add(const InventoryTable& table) {
    if (std::ranges::all_of(table.rows, [&](const TableRow& row) {
          return row.gpus() == 0 || is_spare_row(table, row);
        }))
      return;
    have_hosts = have_hosts && table.layout.has(Meaning::host);
    have_serials = have_serials && table.layout.has(Meaning::server_serial);
    for (const TableRow& row : table.rows) {
      if (row.gpus() > 0) {
        names.insert(
            {normal_host(table.cell(row, Meaning::host)), normal_host(table.chassis(row))});
      }
    }
    names.erase("");
  }

  /// Returns the number of GPUs that are no longer counted. If the tables have no column in common,
  /// a machine is taken to be among the detailed ones.
  std::uint64_t drop_counts(InventoryTable& table, bool has_machines) const {
    std::uint64_t dropped = 0;
    for (TableRow& row : table.rows) {
      const bool is_group = table.layout.rows == RowKind::group && row.names > 0;
      const std::string host =
          normal_host(is_group ? table.names[row.first_name] : table.cell(row, Meaning::host));
      const std::string serial = normal_host(table.chassis(row));
      const bool can_tell = (have_hosts && !host.empty()) || (have_serials && !serial.empty());
      if (row.skipped ||
          (has_machines && can_tell && !names.contains(host) && !names.contains(serial)))
        continue;
      dropped += std::exchange(row.unnamed, 0);
      if (!has_machines || host.empty()) row.skipped = SkipReason::total;
    }
    table.is_summary = table.is_summary || dropped > 0;
    return dropped;
  }
};

/// A sheet that has only counts, by host, site and model.
struct CountedSheet {
  std::vector<InventoryTable*> tables;
  std::map<std::string, std::uint64_t> counts;
  std::uint64_t gpus = 0;
  bool has_hosts = false;
};

std::map<std::string, CountedSheet> counted_sheets_of(std::span<InventoryTable> tables) {
  std::map<std::string, CountedSheet> out;
  for (InventoryTable& table : tables) {
    if (table.layout.names_gpus() || table.layout.has(Meaning::server_serial) ||
        table.gpus() == 0 ||
        label_of(table.grid->sheet()).has(term::hall | term::summary | term::total))
      continue;
    CountedSheet& sheet = out[table.grid->sheet()];
    sheet.tables.push_back(&table);
    sheet.gpus += table.gpus();
    sheet.has_hosts = sheet.has_hosts || table.layout.has(Meaning::host);
    for (const TableRow& row : table.rows) {
      if (row.gpus() == 0) continue;
      const std::string_view model = row.type.empty() ? table.cell(row, Meaning::model) : row.type;
      sheet.counts[fmt::format("{}\n{}\n{}", table.cell(row, Meaning::host),
                               table.cell(row, Meaning::site), model)] += row.gpus();
    }
  }
  return out;
}

/// Sheets of different kinds may be versions of one list. "Invoice 1" and "Invoice 2" have one
/// kind.
std::string version_of_sheet(const std::string& name) {
  if (is_date_text(name) || label_of(name).has(term::copy)) return name;
  return label_of(name).has(term::document) ? std::string(trim(spelling_key(name), "0123456789-"))
                                            : "";
}

void skip_copied_sheet(CountedSheet& sheet) {
  sheet.gpus = 0;
  for (InventoryTable* const table : sheet.tables) {
    table->is_copy = true;
    for (TableRow& row : table->rows)
      row.skipped = row.skipped.value_or(SkipReason::duplicate);
  }
}

/// True if the same GPUs have several dates in the column.
bool has_snapshots_in(const InventoryTable& table, std::size_t column) {
  const ColumnRole role = table.labels[column].role;
  const bool is_named = role == ColumnRole::date || role == ColumnRole::timestamp;
  std::unordered_map<std::string, std::string_view> dates;
  std::string_view date;  // It may be written only in the first row of its group.
  for (const TableRow& row : table.rows) {
    if (row.gpus() == 0) continue;
    const std::string_view own = table.cell(row, column);
    if (!own.empty() && !is_named && own != date && !is_date_text(own)) return false;
    if (!own.empty()) date = own;
    if (!date.empty() &&
        dates.try_emplace(subject_of_row(table, row, column), date).first->second != date)
      return true;
  }
  return false;
}

bool has_snapshots_below_headings(const InventoryTable& table) {
  std::unordered_map<std::string, std::string_view> dates;
  std::string_view date;
  for (const TableRow& row : table.rows) {
    const std::string_view text = table.grid->characters(row.row);
    if (row.skipped && table.grid->filled(row.row) == 1 && !label_of(text).has(term::event) &&
        (text.contains("20") || is_date_text(text)))
      date = text;
    if (row.gpus() > 0 &&
        dates.try_emplace(subject_of_row(table, row, no_column), date).first->second != date)
      return true;
  }
  return false;
}

/// Returns the rows with the latest date, or none if a date is incomplete.
std::set<std::uint32_t> rows_of_latest_date(const InventoryTable& table, bool is_day_first,
                                            const ZoneOffset& zone) {
  std::map<Millis, std::set<std::uint32_t>> rows;
  std::optional<CellDate> date;
  for (const TableRow& row : table.rows) {
    if (row.gpus() == 0 && (row.skipped || !row.stated)) continue;
    const std::string_view cell = table.cell(row, Meaning::date);
    if (!cell.empty()) date = read_date(cell, is_day_first, zone);
    const auto time = is_ascii_number(cell) ? TimeParser(zone).read(cell) : std::nullopt;
    if (time) date = CellDate{*time};
    if (!date || !date->has_year) return {};
    rows[date->start].insert(row.row);
  }
  return rows.empty() ? std::set<std::uint32_t>() : rows.rbegin()->second;
}

/// Finds the nodes that several rows list with the same GPUs.
class RepeatedNodes {
 public:
  explicit RepeatedNodes(InventoryTable& table)
      : table_(table), has_partitions_(table.has_label(term::partition)) {}

  void settle(TableRow& row) {
    const std::string_view model = row.type.empty() ? table_.cell(row, Meaning::model) : row.type;
    gpus_ = {has_partitions_ ? type_of(model) : ascii_lower(model), row.unnamed / row.nodes};
    if (row.names == 0) return settle_unnamed(row, model);
    for (std::string& host : std::span(table_.names).subspan(row.first_name, row.names)) {
      if (!is_left_out(row, host)) continue;
      host.clear();
      row.unnamed -= gpus_.count;
      if (--row.nodes == 0) row.skipped = SkipReason::duplicate;
    }
  }

  [[nodiscard]] bool exist() const { return exist_; }

  [[nodiscard]] const NotedRows& conflicts() const { return conflicts_; }

 private:
  struct NodeGpus {
    std::string model;
    std::uint32_t count = 0;
  };

  /// Partitions with equal nodes may have the same ones. Rows of one GPU are its host's slots.
  void settle_unnamed(TableRow& row, std::string_view model) {
    std::string name(table_.cell(row, Meaning::host));
    if (!has_partitions_ && (row.nodes > 1 || row.unnamed == 1 || name.empty())) return;
    if (row.nodes > 1 || !has_ascii_digit(name)) {
      if (has_partitions_) name = fmt::format("{} {} {}", row.nodes, gpus_.count, model);
      for (std::size_t i = 0; i < table_.labels.size(); ++i)
        if (table_.labels[i].has(term::other)) name += table_.cell(row, i);
    }
    if (is_left_out(row, name)) row.skipped = SkipReason::duplicate;
  }

  /// Partitions share nodes, and one that names no model means the same GPUs as the others.
  bool is_left_out(const TableRow& row, const std::string& host) {
    std::string key =
        ascii_lower(to_nfc(fmt::format("{}\n{}", host, table_.cell(row, Meaning::site))));
    const auto first = seen_.find(key);
    const bool is_alike =
        has_partitions_ && first != seen_.end() &&
        (first->second.model == gpus_.model || first->second.model.empty() || gpus_.model.empty());
    const bool is_like_first = is_alike && first->second.count == gpus_.count;
    if (is_alike && !is_like_first) conflicts_.add(table_, row);
    if (has_partitions_) seen_.try_emplace(key, gpus_);
    key += fmt::format("\n{}\n{}", gpus_.model, gpus_.count);
    const bool is_repeated = !listed_.insert(std::move(key)).second || is_like_first;
    exist_ = exist_ || is_repeated;
    return is_repeated && !table_.layout.adds_repeats;
  }

  InventoryTable& table_;
  bool has_partitions_;
  std::unordered_map<std::string, NodeGpus> seen_;  ///< As the first partition has each node.
  std::unordered_set<std::string> listed_;          ///< The nodes with their models and counts.
  NodeGpus gpus_;                                   ///< Those of each node in the current row.
  NotedRows conflicts_;
  bool exist_ = false;
};

using NamedSheet = std::pair<const std::string, CountedSheet>;

/// Leaves out `other` if it is a copy of `one`. Returns true if it may be one.
bool compare_sheets(const NamedSheet& one, NamedSheet& other, InputSummary& summary) {
  const std::string first = version_of_sheet(one.first);
  const std::string second = version_of_sheet(other.first);
  const bool are_equal = one.second.counts == other.second.counts;
  if (are_equal && (first != second || one.second.has_hosts)) {
    skip_copied_sheet(other.second);
    summary.add_note(
        {"sheet_repeated", list_phrase::table_sheet_repeated.format_all(other.first, one.first)});
    return false;
  }
  return other.second.gpus > 0 &&
         (are_equal || (first != second && !first.empty() && !second.empty()));
}

TableReading reading_without(std::span<const InventoryTable> tables,
                             const std::set<std::string>& sheets) {
  TableReading out;
  for (const InventoryTable& table : tables) {
    const std::string& sheet = table.grid->sheet();
    if (table.is_copy || sheets.contains(sheet)) continue;
    out.gpus += table.gpus();
    out.arithmetic +=
        fmt::format("{}{} ({})", out.arithmetic.empty() ? "" : " + ", table.gpus(), sheet);
    out.options += fmt::format("{}--sheet {}", out.options.empty() ? "" : " ", shell_quoted(sheet));
  }
  return out;
}

/// Leaves out the counts of the `listed` GPUs in tables with less detail, and warns if they differ.
void drop_summaries(std::span<InventoryTable* const> tables, const DetailedMachines& machines,
                    std::uint64_t listed, InputSummary& summary) {
  std::uint64_t dropped = 0;
  const InventoryTable* first = nullptr;
  for (InventoryTable* const table : tables) {
    const std::uint64_t own =
        machines.drop_counts(*table, detail_of_table(*table) == TableDetail::machines);
    if (own > 0 && own != listed && first == nullptr) first = table;
    dropped += own;
  }
  if (first == nullptr || dropped == listed) return;
  summary.add_note({"summary_differs",
                    list_phrase::table_summary_differs.format_all(
                        first->grid->place(first->extent.header), dropped, listed),
                    true});
}

/// Keeps a GPU as often as one sheet lists it, so that the order of the sheets does not matter.
struct RepeatedGpus {
  struct Sighting {
    const TableGrid* grid = nullptr;  ///< The last sheet that has the GPU.
    std::uint32_t in_sheet = 0;
    std::uint32_t kept = 0;
  };

  std::unordered_map<std::string, Sighting> seen;
  std::uint64_t count = 0;
  Translated example;
  bool is_rounded = false;

  bool keep(const InventoryTable& table, const TableRow& row, const std::string& key,
            std::string_view name) {
    Sighting& one = seen[key];
    if (one.kept > 0 && table.layout.has(Meaning::timestamp)) return false;
    // A spreadsheet saves 1.65E+12 as 1650000000000. One such serial may be real, but not two.
    const bool looks_rounded = one.kept > 0 && !is_rounded && name.size() >= 10 &&
                               name.ends_with("0000000") && is_ascii_number(name);
    if (one.kept > 0 && (count++ == 0 || looks_rounded)) {
      example =
          list_phrase::table_value_at.format_all(shortened(name, 64), table.grid->place(row.row));
    }
    is_rounded = is_rounded || looks_rounded;
    one.in_sheet = std::exchange(one.grid, table.grid) == table.grid ? one.in_sheet + 1 : 1;
    if (one.in_sheet <= one.kept) return false;
    ++one.kept;
    return true;
  }
};

}  // namespace

std::optional<std::size_t> find_snapshots(const InventoryTable& table) {
  for (std::size_t i = 0; i < table.labels.size(); ++i) {
    const bool is_other = table.labels[i].has(term::event) ||
                          table.layout.has(Meaning::ignore, i) || i == table.layout.count();
    if (!is_other && has_snapshots_in(table, i)) return i;
  }
  return has_snapshots_below_headings(table) ? std::optional(no_column) : std::nullopt;
}

Outcome<void> keep_latest_date(InventoryTable& table, const ZoneOffset& zone,
                               InputSummary& summary) {
  const std::size_t column = table.layout[Meaning::date];
  if (column == no_column) return {};
  std::set latest_rows{rows_of_latest_date(table, true, zone),
                       rows_of_latest_date(table, false, zone)};
  latest_rows.erase(std::set<std::uint32_t>());
  if (latest_rows.size() != 1)
    return refuse(errc::census_dates, "", "column " + shortened(table.extent.names[column], 80));
  std::unordered_set<std::string> current;
  for (const std::uint32_t row : *latest_rows.begin())
    current.insert(subject_of_row(table, table.rows[row - table.extent.begin], column));
  NotedRows unmatched;
  for (TableRow& row : table.rows) {
    if (row.skipped || latest_rows.begin()->contains(row.row)) continue;
    if (row.gpus() > 0 && !current.contains(subject_of_row(table, row, column)))
      unmatched.add(table, row);
    row.skipped = SkipReason::superseded;
  }
  unmatched.report("earlier_date_only", list_phrase::table_earlier_date_only, summary);
  return {};
}

bool settle_repeated_nodes(InventoryTable& table, InputSummary& summary) {
  if (table.layout.names_gpus() || table.layout.has(Meaning::server_serial)) return false;
  RepeatedNodes repeated(table);
  for (TableRow& row : table.rows)
    if (row.gpus() > 0 && row.nodes > 0) repeated.settle(row);
  if (!table.layout.adds_repeats)
    repeated.conflicts().report("nodes_differ", list_phrase::table_nodes_differ, summary);
  return repeated.exist();
}

Outcome<void> settle_copied_sheets(std::span<InventoryTable> tables, const ReadOptions& options,
                                   InputSummary& summary) {
  constexpr std::size_t sheets_max = 100;
  if (tables.empty() || tables.front().grid == tables.back().grid) return {};
  std::map<std::string, CountedSheet> sheets = counted_sheets_of(tables);
  std::set<std::string> doubtful;
  for (auto one = sheets.begin(); one != sheets.end() && doubtful.size() < sheets_max; ++one) {
    for (auto other = std::next(one); other != sheets.end() && one->second.gpus > 0; ++other)
      if (compare_sheets(*one, *other, summary)) doubtful.insert({one->first, other->first});
  }
  if (doubtful.empty()) return {};
  // The first reading adds all sheets, and each of the others keeps one of the doubtful ones.
  std::vector<std::set<std::string>> left_out(1);
  for (const std::string& name : doubtful)
    left_out.emplace_back(doubtful).erase(name);
  TableView view;
  for (const std::set<std::string>& names : left_out)
    view.readings.push_back(reading_without(tables, names));
  DAYMARK_TRY(const std::size_t chosen, ask_for_reading(view, options));
  for (const std::string& name : left_out[chosen])
    skip_copied_sheet(sheets[name]);
  return {};
}

void settle_summaries(std::span<InventoryTable> tables, std::uint64_t listed_elsewhere,
                      InputSummary& summary) {
  if (tables.size() < 2 && listed_elsewhere == 0) return;
  std::map<TableDetail, std::vector<InventoryTable*>> by_detail;
  for (InventoryTable& table : tables)
    by_detail[detail_of_table(table)].push_back(&table);
  DetailedMachines machines{{}, listed_elsewhere == 0, listed_elsewhere == 0};
  std::uint64_t listed = listed_elsewhere;
  for (const auto& [detail, some] : by_detail) {
    if (detail != TableDetail::gpus && listed > 0) drop_summaries(some, machines, listed, summary);
    for (const InventoryTable* const table : some) {
      if (detail == TableDetail::gpus && by_detail.size() > 1) machines.add(*table);
      listed += table->gpus();
    }
  }
}

Outcome<void> settle_duplicates(std::span<InventoryTable> tables, InputSummary& summary) {
  // Only the keys whose hash occurs twice are stored.
  std::size_t size = 64;
  for (const InventoryTable& table : tables)
    size += 16 * std::max(table.names.size(), table.rows.size());
  std::vector<std::uint8_t> hashes(size);
  const auto slot = [&](const std::string& key) -> std::uint8_t& {
    return hashes[std::hash<std::string>()(key) % size];
  };
  for (InventoryTable& table : tables) {
    keep_identified(table, [&](const TableRow&, const std::string& key, std::string_view) {
      std::uint8_t& seen = slot(key);
      seen = seen == 0 ? 1 : 2;
      return true;
    });
  }
  RepeatedGpus repeated;
  for (InventoryTable& table : tables) {
    keep_identified(table, [&](const TableRow& row, const std::string& key, std::string_view name) {
      return slot(key) < 2 || repeated.keep(table, row, key, name);
    });
  }
  if (repeated.is_rounded) return refuse(errc::census_rounded, "", repeated.example[0]);
  if (repeated.count == 0) return {};
  summary.add_note({"listed_twice",
                    list_phrase::table_listed_twice.format_all(repeated.count, repeated.example),
                    true});
  return {};
}

}  // namespace daymark::census::internal
