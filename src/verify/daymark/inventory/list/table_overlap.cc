// Keeps a GPU that appears in several tables of one file from being counted twice.
#include <algorithm>
#include <map>
#include <unordered_map>
#include <unordered_set>

#include <fmt/format.h>

#include "daymark/base/unicode_nfc.h"
#include "daymark/inventory/list/errors.h"
#include "daymark/inventory/list/phrases_internal.h"
#include "daymark/inventory/list/table_cell_internal.h"
#include "daymark/inventory/list/table_names_internal.h"
#include "daymark/inventory/list/table_rows_internal.h"
#include "daymark/inventory/list/vocabulary.h"

namespace daymark::census::internal {

namespace {

enum class TableDetail : std::uint8_t { summary, models, machines, gpus };

TableDetail detail_of_table(const InventoryTable& table) {
  const auto is_named = [](const TableRow& row) { return !row.skipped && row.is_named(); };
  if (std::ranges::any_of(table.rows, is_named)) return TableDetail::gpus;
  if (is_summary_name(table.grid->sheet())) return TableDetail::summary;
  const bool has_machines =
      table.layout[Fact::host] != no_column || table.layout.chassis != no_column;
  return has_machines ? TableDetail::machines : TableDetail::models;
}

/// The machines whose GPUs are listed one by one.
struct DetailedMachines {
  std::unordered_set<std::string> names;  ///< Hosts and serials.
  bool have_hosts = true;
  bool have_serials = true;

  void add(const InventoryTable& table) {
    const auto is_installed = [&](const TableRow& row) {
      return row.gpus() > 0 && !is_spare_row(table, row);
    };
    if (std::ranges::none_of(table.rows, is_installed)) return;
    have_hosts = have_hosts && table.layout[Fact::host] != no_column;
    have_serials = have_serials && table.layout.chassis != no_column;
    for (const TableRow& row : table.rows) {
      if (row.gpus() == 0) continue;
      names.insert(normal_host(table.cell(row, table.layout[Fact::host])));
      names.insert(normal_host(table.chassis(row)));
    }
    names.erase("");
  }

  /// It is also true if the tables have no column in common that would tell.
  [[nodiscard]] bool may_include(const InventoryTable& table, const TableRow& row) const {
    const std::string host = normal_host(table.cell(row, table.layout[Fact::host]));
    const std::string serial = normal_host(table.chassis(row));
    const bool can_tell = (have_hosts && !host.empty()) || (have_serials && !serial.empty());
    return !can_tell || names.contains(host) || names.contains(serial);
  }
};

/// Returns the number of GPUs that are no longer counted.
std::uint64_t drop_counts(InventoryTable& table, TableDetail detail,
                          const DetailedMachines& machines) {
  std::uint64_t dropped = 0;
  for (TableRow& row : table.rows) {
    const bool is_machine = detail == TableDetail::machines;
    if (row.skipped || (is_machine && !machines.may_include(table, row))) continue;
    dropped += std::exchange(row.unnamed, 0);
    if (!is_machine || table.cell(row, table.layout[Fact::host]).empty())
      row.skipped = SkipReason::total;
  }
  if (dropped > 0) table.is_summary = true;
  return dropped;
}

/// Serials are compared without letter case, punctuation and leading zeros.
std::string repetition_key(std::string_view serial) {
  std::string out = is_ascii_number(serial) ? std::string(serial) : normal_words(serial);
  out.erase(0, out.find_first_not_of('0'));
  return out;
}

/// A spreadsheet saves 1.65E+12 as 1650000000000. One such serial may be real, but not two.
bool looks_rounded(std::string_view serial) {
  constexpr std::size_t digits_min = 10;
  return serial.size() >= digits_min && serial.ends_with("0000000") && is_ascii_number(serial);
}

class RepetitionFinder {
 public:
  explicit RepetitionFinder(std::size_t rows) { seen_.reserve(rows); }

  Outcome<void> add(InventoryTable& table) {
    for (TableRow& row : table.rows) {
      if (row.gpus() == 0) continue;
      DAYMARK_CHECK(add_row(table, row));
    }
    return {};
  }

  void report(InputSummary& summary) const {
    if (repeated_ == 0) return;
    summary.add_note(
        {"listed_twice", list_phrase::table_listed_twice.format_all(repeated_, example_), true});
  }

 private:
  struct Sighting {
    const TableGrid* grid = nullptr;  ///< The last sheet that has the GPU.
    std::uint32_t row = 0;
    std::uint32_t in_sheet = 0;
    std::uint32_t kept = 0;
  };

