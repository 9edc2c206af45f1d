// Assigns GPUs to the rows of the list, so that every row is counted exactly once.
#include <algorithm>
#include <iterator>

#include <fmt/format.h>

#include "daymark/inventory/stocktake/compare/compare_list_internal.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/server_rows.h"

namespace daymark::stocktake::internal {

namespace {

using Rows = std::span<const ExpectedAccelerator>;

void note_row(const ExpectedAccelerator& row, GpuResult& out) {
  out.listed_model = row.model;
  out.listed_hall = row.hall;
  out.chassis = chassis_of(row.serial);
}

GpuResult missing_row(const ExpectedAccelerator& row, bool is_first) {
  GpuResult out;
  note_row(row, out);
  out.model = row.model;
  out.hall = row.hall;
  out.words = row.note;
  if (out.chassis.empty()) out.serial = row.serial;
  out.reason.code = is_first ? errc::stocktake_missing : errc::stocktake_listed_twice;
  return out;
}

/// Handles a GPU for which all rows of its serial or server are taken.
void mark_surplus(const ExpectedAccelerator& row, GpuResult& out) {
  note_row(row, out);
  const bool has_no_fault = attention_rank(out.standing) >= attention_rank(GpuStatus::declared);
  if (out.chassis.empty() || !has_no_fault) {
    out.is_extra = true;
    return;
  }
  out.standing = GpuStatus::unexpected;
  out.reason = {errc::stocktake_server_over, no_field, 0};
  out.words = out.chassis;
}

/// Each GPU takes a row of its own site if possible. Returns the remaining rows.
std::vector<const ExpectedAccelerator*> take_rows(Rows rows, std::vector<GpuResult*> takers) {
  std::ranges::stable_sort(takers, std::ranges::greater(),
                           [](const GpuResult* one) { return attention_rank(one->standing); });
  while (takers.size() > rows.size()) {
    mark_surplus(rows.front(), *takers.back());
    takers.pop_back();
  }
  std::multimap<std::string, GpuResult*> by_site;
  for (GpuResult* const one : takers)
    by_site.emplace(normal_site(one->hall), one);
  std::vector<const ExpectedAccelerator*> left;
  for (const ExpectedAccelerator& row : rows) {
    const auto here = by_site.find(normal_site(row.hall));
    if (here == by_site.end()) {
      left.push_back(&row);
    } else {
      note_row(row, *by_site.extract(here).mapped());
    }
  }
  for (const auto& [site, one] : by_site) {
    note_row(*left.back(), *one);
    left.pop_back();
  }
  return left;
}

}  // namespace

void assign_rows(std::span<const ReportedGpu> shown, const ListIndex& listed,
                 std::vector<GpuResult>& results) {
  std::map<const ExpectedAccelerator*, std::vector<GpuResult*>> takers;
  for (std::size_t i = 0; i < shown.size(); ++i) {
    const Rows rows = listed.rows_for(*shown[i].answer, *shown[i].claim);
    if (rows.empty()) {
      results[i].is_extra = results[i].standing != GpuStatus::unexpected;
    } else {
      takers[rows.data()].push_back(&results[i]);
    }
  }
  std::vector<GpuResult> missing;
  for (Rows rest = listed.rows(); !rest.empty();) {
    const Rows rows = listed.rows_of(rest.front().serial);
    rest = rest.subspan(rows.size());
    const auto found = takers.find(rows.data());
    const bool is_shown = found != takers.end();
    const auto left = take_rows(rows, is_shown ? found->second : std::vector<GpuResult*>{});
    const Errc of_server = is_shown ? errc::stocktake_server_short : errc::stocktake_server_missing;
    for (const ExpectedAccelerator* const row : left) {
      missing.push_back(missing_row(*row, !is_shown && row == left.front()));
      if (missing.back().chassis.empty()) continue;
      missing.back().reason.code = of_server;
      if (is_shown)
        missing.back().words = fmt::format("{} / {}", rows.size() - left.size(), rows.size());
    }
  }
  std::ranges::move(missing, std::back_inserter(results));
}

}  // namespace daymark::stocktake::internal
