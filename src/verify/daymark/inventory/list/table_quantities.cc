// Compares the quantities and totals in a table with the GPUs that it lists.
#include <algorithm>
#include <array>
#include <map>
#include <tuple>

#include "daymark/inventory/list/phrases_internal.h"
#include "daymark/inventory/list/table_rows_internal.h"

namespace daymark::census::internal {

namespace {

/// A delivery note states a quantity once, and lists the remaining serials in the rows below.
bool continues_heading(const InventoryTable& table, const TableRow& row, const TableRow& heading) {
  const auto fits = [&](std::size_t column) {
    const std::string_view own = table.grid->cell(row.row, column);
    return own.empty() || own == table.grid->cell(heading.row, column);
  };
  return row.is_named() && !row.stated && fits(table.layout[Fact::model]) &&
         fits(table.layout[Fact::host]) && fits(table.layout.chassis);
}

void attach_to_headings(InventoryTable& table) {
  TableRow* heading = nullptr;
  std::uint64_t remaining = 0;
  for (TableRow& row : table.rows) {
    if (row.skipped && row.skipped != SkipReason::not_accelerator) continue;
    if (remaining == 0 || !continues_heading(table, row, *heading)) {
      heading = &row;
      remaining =
          row.stated.value_or(0) - std::min<std::uint64_t>(row.named(), row.stated.value_or(0));
      continue;
    }
    remaining -= std::min(row.named(), remaining);
    row.heading = heading->row;
    row.stated = heading->stated;
    row.type = heading->type;
    row.implied = 0;
    const bool has_gpus = table.layout.has_gpu_count || table.layout.has_gpu_serials;
    if (row.kind == ItemKind::unknown || !has_gpus)
      row.kind = has_gpus ? ItemKind::accelerator : heading->kind;
    if (heading->kind == ItemKind::other_part) row.skipped = heading->skipped;
    if (!heading->is_named() && heading->unnamed > 0) heading->skipped = SkipReason::total;
  }
}

/// The rows that repeat one quantity, as the rows of a merged cell do.
struct QuantityGroup {
  std::uint64_t listed = 0;
  std::uint32_t first_row = 0;
};

using QuantityKey = std::tuple<std::string_view, std::string_view, std::string_view, std::uint32_t>;

QuantityKey quantity_key_of(const InventoryTable& table, const TableRow& row) {
  return {table.cell(row, table.layout[Fact::host]), table.cell(row, table.layout.chassis),
          table.cell(row, table.layout[Fact::model]), row.stated.value_or(0)};
}

/// A total may count GPUs, servers or all items, and it may be split into subtotals.
bool do_totals_agree(const InventoryTable& table, std::uint64_t gpus_in_file) {
  std::vector<std::uint64_t> stated;
  std::uint64_t stated_sum = 0;
  std::uint64_t items = 0;
  std::uint64_t quantities = 0;
  for (const TableRow& row : table.rows) {
    if (row.skipped == SkipReason::total && row.stated && row.unnamed == 0) {
      stated.push_back(*row.stated);
      stated_sum += *row.stated;
    } else if (!row.skipped || row.skipped == SkipReason::not_accelerator) {
      items += std::max<std::uint64_t>(row.named(), 1);
      quantities += row.is_named() ? row.named() : row.stated.value_or(1);
    }
  }
  if (table.layout.count != no_column) items = quantities;
  const auto is_stated = [&](std::uint64_t number) {
    return number == stated_sum || std::ranges::count(stated, number) > 0;
  };
  return stated.empty() ||
         std::ranges::any_of(std::array{table.gpus(), gpus_in_file, items}, is_stated);
}

}  // namespace

void match_quantities(InventoryTable& table, InputSummary& summary) {
  if (table.layout.count == no_column) return;
  attach_to_headings(table);
  std::map<QuantityKey, QuantityGroup> groups;
  for (const TableRow& row : table.rows) {
    const bool differs =
        row.gpus() > 0 && row.is_named() && row.stated && *row.stated != row.named();
    if (!differs || row.kind == ItemKind::server) continue;
    groups.try_emplace(quantity_key_of(table, row), 0, row.row).first->second.listed += row.named();
  }
  for (TableRow& row : table.rows) {
    if (row.skipped || row.unnamed == 0 || !row.stated || groups.empty()) continue;
    const auto group = groups.find(quantity_key_of(table, row));
    if (group == groups.end()) continue;
    row.unnamed = 1;
    ++group->second.listed;
  }
  const std::pair<const QuantityKey, QuantityGroup>* first = nullptr;
  for (const auto& group : groups) {
    const std::uint32_t stated = std::get<std::uint32_t>(group.first);
    if (stated != 0 && group.second.listed % stated == 0) continue;
    if (first == nullptr || group.second.first_row < first->second.first_row) first = &group;
  }
  if (first == nullptr) return;
  summary.add_note({"quantity_differs",
                    list_phrase::table_quantity_differs.format_all(
                        place_of_row(*table.grid, first->second.first_row),
                        std::get<std::uint32_t>(first->first), first->second.listed),
                    true});
}

void check_stated_totals(std::span<const InventoryTable> tables, InputSummary& summary) {
  std::uint64_t gpus_in_file = 0;
  for (const InventoryTable& table : tables)
    gpus_in_file += table.gpus();
  for (const InventoryTable& table : tables) {
    if (table.is_summary || do_totals_agree(table, gpus_in_file)) continue;
    const TableRow& largest = *std::ranges::max_element(table.rows, {}, [](const TableRow& row) {
      return row.skipped == SkipReason::total ? row.stated : std::nullopt;
    });
    summary.add_note(
        {"total_differs",
         list_phrase::table_total_differs.format_all(place_of_row(*table.grid, largest.row),
                                                     largest.stated.value_or(0), table.gpus()),
         true});
  }
}

}  // namespace daymark::census::internal
