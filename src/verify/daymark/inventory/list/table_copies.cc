// Finds sheets without serials that describe the same GPUs, such as an invoice and a packing list.
#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "daymark/base/unicode_nfc.h"
#include "daymark/inventory/list/phrases_internal.h"
#include "daymark/inventory/list/table_names_internal.h"
#include "daymark/inventory/list/table_rows_internal.h"

namespace daymark::census::internal {

namespace {

/// The number of GPUs for each host, site and model.
using SheetCounts = std::map<std::string, std::uint64_t>;

struct CountedSheet {
  std::string name;
  std::span<InventoryTable> tables;
  SheetCounts counts = {};
  bool has_hosts = false;
};

/// The result has no counts if the sheet identifies its GPUs, its servers or its site.
CountedSheet counted_sheet_of(std::span<InventoryTable> tables) {
  CountedSheet out{tables.front().grid->sheet(), tables};
  if (is_hall_name(out.name)) return out;
  for (const InventoryTable& table : tables) {
    for (const TableRow& row : table.rows) {
      if (row.gpus() == 0) continue;
      if (row.is_named() || !table.chassis(row).empty()) return {out.name, tables};
      const std::string_view host = table.cell(row, table.layout[Fact::host]);
      const std::string_view site = table.cell(row, table.layout[Fact::site]);
      const std::string_view model =
          row.type.empty() ? table.cell(row, table.layout[Fact::model]) : row.type;
      out.counts[to_nfc(fmt::format("{}\n{}\n{}", host, site, model))] += row.gpus();
      out.has_hosts = out.has_hosts || !host.empty();
    }
  }
  return out;
}

/// Sheets with the same key may be different deliveries, as "Invoice 1" and "Invoice 2" are.
std::string_view version_key_of(const CountedSheet& sheet) {
  const bool is_version = sheet.has_hosts || is_copy_name(sheet.name) || is_month_name(sheet.name);
  return is_version ? sheet.name : document_named_by(sheet.name);
}

void skip_copied_sheet(const CountedSheet& sheet) {
  for (InventoryTable& table : sheet.tables) {
    table.is_copy = true;
    for (TableRow& row : table.rows)
      if (!row.skipped) row.skipped = SkipReason::duplicate;
  }
}

/// Keeps the most numerous kind of sheet, so that the order of the sheets does not matter.
void settle_equal_sheets(const std::vector<const CountedSheet*>& sheets, InputSummary& summary) {
  std::map<std::string_view, std::vector<const CountedSheet*>> kinds;
  for (const CountedSheet* sheet : sheets)
    kinds[version_key_of(*sheet)].push_back(sheet);
  const auto& [key, kept] =
      *std::ranges::max_element(kinds, {}, [](const auto& kind) { return kind.second.size(); });
  for (const CountedSheet* sheet : sheets) {
    if (version_key_of(*sheet) == key) continue;
    skip_copied_sheet(*sheet);
    const bool is_certain =
        !document_named_by(sheet->name).empty() && !document_named_by(kept[0]->name).empty();
    summary.add_note({"sheet_repeated",
                      list_phrase::table_sheet_repeated.format_all(sheet->name, kept[0]->name),
                      !is_certain});
  }
  if (kept.size() < 2) return;
  summary.add_note({"sheets_may_overlap",
                    list_phrase::table_sheets_may_overlap.format_all(kept[0]->name, kept[1]->name),
                    true});
}

/// An order and a delivery note, or two months, may overlap although their counts differ.
void warn_about_versions(const std::vector<CountedSheet>& sheets, InputSummary& summary) {
  const CountedSheet* first = nullptr;
  for (const CountedSheet& sheet : sheets) {
    const bool is_month = is_month_name(sheet.name);
    const std::string_view document = document_named_by(sheet.name);
    if (sheet.tables.front().is_copy || (!is_month && document.empty())) continue;
    if (first == nullptr) first = &sheet;
    if (first == &sheet || (!document.empty() && document == document_named_by(first->name)))
      continue;
    return summary.add_note(
        {"sheets_may_overlap",
         list_phrase::table_sheets_may_overlap.format_all(first->name, sheet.name), true});
  }
}

}  // namespace

void settle_copied_sheets(std::span<InventoryTable> tables, InputSummary& summary) {
  if (tables.empty() || tables.front().grid == tables.back().grid) return;
  std::vector<CountedSheet> sheets;
  for (auto table = tables.begin(); table != tables.end();) {
    const auto end = std::find_if(
        table, tables.end(), [&](const InventoryTable& next) { return next.grid != table->grid; });
    CountedSheet sheet = counted_sheet_of({table, end});
    if (!sheet.counts.empty()) sheets.push_back(std::move(sheet));
    table = end;
  }
  std::map<SheetCounts, std::vector<const CountedSheet*>> equal;
  for (const CountedSheet& sheet : sheets)
    equal[sheet.counts].push_back(&sheet);
  for (const auto& group : equal)
    settle_equal_sheets(group.second, summary);
  warn_about_versions(sheets, summary);
}

}  // namespace daymark::census::internal
