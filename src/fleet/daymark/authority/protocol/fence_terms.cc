#include "daymark/authority/protocol/fence_terms.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "daymark/base/json.h"
#include "daymark/base/time.h"
#include "daymark/order/errors.h"
#include "daymark/order/fence_timing.h"
#include "daymark/order/geofence.h"

namespace daymark::authority {

namespace {

constexpr std::size_t zone_size_max = 4096;

template <class Unsigned>
Outcome<Unsigned> number_at(const JsonNode& object, std::string_view name) {
  DAYMARK_TRY(const JsonNode field, object.at(name));
  return field.number<Unsigned>();
}

Outcome<std::int32_t> degrees_e7_at(const JsonNode& object, std::string_view name, double most) {
  DAYMARK_TRY(const JsonNode field, object.at(name));
  DAYMARK_TRY(const double degrees, field.real(-most, most));
  return static_cast<std::int32_t>(std::llround(degrees * 1e7));
}

Outcome<std::vector<JsonNode>> items_at(const JsonNode& object, std::string_view name,
                                        std::size_t most) {
  DAYMARK_TRY(const JsonNode list, object.at(name));
  return list.items(most);
}

/// The "next" field of an alternative.
struct LaterCharter {
  std::uint32_t revision = 0;
  Digest beacons{};
  std::uint8_t faults = 0;

  friend bool operator==(const LaterCharter&, const LaterCharter&) = default;
};

Outcome<std::optional<LaterCharter>> later_charter_of(std::span<const JsonNode> alternatives) {
  std::optional<LaterCharter> out;
  for (const JsonNode& alternative : alternatives) {
    const auto next = alternative.find("next");
    if (!next) continue;
    LaterCharter read;
    DAYMARK_TRY(read.revision, number_at<std::uint32_t>(*next, "revision"));
    DAYMARK_TRY(read.faults, number_at<std::uint8_t>(*next, "faults"));
    DAYMARK_TRY(const JsonNode beacons, next->at("beacons"));
    DAYMARK_TRY(read.beacons, beacons.bytes<sizeof(Digest)>());
    if (out && *out != read) return next->invalid("differs from that of an earlier alternative");
    out = read;
  }
  return out;
}

/// A geofence with positions lists all of the charter's beacons. Any other lists only those that it
/// uses, so that it stays the same when other beacons come and go.
class FenceBuilder {
 public:
  FenceBuilder(TermsFence& out, std::span<const order::BeaconEntry> positions)
      : out_(out), fence_(out.fence), position_count_(positions.size()) {
    for (const order::BeaconEntry& beacon : positions) {
      fence_.beacons[fence_.beacon_count++] = {beacon.key, operator_index(beacon.operator_name),
                                               beacon.place};
    }
  }

  Outcome<void> add_alternative(const JsonNode& node) {
    order::FenceAlternative& into = fence_.alternatives[fence_.alternative_count++];
    DAYMARK_TRY(into.needed, number_at<std::uint8_t>(node, "needed"));
    DAYMARK_TRY(const auto items, items_at(node, "clauses", order::fence_clauses_max));
    for (const JsonNode& item : items) {
      order::FenceClause& clause = into.clauses[into.clause_count++];
      DAYMARK_TRY(clause.beacon, item.has("key") ? index_by_key(item) : index_by_position(item));
      DAYMARK_TRY(clause.round_trip_us_max, number_at<std::uint32_t>(item, "rtt_us"));
    }
    std::ranges::sort(std::span(into.clauses).first(into.clause_count), {},
                      &order::FenceClause::beacon);
    std::string& text = out_.zones.emplace_back();
    const auto zone = node.find("zone");
    if (!zone) return {};
    DAYMARK_TRY(const JsonNode name, zone->at("name"));
    DAYMARK_CHECK(name.plain_text(zone_size_max));
    text = print_json(zone->value());
    if (text.size() > zone_size_max) return zone->invalid("is longer than 4096 bytes");
    return {};
  }

 private:
  std::uint8_t operator_index(std::string_view name) {
    auto at = std::ranges::find(operators_, name);
    if (at == operators_.end()) at = operators_.emplace(at, name);
    return static_cast<std::uint8_t>(at - operators_.begin());
  }

  [[nodiscard]] Outcome<std::uint8_t> index_by_position(const JsonNode& clause) const {
    DAYMARK_TRY(const JsonNode beacon, clause.at("beacon"));
    DAYMARK_TRY(const std::uint8_t index, beacon.number<std::uint8_t>());
    if (index >= position_count_) return beacon.must_be("the index of a beacon in the charter");
    return index;
  }

