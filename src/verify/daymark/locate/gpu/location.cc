#include "daymark/locate/gpu/location.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <ranges>

#include "daymark/base/time.h"
#include "daymark/evidence/basis.h"
#include "daymark/locate/errors.h"
#include "daymark/locate/gpu/phrases_internal.h"
#include "daymark/locate/parallel_internal.h"

namespace daymark::locate {

namespace {

/// A larger circle covers more than 85% of the Earth, so its centre says nothing.
constexpr double named_radius_km_max = 15'000;

double round_up_km(double km) {
  const double step = std::pow(10, std::max(0.0, std::floor(std::log10(km)) - 1));
  return std::ceil(km / step) * step;
}

/// A better-known city is worth a slightly larger circle.
NamedCircle circle_around(const RegionReport& region, const geo::PlaceNames& names) {
  geo::City city = names.near(region.centroid, 5 + region.radius_km / 20);
  const double offset_km = geo::distance(city.place, region.centroid).value / 1000;
  return {std::move(city), round_up_km(region.radius_km + offset_km)};
}

bool takes_article(std::string_view country) {
  constexpr std::array endings{"Islands", "Republic", "Netherlands", "Philippines"};
  return country.starts_with("United ") ||
         std::ranges::any_of(endings, [&](const char* end) { return country.ends_with(end); });
}

/// `codes` is like "MO+D:5@2026-07-23".
Translated area_name(const std::string& codes, const geo::PlaceNames& names) {
  Translated out;
  for (const auto part : std::views::split(codes, '+')) {
    const std::string code(part.begin(), part.end());
    const std::size_t at = code.find('@');
    Translated name = at == std::string::npos
                          ? names.country(code)
                          : phrase::group.format_all(code.substr(0, at), code.substr(at + 1));
    if (takes_article(name[0])) name[0] = "the " + name[0];
    // The borders have separate entries for Hong Kong, Macao and Taiwan.
    if (name[0] == "China") name[0] = "mainland China";
    out = out[0].empty() ? name : phrase::either.format_all(out, name);
  }
  return out;
}

std::vector<geo::Zone> claims_in(const geo::Zone& zone) {
  return zone.is_intersection() ? std::get<std::vector<geo::Zone>>(zone.shape())
                                : std::vector{zone};
}

Translated zone_name(const geo::Zone& zone, const geo::PlaceNames& names) {
  if (const auto* const circle = std::get_if<geo::Circle>(&zone.shape())) {
    const double km = circle->radius_m() / 1000;
    const geo::City city = names.near(circle->centre(), 0);
    return city.place == circle->centre()
               ? phrase::circle.format_all(km, city.name)
               : phrase::circle.format_all(km, to_text(circle->centre()));
  }
  const auto* const area = std::get_if<geo::Zone::CountryZone>(&zone.shape());
  return area_name(area == nullptr ? zone.describe() : area->country.code(), names);
}

/// Says that the location is in the zone's shape, or that it is not.
const Phrase& relation_to(const geo::Zone& zone, bool is_inside) {
  const auto* const area = std::get_if<geo::Zone::CountryZone>(&zone.shape());
  const bool is_excluded = area != nullptr && area->excluded;
  return is_inside != is_excluded ? phrase::inside : phrase::outside;
}

/// Also sets `location.claims`.
Outcome<Translated> finding_of(Location& location, Question question,
                               const geo::PlaceNames& names) {
  const auto& circle = location.circle;
  Translated out = phrase::unknown;
  if (circle) out = phrase::within.format_all(std::lround(circle->radius_km), circle->city.name);
  geo::Verdict verdict = location.verdict.verdict;
  if (!location.has_zone || (!circle && verdict == geo::Verdict::undecided)) return out;
  question.with_region = false;
  const std::vector<geo::Zone> claims = claims_in(question.zone);
  for (const geo::Zone& claim : claims) {
    if (claims.size() > 1) {
      question.zone = claim;
      DAYMARK_TRY(const PlaceVerdict part, judge({}, location.observation.measurements, question));
      verdict = location.claims.emplace_back(part.verdict);
    }
    const Phrase& relation = verdict == geo::Verdict::undecided
                                 ? phrase::undecided
                                 : relation_to(claim, verdict == geo::Verdict::inside);
    out = phrase::joined.format_all(out, relation.format_all(zone_name(claim, names)));
  }
  return out;
}

void add_doubts(Location& location, const LocationQuery& query) {
  constexpr Millis clock_tolerance = minutes(5);
  const Observation& seen = location.observation;
  location.sentence = location.finding;
  location.doubts.clear();
  if (seen.measurements.empty()) return;
  const auto add = [&](EvidenceDoubt doubt, const Phrase& text) {
    location.doubts.push_back(doubt);
    location.sentence = text.format_all(location.sentence, to_rfc3339(seen.as_of).substr(0, 10));
  };
  if (!seen.is_trusted) add(EvidenceDoubt::untrusted, phrase::untrusted);
  if (!query.now) return;
  // A contradiction never expires, or waiting would improve a verdict.
  const bool can_expire = location.verdict.verdict != geo::Verdict::outside;
  if (can_expire && *query.now - seen.as_of > query.max_age)
    add(EvidenceDoubt::too_old, phrase::too_old);
  if (seen.as_of > *query.now + clock_tolerance) add(EvidenceDoubt::future, phrase::from_future);
}

std::string measurements_key(const Observation& seen) {
  std::string out = fmt::format("{} {}\n", seen.faults, static_cast<int>(seen.method));
  for (const Measurement& one : seen.measurements) {
    out += fmt::format("{} {} {} {} {} {} {}\n", one.id, one.operator_name, one.place.latitude(),
                       one.place.longitude(), one.rtt_ms, one.age.value, one.margin_km);
  }
  return out;
}

}  // namespace

bool Location::holds() const {
  return doubts.empty() &&
         (has_zone ? verdict.verdict == geo::Verdict::inside : circle.has_value());
}

Translated claim_of(const geo::Zone& zone, const geo::PlaceNames& names) {
  Translated out;
  for (const geo::Zone& claim : claims_in(zone)) {
    const Translated text = relation_to(claim, true).format_all(zone_name(claim, names));
    out = out[0].empty() ? text : phrase::joined.format_all(out, text);
  }
  return out;
}

Outcome<Location> find_location(Observation observation, const LocationQuery& query,
                                const geo::PlaceNames& names) {
  DAYMARK_TRY(const geo::Zone earth, geo::Zone::within({}, {geo::half_equator_m}));
  Question question{.zone = query.zone.value_or(earth),
                    .speed = query.speed,
                    .faults = observation.faults,
                    .widening_km_per_s = moving_km_per_s};
  if (observation.method != Method::ping) question.level = Level::host_signed;
  if (!observation.measurements.empty()) question.as_of = observation.as_of;
  std::ranges::stable_sort(observation.measurements, {},
                           [&](const Measurement& one) { return radius_km(one, question); });
  Location out;
  DAYMARK_TRY(out.verdict, judge(observation.target, observation.measurements, question));
  if (observation.measurements.empty()) out.verdict.reason = errc::locate_unmeasured;
  if (out.verdict.region && out.verdict.region->radius_km <= named_radius_km_max)
    out.circle = circle_around(*out.verdict.region, names);
  out.observation = std::move(observation);
  out.has_zone = query.zone.has_value();
  DAYMARK_TRY(out.finding, finding_of(out, question, names));
  add_doubts(out, query);
  return out;
}

evidence::Basis basis_of(const Location& location) {
  using enum evidence::Source;
  using evidence::Basis;
  const Observation& seen = location.observation;
  const auto is_about_time = [](EvidenceDoubt one) {
    return one == EvidenceDoubt::too_old || one == EvidenceDoubt::future;
  };
  if (std::ranges::any_of(location.doubts, is_about_time)) return Basis::not_shown();
  if (location.verdict.verdict == geo::Verdict::outside) {
    if (std::ranges::count(location.doubts, EvidenceDoubt::moved) > 0)
      return Basis::differs(host, seen.as_of);
    // Pings are unsigned, and measure an address that need not be the GPU's host.
    if (seen.method == Method::ping) return Basis::differs(third_party, seen.as_of);
    return seen.is_trusted ? Basis::contradicted(third_party, seen.as_of)
                           : Basis::differs(unknown_signer, seen.as_of);
  }
  const bool is_shown = location.has_zone ? location.verdict.verdict == geo::Verdict::inside
                                          : location.circle.has_value();
  if (!is_shown) return Basis::not_shown();
  const Basis out = Basis::reported(seen.method == Method::ping ? third_party : host,
                                    location.verdict.level, seen.as_of);
  return seen.is_trusted ? out : out.untrusted();
}

Outcome<Location> Locator::find(Observation observation) {
  const std::string key = measurements_key(observation);
  if (!by_measurements_.contains(key)) {
    DAYMARK_TRY(Location found, find_location(observation, query_, names_));
    by_measurements_.emplace(key, std::move(found));
  }
  Location out = by_measurements_.at(key);
  out.verdict.target = observation.target;
  if (out.verdict.as_of) out.verdict.as_of = observation.as_of;
  out.observation = std::move(observation);
  add_doubts(out, query_);
  return out;
}

Outcome<std::vector<Location>> find_locations(std::vector<Observation> observations,
                                              const LocationQuery& query,
                                              const geo::PlaceNames& names) {
  std::vector<Location> out(observations.size());
  const auto find = [&](std::size_t i) -> Outcome<void> {
    DAYMARK_TRY(out[i], find_location(std::move(observations[i]), query, names));
    return {};
  };
  DAYMARK_CHECK(for_each_index(out.size(), 0, find, [](std::size_t /*done*/) {}));
  return out;
}

}  // namespace daymark::locate
