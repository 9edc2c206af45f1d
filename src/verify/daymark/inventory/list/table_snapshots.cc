// Finds tables without hosts or serials that may list the same GPUs for several dates.
#include <algorithm>
#include <map>
#include <set>

#include "daymark/base/text.h"
#include "daymark/base/unicode_nfc.h"
#include "daymark/inventory/list/errors.h"
#include "daymark/inventory/list/table_cell_internal.h"
#include "daymark/inventory/list/table_names_internal.h"
#include "daymark/inventory/list/table_rows_internal.h"
#include "daymark/inventory/list/tool_text_internal.h"
#include "daymark/inventory/list/vocabulary.h"

namespace daymark::census::internal {

namespace {

/// True for "Month" or "Report date", but not for the date of an event, such as "Delivery date".
bool names_period(std::string_view name) {
  const ColumnMeaning meaning = meaning_of_column(name);
  const std::string key = spelling_key(name);
  if (meaning.role == ColumnRole::timestamp) return true;
  if (meaning.role == ColumnRole::date) {
    return meaning.rank < rank_of_impure_name ||
           contains_listed_part(key,
                                "month snapshot asof report usage billing inventory 盘点 盤點");
  }
  return contains_listed_part(key, "snapshot 快照") ||
         is_listed_word(key,
                        "asof period billingperiod reportingperiod week quarter year yearmonth "
                        "time datetime monat datum 月 月份 月度 年月 年 年份 年度 季度 期间 期間 "
                        "时间 時間 统计月份 統計月份 统计日期 統計日期");
}

std::vector<std::size_t> period_columns_of(const InventoryTable& table) {
  std::vector<std::size_t> out;
  for (std::size_t i = 0; i < table.extent.names.size(); ++i)
    if (names_period(table.extent.names[i])) out.push_back(i);
  return out;
}

/// True if the sheet or a column shows that the rows are orders or deliveries, which add up.
bool lists_deliveries(const InventoryTable& table) {
  return !document_named_by(table.grid->sheet()).empty() ||
         std::ranges::any_of(table.extent.names, [](const std::string& name) {
           return !document_named_by(name).empty() ||
                  is_listed_word(spelling_key(name), "po pono ponumber");
         });
}

/// Returns the cells that say which GPUs the row describes. Figures may change with the date.
std::string subject_of_row(const InventoryTable& table, const TableRow& row,
                           std::span<const std::size_t> periods) {
  const TableLayout& layout = table.layout;
  std::string out;
  for (std::size_t i = 0; i < table.extent.names.size(); ++i) {
    const std::string_view cell = table.cell(row, i);
    const bool is_figure = has_ascii_digit(trim(cell, "$ ").substr(0, 1));
    const bool may_change =
        has_column(periods, i) || i == layout.remark || i == layout[Fact::status];
    if (!may_change && (!is_figure || has_column(layout.facts, i))) out.append(cell).append("\n");
  }
  return to_nfc(out);
}

/// True for a row such as "March 2026" between the rows of two months.
bool is_month_heading(const InventoryTable& table, const TableRow& row) {
  return row.skipped && table.grid->filled(row.row) == 1 &&
         is_month_name(table.grid->characters(row.row));
}

bool has_recurring_rows(const InventoryTable& table, std::span<const std::size_t> periods) {
  std::map<std::string, std::set<std::vector<std::string_view>>> dates;
  // The last element is the heading. A date may be written only in the first row of its group.
  std::vector<std::string_view> date(periods.size() + 1);
  for (const TableRow& row : table.rows) {
    if (is_month_heading(table, row)) date.back() = table.grid->characters(row.row);
    for (std::size_t i = 0; i < periods.size(); ++i)
      if (const std::string_view cell = table.cell(row, periods[i]); !cell.empty()) date[i] = cell;
    const bool is_identified = row.is_named() || !table.chassis(row).empty() ||
                               !table.cell(row, table.layout[Fact::host]).empty();
    if (row.gpus() > 0 && !is_identified) dates[subject_of_row(table, row, periods)].insert(date);
  }
  std::size_t single = 0;
  std::size_t repeated = 0;
  for (const auto& [subject, own] : dates)
    (own.size() > 1 ? repeated : single) += own.size();
  return repeated > 0 && repeated >= single;
}

}  // namespace

Outcome<void> refuse_snapshots(const InventoryTable& table) {
  constexpr std::size_t shown = 80;
  const std::vector<std::size_t> periods = period_columns_of(table);
  const auto heading = std::ranges::find_if(
      table.rows, [&](const TableRow& row) { return is_month_heading(table, row); });
  const bool has_dates = !periods.empty() || heading != table.rows.end();
  if (!has_dates || lists_deliveries(table) || !has_recurring_rows(table, periods)) return {};
  return refuse(errc::census_snapshots, "",
                periods.empty() ? table.grid->place(heading->row) +
                                      " begins another month; to count one month, delete the others"
                                : "column " + shortened(table.extent.names[periods.back()], shown));
}

}  // namespace daymark::census::internal