  Outcome<void> add_row(const InventoryTable& table, TableRow& row) {
    const auto is_dropped = [&](const std::string& name) {
      return !keep(table, row, repetition_key(name), name);
    };
    // Two GPUs on one board share a serial, but not a UUID.
    if (row.has_uuid && row.serials.size() <= 1) {
      if (is_dropped(std::string(table.cell(row, table.layout[Fact::uuid]))))
        row.skipped = SkipReason::duplicate;
    } else if (row.is_named()) {
      std::erase_if(row.serials, is_dropped);
      if (row.serials.empty()) row.skipped = SkipReason::duplicate;
    } else if (const std::string chassis = table.chassis(row);
               !chassis.empty() && table.layout.serials.empty()) {
      const std::string key = fmt::format("{} {}", repetition_key(chassis), row.type);
      if (!keep(table, row, key, chassis)) row.skipped = SkipReason::duplicate;
    } else {
      add_host(table, row);
    }
    return rounded_.empty() ? Outcome<void>() : refuse(errc::census_rounded, "", rounded_);
  }

  /// Halls may use the same host names, so a repeated host is only reported.
  void add_host(const InventoryTable& table, const TableRow& row) {
    const std::string_view host = table.cell(row, table.layout[Fact::host]);
    if (host.empty() || !row.stated || !table.layout.serials.empty()) return;
    const std::string key = fmt::format("{} {} {}", host, table.cell(row, table.layout[Fact::site]),
                                        table.cell(row, table.layout[Fact::model]));
    if (!seen_.try_emplace(to_nfc(key)).second) note_repeated(table, row, host);
  }

  /// A GPU is kept as often as one sheet lists it, so that the order of the sheets does not matter.
  bool keep(const InventoryTable& table, const TableRow& row, const std::string& key,
            std::string_view name) {
    Sighting& seen = seen_[key];
    if (seen.kept > 0 && table.layout.has_timestamps) return false;
    if (seen.kept > 0) note_repeated(table, row, name);
    if (seen.kept > 0 && looks_rounded(name) && rounded_.empty()) {
      rounded_ = fmt::format("lines {} and {}: \"{}\"", seen.grid->line(seen.row),
                             table.grid->line(row.row), name);
    }
    seen.in_sheet = seen.grid == table.grid ? seen.in_sheet + 1 : 1;
    seen.grid = table.grid;
    seen.row = row.row;
    if (seen.in_sheet <= seen.kept) return false;
    ++seen.kept;
    return true;
  }

  void note_repeated(const InventoryTable& table, const TableRow& row, std::string_view name) {
    constexpr std::size_t shown = 64;
    if (repeated_++ == 0) {
      example_ = list_phrase::table_value_at.format_all(shortened(name, shown),
                                                        place_of_row(*table.grid, row.row));
    }
  }

  std::unordered_map<std::string, Sighting> seen_;
  std::uint64_t repeated_ = 0;
  Translated example_;
  std::string rounded_;
};

}  // namespace

void settle_summaries(std::span<InventoryTable> tables, std::uint64_t listed_elsewhere,
                      InputSummary& summary) {
  if (tables.size() < 2 && listed_elsewhere == 0) return;
  std::map<TableDetail, std::vector<InventoryTable*>> by_detail;
  DetailedMachines machines;
  for (InventoryTable& table : tables)
    by_detail[detail_of_table(table)].push_back(&table);
  for (const InventoryTable* const table : by_detail[TableDetail::gpus])
    machines.add(*table);
  if (listed_elsewhere > 0) machines.have_hosts = machines.have_serials = false;
  std::uint64_t listed = listed_elsewhere;
  for (const TableDetail detail :
       {TableDetail::gpus, TableDetail::machines, TableDetail::models, TableDetail::summary}) {
    const std::uint64_t in_detail = listed;
    std::uint64_t dropped = 0;
    const InventoryTable* first = nullptr;
    const bool is_covered = in_detail > 0 && detail != TableDetail::gpus;
    for (InventoryTable* const table : by_detail[detail]) {
      const std::uint64_t own = is_covered ? drop_counts(*table, detail, machines) : 0;
      if (own > 0 && own != in_detail && first == nullptr) first = table;
      dropped += own;
      listed += table->gpus();
    }
    if (first == nullptr || dropped == in_detail) continue;
    summary.add_note({"summary_differs",
                      list_phrase::table_summary_differs.format_all(
                          place_of_row(*first->grid, first->extent.header), dropped, in_detail),
                      true});
  }
}

Outcome<void> settle_duplicates(std::span<InventoryTable> tables, InputSummary& summary) {
  std::size_t rows = 0;
  for (const InventoryTable& table : tables)
    rows += table.rows.size();
  RepetitionFinder finder(rows);
  for (InventoryTable& table : tables)
    DAYMARK_CHECK(finder.add(table));
  finder.report(summary);
  return {};
}

}  // namespace daymark::census::internal
