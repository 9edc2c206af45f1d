
#include "daymark/authority/metering/collector.h"
#include "daymark/authority/routes/paging_internal.h"
#include "daymark/authority/routes/routes_internal.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"

namespace daymark::authority::survey {

namespace {

using UsageJson = nlohmann::ordered_json;

/// Leaves out the intervals that would look like a drop in usage: those that some GPUs have yet to
/// report, and the first, during which the history began.
UsageJson series_json(const metering::History& history, std::size_t index) {
  const Millis step = metering::history_steps[index];
  const auto& series = history.series[index];
  UsageJson intervals = UsageJson::array();
  for (const auto& [start, amounts] : series) {
    if (start == series.begin()->first || start + step > history.complete_until) continue;
    intervals.push_back({{"start", to_rfc3339(start)},
                         {"gpu_ms", amounts.gpu_millis},
                         {"joules", amounts.joules},
                         {"teraops_low", amounts.ops_low},
                         {"teraops_high", amounts.ops_high},
                         {"teraops_peak", amounts.ops_peak}});
  }
  return {{"step_s", step.value / 1000}, {"intervals", std::move(intervals)}};
}

}  // namespace

Outcome<net::HttpResponse> get_usage(Authority& authority, const RouteCall& call) {
  constexpr std::uint64_t usage_page_max = 2500;
  Page page;
  DAYMARK_TRY(page.after, number_in(call, "after"));
  DAYMARK_TRY(page.limit, limit_of(call, usage_page_max));
  DAYMARK_TRY(const auto chips, authority.records().chips_page(page));
  DAYMARK_TRY(const auto tallies, metering::load_tallies(authority.records(), chips));
  UsageJson out{{"history", UsageJson::array()}, {"items", UsageJson::array()}, {"next", nullptr}};
  if (chips.size() == page.limit) out["next"] = std::to_string(page.after + page.limit);
  for (const auto& [chip, tally] : tallies) {
    if (!tally.is_charged || tally.lease.allowance.value == 0) continue;
    out["items"].push_back({{"chip", to_hex(chip.view())},
                            {"as_of", to_rfc3339(tally.received)},
                            {"allowance_teraops", std::to_string(tally.lease.allowance.value)},
                            {"used_teraops", std::to_string(tally.lease.used.value)},
                            {"is_upper_bound", tally.is_upper_bound}});
  }
  if (page.after == 0) {
    DAYMARK_TRY(const metering::History history, metering::load_history(authority.records()));
    for (std::size_t i = 0; i < history.series.size(); ++i)
      out["history"].push_back(series_json(history, i));
  }
  return net::json_response(200, print_json(out));
}

}  // namespace daymark::authority::survey