  Outcome<std::uint8_t> index_by_key(const JsonNode& clause) {
    order::FenceBeacon beacon;
    DAYMARK_TRY(const JsonNode key, clause.at("key"));
    DAYMARK_TRY(beacon.key.bytes, key.bytes<sizeof(beacon.key.bytes)>());
    DAYMARK_TRY(beacon.place.latitude, degrees_e7_at(clause, "lat", 90));
    DAYMARK_TRY(beacon.place.longitude, degrees_e7_at(clause, "lon", 180));
    DAYMARK_TRY(const JsonNode operator_field, clause.at("operator"));
    DAYMARK_TRY(const std::string operator_name, operator_field.text());
    for (std::size_t i = 0; i < fence_.beacon_count; ++i) {
      const order::FenceBeacon& known = fence_.beacons[i];
      if (known.key == beacon.key && known.place == beacon.place)
        return static_cast<std::uint8_t>(i);
    }
    if (fence_.beacon_count == order::beacons_max) {
      return key.invalid("is one beacon more than a geofence has room for");
    }
    beacon.operator_index = operator_index(operator_name);
    fence_.beacons[fence_.beacon_count] = beacon;
    return static_cast<std::uint8_t>(fence_.beacon_count++);
  }

  TermsFence& out_;
  order::Fence& fence_;
  std::size_t position_count_;
  std::vector<std::string> operators_;
};

bool lacks_key(const JsonNode& alternative) {
  const auto clauses = items_at(alternative, "clauses", order::fence_clauses_max);
  return clauses && std::ranges::any_of(*clauses, [](const auto& one) { return !one.has("key"); });
}

/// How long after its last receipt a chip can still prove an alternative. The distance that it may
/// have moved since then adds 2.002 µs to the round trip for each second.
Millis shown_for(const order::FenceAlternative& alternative) {
  // Such an alternative is rejected when its licence is encoded.
  if (alternative.needed == 0 || alternative.needed > alternative.clause_count) return {};
  std::array<std::uint32_t, order::fence_clauses_max> limits{};
  const auto all = std::span(limits).first(alternative.clause_count);
  std::ranges::transform(order::clauses_of(alternative), all.begin(),
                         &order::FenceClause::round_trip_us_max);
  std::ranges::sort(all, std::ranges::greater{});
  const std::uint32_t needed = all[alternative.needed - 1U];
  return {std::int64_t{needed} * 1'000'000 / order::fence_nanos_per_second};
}

}  // namespace

bool has_positions(const JsonNode& field) {
  const auto alternatives = items_at(field, "alternatives", order::fence_alternatives_max);
  return alternatives && std::ranges::any_of(*alternatives, lacks_key);
}

Outcome<TermsFence> read_fence_field(const JsonNode& field, const order::Charter& positions,
                                     std::span<const order::Charter> reached) {
  TermsFence out;
  DAYMARK_TRY(out.fence.faults, number_at<std::uint8_t>(field, "faults"));
  DAYMARK_TRY(auto items, items_at(field, "alternatives", order::fence_alternatives_max));
  DAYMARK_TRY(const auto later, later_charter_of(items));
  const auto is_later = [&](const order::Charter& one) {
    return one.revision >= later->revision && order::beacons_id(one) == later->beacons;
  };
  if (later && std::ranges::any_of(reached, is_later)) {
    std::erase_if(items, [](const JsonNode& item) { return !item.has("next"); });
    out.fence.faults = later->faults;
  } else if (later) {
    out.prepared_for = later->beacons;
  }
  const bool needs_positions = items.empty() || std::ranges::any_of(items, lacks_key);
  FenceBuilder builder(out,
                       positions.beacon_list().first(needs_positions ? positions.beacon_count : 0));
  for (const JsonNode& item : items)
    DAYMARK_CHECK(builder.add_alternative(item));
  return out;
}

Outcome<void> check_fence(const order::Fence& fence, const order::Charter& charter) {
  const order::Bounds& bounds = charter.bounds;
  Millis shown{};
  for (const order::FenceAlternative& alternative : order::alternatives_of(fence))
    shown = std::max(shown, shown_for(alternative));
  const Millis lasting = std::min(shown, bounds.fence_age) + bounds.grace;
  if (charter.edition == order::Edition::first || charter.trial || lasting >= bounds.notice) {
    return {};
  }
  return refuse(errc::charter_stop_before_notice, "terms",
                fmt::format("geofence: {} < N = {}", to_words(lasting), to_words(bounds.notice)));
}

}  // namespace daymark::authority
