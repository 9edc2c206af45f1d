// Keeps the rows of several dates from being added up if they describe the same GPUs.
#include <algorithm>
#include <map>
#include <set>
#include <unordered_map>
#include <unordered_set>

#include "daymark/base/text.h"
#include "daymark/base/unicode_nfc.h"
#include "daymark/inventory/list/errors.h"
#include "daymark/inventory/list/phrases_internal.h"
#include "daymark/inventory/list/table_cell_internal.h"
#include "daymark/inventory/list/table_dates_internal.h"
#include "daymark/inventory/list/table_names_internal.h"
#include "daymark/inventory/list/table_rows_internal.h"
#include "daymark/inventory/list/text_hash_internal.h"
#include "daymark/inventory/list/tool_text_internal.h"
#include "daymark/inventory/list/vocabulary.h"

namespace daymark::census::internal {

namespace {

constexpr std::size_t name_size_shown = 80;

std::vector<std::size_t> period_columns_of(const InventoryTable& table) {
  std::vector<std::size_t> out;
  for (std::size_t i = 0; i < table.extent.names.size(); ++i)
    if (names_period(table.extent.names[i])) out.push_back(i);
  return out;
}

bool names_document(std::string_view name) {
  return !document_named_by(name).empty() || is_listed_word(spelling_key(name), "po pono ponumber");
}

bool names_user(std::string_view name) {
  return contains_listed_part(spelling_key(name),
                              "team cluster project owner department customer tenant group pool "
                              "部门 部門 团队 團隊 项目 專案 集群 叢集");
}

/// True if the sheet or a column shows that the rows are orders or deliveries, which add up.
bool lists_deliveries(const InventoryTable& table) {
  return !document_named_by(table.grid->sheet()).empty() ||
         std::ranges::any_of(table.extent.names, names_document);
}

std::string column_text(const InventoryTable& table, std::size_t column) {
  return shortened(table.extent.names[column], name_size_shown);
}

/// A date may be written only in the first row of its group, so this carries it down.
std::string_view date_of_row(const InventoryTable& table, const TableRow& row, std::size_t column,
                             std::string_view above) {
  const std::string_view own = table.cell(row, column);
  return own.empty() ? above : own;
}

bool is_identified(const InventoryTable& table, const TableRow& row) {
  return row.is_named() || !table.chassis(row).empty() ||
         !table.cell(row, table.layout[Fact::host]).empty();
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
  // The last element is the heading.
  std::vector<std::string_view> date(periods.size() + 1);
  for (const TableRow& row : table.rows) {
    if (is_month_heading(table, row)) date.back() = table.grid->characters(row.row);
    for (std::size_t i = 0; i < periods.size(); ++i)
      date[i] = date_of_row(table, row, periods[i], date[i]);
    if (row.gpus() > 0 && !is_identified(table, row))
      dates[subject_of_row(table, row, periods)].insert(date);
  }
  std::size_t single = 0;
  std::size_t repeated = 0;
  for (const auto& [subject, own] : dates)
    (own.size() > 1 ? repeated : single) += own.size();
  return repeated > 0 && repeated >= single;
}

/// Returns the latest date as it is written, or nullopt if a cell is not a date in this order or
/// if two cells cannot be ordered, as "Spring 2026" and "Autumn 2026" cannot.
std::optional<std::string_view> latest_date_of(const InventoryTable& table, bool is_day_first) {
  std::pair<std::array<int, 3>, std::string_view> latest;
  std::optional<std::array<int, 3>> tied;
  for (const TableRow& row : table.rows) {
    if (row.skipped || (!row.stated && row.gpus() == 0)) continue;
    const std::string_view cell = table.cell(row, table.layout.date);
    const auto date = date_in_cell(cell, is_day_first);
    if (!date) return std::nullopt;
    const bool has_ordered_time = cell.contains(':') && cell.size() == latest.second.size();
    if (*date == latest.first && cell != latest.second && !has_ordered_time) tied = date;
    latest = std::max(latest, std::pair(*date, cell));
  }
  return tied == latest.first ? std::nullopt : std::optional(latest.second);
}

/// The host, site and model of a row. A number does not count as the site if `is_site_doubtful`.
std::string place_and_model(const InventoryTable& table, const TableRow& row,
                            bool is_site_doubtful) {
  std::string out = table.chassis(row);
  for (const Fact fact : {Fact::host, Fact::site, Fact::model}) {
    const std::string_view cell = table.cell(row, table.layout[fact]);
    if (fact != Fact::site || !is_site_doubtful || !is_ascii_number(cell))
      out.append("\n").append(spelling_key(cell));
  }
  return out;
}

/// The date, and the columns that say who made the count.
std::vector<std::size_t> changing_columns_of(const InventoryTable& table) {
  std::vector<std::size_t> out{table.layout.date};
  for (std::size_t i = 0; i < table.extent.names.size(); ++i) {
    const std::string key = spelling_key(table.extent.names[i]);
    if (key.ends_with("edby") || contains_listed_part(key, "auditor 盘点人 盤點人"))
      out.push_back(i);
  }
  return out;
}

/// Skips the rows of other dates. Returns those that have no counterpart on the latest date. With
/// `compares_all_text`, a counterpart without a host must also agree in columns such as "Team".
NotedRows skip_earlier_rows(InventoryTable& table, std::string_view latest,
                            bool compares_all_text) {
  const auto is_latest = [&](const TableRow& row) {
    return table.cell(row, table.layout.date) == latest;
  };
  // A column such as "North DC" may hold a part of the total instead of naming a site.
  const std::size_t site = table.layout[Fact::site];
  const bool is_site_doubtful =
      site != no_column && meaning_of_column(table.extent.names[site]).rank >= rank_of_impure_name;
  const std::vector<std::size_t> changing = changing_columns_of(table);
  const auto key = [&](const TableRow& row) {
    return compares_all_text && !is_identified(table, row)
               ? subject_of_row(table, row, changing)
               : place_and_model(table, row, is_site_doubtful);
  };
  std::unordered_set<std::string> current;
  for (const TableRow& row : table.rows)
    if (!row.skipped && is_latest(row)) current.insert(key(row));
  NotedRows out;
  for (TableRow& row : table.rows) {
    if (row.skipped || is_latest(row)) continue;
    if (row.gpus() > 0 && !current.contains(key(row))) out.add(table, row);
    row.skipped = SkipReason::superseded;
  }
  return out;
}

/// The columns that may give the date of a count, judged by their name or else by their cells.
std::vector<std::size_t> date_columns_of(const InventoryTable& table) {
  std::vector<std::size_t> out;
  const auto first = std::ranges::find_if(table.rows, &TableRow::gpus);
  if (first == table.rows.end()) return out;
  for (std::size_t i = 0; i < table.extent.names.size(); ++i) {
    if (i == table.layout.count || has_column(table.layout.facts, i) ||
        has_column(table.layout.serials, i) || names_event(table.extent.names[i]))
      continue;
    const auto fits = [&](const TableRow& row) {
      return row.gpus() == 0 || table.cell(row, i).empty() || is_date_cell(table.cell(row, i));
    };
    if (names_period(table.extent.names[i]) ||
        (!table.cell(*first, i).empty() && std::ranges::all_of(table.rows, fits)))
      out.push_back(i);
  }
  return out;
}

/// The columns that tell GPUs apart: their place, model and user, order numbers and asset tags.
std::vector<std::size_t> identifying_columns_of(const InventoryTable& table,
                                                std::span<const std::size_t> dates) {
  std::vector<std::size_t> out;
  for (std::size_t i = 0; i < table.extent.names.size(); ++i) {
    const auto is_tag = [&](const TableRow& row) {
      const std::string_view cell = table.cell(row, i);
      return row.gpus() == 0 || (has_ascii_digit(cell) && !has_ascii_digit(cell.substr(0, 1)));
    };
    if (has_column(dates, i) || i == table.layout[Fact::status]) continue;
    if (has_column(table.layout.facts, i) || has_column(table.layout.serials, i) ||
        i == table.layout.chassis || names_document(table.extent.names[i]) ||
        names_user(table.extent.names[i]) ||
        (i != table.layout.count && std::ranges::all_of(table.rows, is_tag)))
      out.push_back(i);
  }
  return out;
}

bool has_dated_heading(const InventoryTable& table, const TableRow& row) {
  return row.skipped && table.grid->filled(row.row) == 1 &&
         is_dated_heading(table.grid->characters(row.row));
}

/// Returns a hash for each row. Only a warning depends on them, so a collision is harmless.
std::vector<std::uint64_t> subject_hashes(const InventoryTable& table,
                                          std::span<const std::size_t> identifying) {
  std::vector<std::uint64_t> out;
  out.reserve(table.rows.size());
  for (const TableRow& row : table.rows) {
    std::string subject;
    for (const std::size_t i : identifying)
      subject.append(table.cell(row, i)).append("\n");
    out.push_back(text_hash(to_nfc(subject)));
  }
  return out;
}

/// Returns a row whose GPUs are also listed for another date. With `no_column`, the dates are
/// those of the headings between the rows.
const TableRow* find_recurring_row(const InventoryTable& table, std::size_t column,
                                   std::span<const std::uint64_t> subjects) {
  std::unordered_map<std::uint64_t, std::string_view> dates;
  std::string_view date;
  for (std::size_t i = 0; i < table.rows.size(); ++i) {
    const TableRow& row = table.rows[i];
    const bool is_heading = column == no_column && has_dated_heading(table, row);
    date = is_heading ? table.grid->characters(row.row) : date_of_row(table, row, column, date);
    if (row.gpus() > 0 && dates.try_emplace(subjects[i], date).first->second != date) return &row;
  }
  return nullptr;
}

}  // namespace

Outcome<void> keep_latest_date(InventoryTable& table, const ReadOptions& options,
                               InputSummary& summary) {
  const TableLayout& layout = table.layout;
  if (layout.date == no_column) return {};
  const std::string column = "column " + column_text(table, layout.date);
  const std::optional<std::string_view> by_day = latest_date_of(table, true);
  const std::optional<std::string_view> by_month = latest_date_of(table, false);
  if (by_day == by_month ? !by_day : by_day && by_month)
    return refuse(errc::census_dates, "", column);
  const NotedRows unmatched =
      skip_earlier_rows(table, by_day ? *by_day : *by_month, !options.date_column.empty());
  const bool is_guess =
      options.date_column.empty() && layout[Fact::host] == no_column && layout.chassis == no_column;
  const bool has_earlier =
      std::ranges::count(table.rows, std::optional(SkipReason::superseded), &TableRow::skipped) > 0;
  const bool may_add_up = unmatched.count > 0 || lists_deliveries(table) ||
                          names_event(table.extent.names[layout.date]);
  if (is_guess && has_earlier && may_add_up) return refuse(errc::census_snapshots, "", column);
  unmatched.report("earlier_date_only", list_phrase::table_earlier_date_only, summary);
  return {};
}

Outcome<void> refuse_snapshots(const InventoryTable& table) {
  const std::vector<std::size_t> periods = period_columns_of(table);
  const auto heading = std::ranges::find_if(
      table.rows, [&](const TableRow& row) { return is_month_heading(table, row); });
  const bool has_dates = !periods.empty() || heading != table.rows.end();
  if (!has_dates || lists_deliveries(table) || !has_recurring_rows(table, periods)) return {};
  return refuse(errc::census_snapshots, "",
                periods.empty() ? table.grid->place(heading->row) +
                                      " begins another month; to count one month, delete the others"
                                : "column " + column_text(table, periods.back()));
}

void warn_about_snapshots(const InventoryTable& table, InputSummary& summary) {
  std::vector<std::size_t> dates = date_columns_of(table);
  const auto is_heading = [&](const TableRow& row) { return has_dated_heading(table, row); };
  if (std::ranges::any_of(table.rows, is_heading)) dates.push_back(no_column);
  if (dates.empty()) return;
  const std::vector<std::uint64_t> subjects =
      subject_hashes(table, identifying_columns_of(table, dates));
  for (const std::size_t column : dates) {
    const TableRow* const row = find_recurring_row(table, column, subjects);
    if (row == nullptr) continue;
    const auto place = place_of_row(*table.grid, row->row);
    summary.add_note({"several_dates",
                      column == no_column ? list_phrase::table_several_headings.format_all(place)
                                          : list_phrase::table_several_dates.format_all(
                                                place, column_text(table, column)),
                      true});
    return;
  }
}

}  // namespace daymark::census::internal
