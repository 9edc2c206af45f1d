// GET /usage/hours adds up the stored summaries by hour. It needs no usage key.

#include "daymark/authority/metering/routes.h"
#include "daymark/authority/metering/summaries.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/routes/paging_internal.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/usage/billing/collection.h"

namespace daymark::authority::metering {

namespace {

struct HourSum {
  billing::Use use;
  Millis longest;  ///< The most that one GPU was metered.
};

struct HourSums {
  std::map<UnixMillis, HourSum> hours;  ///< By their start.
  UnixMillis until;                     ///< The end of the latest share.
};

Result<void> add_summary_hours(ByteView encoded, HourSums& out) {
  DAYMARK_TRY(const billing::Upload upload, billing::parse_upload(encoded));
  const billing::Day day = upload.head.head.day;
  DAYMARK_TRY(const billing::Hours parsed,
              billing::parse_hours(upload.hours, day, upload.labels.size()));
  for (std::size_t hour = 0; hour < parsed.size(); ++hour) {
    const billing::TimeRange time = billing::range_of_hour(day, hour);
    if (parsed.at(hour).shares.empty()) continue;
    HourSum& sum = out.hours[time.start];
    sum.longest = std::max(sum.longest, upload.head.head.metered_within(time));
    for (const billing::Share& share : parsed.at(hour).shares) {
      sum.use.add(share.use);
      out.until = std::max(out.until, share.time.end);
    }
  }
  return ok();
}

/// A page reads about this many summaries.
Outcome<Page> hours_page(const RouteCall& call, std::uint64_t day_count) {
  constexpr std::uint64_t summaries_max = 5000;
  DAYMARK_TRY(const std::uint64_t after, number_in(call, "after"));
  return Page{after, summaries_max / day_count};
}

Outcome<std::vector<ChipRecord>> gpus_asked_for(Records& records, const RouteCall& call,
                                                const Page& page) {
  const std::string text(net::query_value(call.request->query, "chip").value_or(""));
  if (text.empty()) return records.chips_page(page);
  DAYMARK_TRY(const auto id, about(from_hex_fixed<ChipId::size>(text), "chip"));
  DAYMARK_TRY(std::optional<ChipRecord> found, records.chip(ChipId{id}));
  if (!found) return refuse(errc::authority_not_found, text);
  return std::vector{*std::move(found)};
}

}  // namespace

Outcome<net::HttpResponse> get_hours(Authority& authority, const RouteCall& call) {
  constexpr std::uint64_t days_max = 32;
  DAYMARK_TRY(const std::uint64_t asked, number_in(call, "days", "2"));
  const std::uint64_t day_count = std::clamp<std::uint64_t>(asked, 1, days_max);
  DAYMARK_TRY(const Page page, hours_page(call, day_count));
  DAYMARK_TRY(const auto gpus, gpus_asked_for(authority.records(), call, page));
  const billing::Day today = billing::day_of(authority.clock().now());
  const billing::Day first = today + 1 - static_cast<billing::Day>(day_count);
  HourSums sums;
  for (const ChipRecord& gpu : gpus) {
    DAYMARK_TRY(const auto stored, stored_summaries(authority.records(), gpu.chip, first, today));
    for (const Document& day : stored)
      DAYMARK_CHECK(about(add_summary_hours(day.body, sums), "usage summary"));
  }
  nlohmann::ordered_json out{{"items", nlohmann::ordered_json::array()},
                             {"until", to_rfc3339(sums.until)},
                             {"next", nullptr}};
  DAYMARK_TRY(const std::vector<Byte> setting, stored_collection(authority.records()));
  const Result<billing::Collection> collection = billing::parse_collection(setting);
  out["collecting"] = collection && collection->reader;
  if (gpus.size() == page.limit) out["next"] = std::to_string(page.after + page.limit);
  for (const auto& [start, sum] : sums.hours) {
    const billing::Use& use = sum.use;
    out["items"].push_back({{"start", to_rfc3339(start)},
                            {"gpu_ms", use.held.value},
                            {"longest_ms", sum.longest.value},
                            {"joules", use.joules},
                            {"known_ms", use.activity.known.value},
                            {"busy_ms", use.activity.busy.value}});
  }
  return net::json_response(200, print_json(out));
}

}  // namespace daymark::authority::metering
