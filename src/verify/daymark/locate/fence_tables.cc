#include <algorithm>
#include <cmath>
#include <set>

#include "daymark/base/errors.h"
#include "daymark/geo/errors.h"
#include "daymark/locate/cells_internal.h"
#include "daymark/locate/errors.h"
#include "daymark/locate/fence.h"
#include "daymark/locate/matrix.h"

namespace daymark::locate {

namespace {

constexpr std::size_t name_most = 64;
constexpr double chips_most = 1e9;
constexpr double delay_most_ms = 1e6;
constexpr std::size_t site_delays_most = 1'000'000;

/// Returns the index of the name, or the size of the list.
template <class Named>
std::size_t position_of(const std::vector<Named>& list, std::string_view id) {
  return static_cast<std::size_t>(std::ranges::find(list, id, &Named::id) - list.begin());
}

enum PlacedColumn : std::size_t {
  id_column_of_place,
  latitude_column,
  longitude_column,
  last_column
};

enum SiteDelayColumn : std::size_t { site_column, beacon_column, rtt_column };

struct Placed {
  std::string id;
  geo::LatLon place;
};

Outcome<Placed> placed_in(const NamedTable& table, std::set<std::string>& seen) {
  std::string id(table.cell(id_column_of_place));
  if (id.empty() || !is_plain_text(id, name_most))
    return table.wrong(errc::csv_malformed, field::node_id, id_column_of_place);
  if (!is_plain_text(table.cell(last_column), name_most))
    return table.wrong(errc::csv_malformed, field::column, last_column);
  DAYMARK_TRY(const geo::LatLon place, place_in(table, latitude_column, longitude_column));
  if (seen.size() == max_nodes)
    return table.wrong(errc::locate_table_size, field::line, id_column_of_place);
  if (!seen.insert(id).second)
    return table.wrong(errc::locate_node_duplicate, field::node_id, id_column_of_place);
  return Placed{std::move(id), place};
}

/// Reads rows of a name, a place and one more column, which `take` turns into something.
template <class Take>
Outcome<void> read_placed(NamedTable& table, const Take& take) {
  std::set<std::string> seen;
  while (true) {
    DAYMARK_TRY(const bool more, table.next());
    if (!more) break;
    DAYMARK_TRY(Placed one, placed_in(table, seen));
    if (!take(std::move(one))) return table.wrong(errc::csv_malformed, field::column, last_column);
  }
  return seen.empty() ? refuse(errc::locate_table_empty, table.subject()) : Outcome<void>{};
}

/// The round trip of a row; none if nothing answered.
Outcome<std::optional<SiteDelay>> site_delay_in(const NamedTable& table, const FenceTask& task) {
  const std::size_t site = position_of(task.sites, table.cell(site_column));
  const std::size_t beacon = position_of(task.beacons, table.cell(beacon_column));
  if (site == task.sites.size())
    return table.wrong(errc::locate_row_node, field::node_id, site_column);
  if (beacon == task.beacons.size())
    return table.wrong(errc::locate_row_node, field::node_id, beacon_column);
  if (is_unanswered(table.cell(rtt_column))) return std::nullopt;
  const auto ms = table.number(rtt_column, "ms");
  if (!ms || *ms <= 0 || *ms > delay_most_ms)
    return table.wrong(errc::locate_delay, field::delay, rtt_column);
  return SiteDelay{site, beacon, *ms};
}

}  // namespace

Outcome<std::vector<FenceBeacon>> parse_beacons(std::string_view text, const std::string& subject) {
  std::vector<FenceBeacon> out;
  NamedTable table(text, subject);
  DAYMARK_CHECK(table.open({{{"id", "beacon", "name"}},
                            {{"lat", "latitude"}},
                            {{"lon", "lng", "long", "longitude"}},
                            {{"operator"}}}));
  DAYMARK_CHECK(read_placed(table, [&](Placed one) {
    out.push_back({std::move(one.id), one.place, std::string(table.cell(last_column))});
    return !out.back().operator_name.empty();
  }));
  return out;
}

Outcome<std::vector<FenceSite>> parse_sites(std::string_view text, const std::string& subject) {
  std::vector<FenceSite> out;
  NamedTable table(text, subject);
  DAYMARK_CHECK(table.open({{{"id", "site", "name"}},
                            {{"lat", "latitude"}},
                            {{"lon", "lng", "long", "longitude"}},
                            {{"chips", "gpus"}}}));
  DAYMARK_CHECK(read_placed(table, [&](Placed one) {
    const auto chips = table.number(last_column);
    out.push_back({std::move(one.id), one.place, chips.value_or(0)});
    // In a table with semicolons, "1,234" must not be read as 1.234 GPUs.
    const bool is_count = chips && *chips > 0 && *chips <= chips_most;
    return is_count && *chips == std::floor(*chips);
  }));
  return out;
}

Outcome<std::vector<SiteDelay>> parse_site_delays(std::string_view text, const FenceTask& task,
                                                  const std::string& subject) {
  NamedTable table(text, subject);
  DAYMARK_CHECK(table.open({{{"site"}}, {{"beacon"}}, {{"rtt_ms", "rtt", "min_rtt_ms"}}}));
  std::vector<SiteDelay> out;
  while (true) {
    DAYMARK_TRY(const bool more, table.next());
    if (!more) break;
    DAYMARK_TRY(const std::optional<SiteDelay> delay, site_delay_in(table, task));
    if (!delay) continue;
    if (out.size() == site_delays_most)
      return table.wrong(errc::locate_table_size, field::line, site_column);
    out.push_back(*delay);
  }
  if (table.rows() == 0) return refuse(errc::locate_table_empty, subject);
  return out;
}

}  // namespace daymark::locate
