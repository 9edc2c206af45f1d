#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <tuple>

#include "daymark/base/hex.h"
#include "daymark/inventory/stocktake/compare/answer_timing.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/phrases_internal.h"
#include "daymark/inventory/stocktake/place_summary_internal.h"
#include "daymark/inventory/stocktake/totals.h"

namespace daymark::stocktake::internal {

namespace {

/// The JSON and the CSV file have the region of every GPU.
constexpr std::size_t regions_named_max = 4;

/// GPUs with the same verdict in circles around one city, so the widest circle contains them all.
struct RegionGroup {
  const GpuResult* widest = nullptr;
  std::size_t count = 0;
};

Translated gpus_in_words(std::size_t count) {
  return phrase::counted_gpus.format_all(count, count == 1 ? "" : "s");
}

double circle_km(const GpuResult& one) {
  return one.location->circle ? one.location->circle->radius_km : 0;
}

/// Groups that contradict the reader's zone come first, and then the largest.
std::vector<RegionGroup> region_groups_of(const StocktakeResult& result) {
  using Key = std::tuple<std::string, geo::Verdict, std::vector<geo::Verdict>,
                         std::vector<locate::EvidenceDoubt>>;
  std::map<Key, RegionGroup> groups;
  for (const GpuResult& one : result.accelerators) {
    // A second answer of a device counts for no row, but its region must not be hidden.
    if (one.standing == GpuStatus::unexpected || !one.location) continue;
    const locate::Location& found = *one.location;
    if (!found.circle && !result.has_zone) continue;
    const std::string centre = found.circle ? to_text(found.circle->city.place) : "";
    RegionGroup& group =
        groups[result.has_zone ? Key{centre, found.verdict.verdict, found.claims, found.doubts}
                               : Key{centre, {}, {}, {}}];
    if (group.count++ == 0 || circle_km(one) > circle_km(*group.widest)) group.widest = &one;
  }
  std::vector<RegionGroup> out;
  out.reserve(groups.size());
  for (const auto& [key, group] : groups)
    out.push_back(group);
  std::ranges::stable_sort(out, std::ranges::greater(), [](const RegionGroup& group) {
    return std::pair(zone_basis_of(*group.widest).is_adverse(), group.count);
  });
  return out;
}

std::string region_sentences(const StocktakeResult& result, Language language) {
  std::string out;
  std::size_t others = 0;
  for (std::size_t named = 0; const RegionGroup& group : region_groups_of(result)) {
    if (++named > regions_named_max) {
      others += group.count;
    } else {
      out += phrase::region_text.format(language, gpus_in_words(group.count),
                                        region_words(*group.widest, language));
    }
  }
  if (others > 0) out += phrase::other_regions_text.format(language, others);
  const auto unlocated = std::ranges::count_if(
      result.accelerators, [](const GpuResult& one) { return is_row(one) && !one.location; });
  if (result.has_zone && unlocated > 0) {
    out += phrase::zone_not_shown_text.format(language,
                                              gpus_in_words(static_cast<std::size_t>(unlocated)));
  }
  return out;
}

std::string site_sentences(const StocktakeResult& result, Language language) {
  if (!std::ranges::all_of(result.challenges, &ChallengeSummary::checks_place))
    return phrase::unlocated_text.format(language);
  evidence::Basis all;
  double km = 0;
  for (const GpuResult& one : result.accelerators) {
    if (!is_row(one)) continue;
    const evidence::Basis site = site_basis_of(one, result);
    if (site.shown() > 0) km = std::max(km, one.timing->site_km);
    all += site;
  }
  std::string out;
  if (const std::size_t count = all.count(evidence::Strength::contradicted); count > 0)
    out += phrase::site_contradicted_text.format(language, gpus_in_words(count));
  if (all.differing() > 0)
    out += phrase::site_differs_text.format(language, gpus_in_words(all.differing()));
  if (all.shown() > 0)
    out += phrase::place_reported_text.format(language, gpus_in_words(all.shown()), std::ceil(km));
  if (!out.empty()) return out;
  const bool has_bmcs = std::ranges::any_of(result.accelerators, &GpuResult::is_from_bmc);
  return (has_bmcs ? phrase::collector_text : phrase::place_not_shown_text).format(language);
}

/// These signatures do not count in the basis of the stocktake (PROTOCOL §13.8).
std::string uncounted_signers_sentence(const StocktakeResult& result, Language language) {
  const auto count =
      static_cast<std::size_t>(std::ranges::count_if(result.accelerators, [](const GpuResult& one) {
        return is_row(one) && one.proof && one.standing == GpuStatus::elsewhere;
      }));
  return count == 0 ? "" : phrase::signed_elsewhere_text.format(language, gpus_in_words(count));
}

std::size_t count_far_without(const StocktakeResult& result, const ListeningBeacon& beacon) {
  const auto lacks_it = [&](const GpuResult& one) {
    return one.reason.code == errc::stocktake_far && one.timing &&
           std::ranges::count(one.timing->round_trips, beacon.key, &RoundTrip::beacon) == 0;
  };
  return static_cast<std::size_t>(std::ranges::count_if(result.accelerators, lacks_it));
}

std::string silent_beacon_sentences(const StocktakeResult& result, Language language) {
  std::string out;
  std::set<std::string> named;
  for (const ChallengeSummary& challenge : result.challenges) {
    for (const ListeningBeacon& beacon : challenge.beacon_list) {
      const std::size_t count = count_far_without(result, beacon);
      if (count > 0 && named.insert(beacon.name).second)
        out += phrase::silent_beacon_text.format(language, beacon.name, gpus_in_words(count));
    }
  }
  return out;
}

/// Explains why a region can be much wider than the distance from the site.
std::string wide_region_sentences(const StocktakeResult& result, Language language) {
  Millis spread{};
  bool omits_beacon = false;
  for (const GpuResult& one : result.accelerators) {
    if (!one.location) continue;
    const std::vector<RoundTrip>& trips = one.timing->round_trips;
    const auto [first, last] = std::ranges::minmax(trips, {}, &RoundTrip::time);
    if (one.location->observation.measurements.size() < trips.size()) {
      omits_beacon = true;
    } else {
      spread = std::max(spread, last.time - first.time);
    }
  }
  std::string out = omits_beacon ? phrase::trusted_regions_text.format(language) : "";
  if (spread > minutes(5))
    out += phrase::beacon_clocks_text.format(language, spread.value / minutes(1).value);
  return out;
}

}  // namespace

std::string region_words(const GpuResult& one, Language language) {
  if (!one.location) return {};
  // The age and the beacons matter only if the reader asked for a verdict about a zone.
  return in_language(one.location->has_zone ? one.location->sentence : one.location->finding,
                     language);
}

std::string place_and_date_summary(const StocktakeResult& result, Language language) {
  const std::vector<ChallengeSummary>& all = result.challenges;
  const bool has_beacons =
      !all.empty() && std::ranges::count(all, 0U, &ChallengeSummary::beacons) == 0;
  std::string out =
      uncounted_signers_sentence(result, language) +
      (has_beacons ? site_sentences(result, language) : phrase::untimed_text.format(language)) +
      region_sentences(result, language) + wide_region_sentences(result, language) +
      silent_beacon_sentences(result, language);
  const auto is_shown = [](const GpuResult& one) { return basis_of(one).shown() > 0; };
  const auto is_undated = [&](const GpuResult& one) {
    return is_shown(one) && !one.is_date_proved;
  };
  if (std::ranges::none_of(result.accelerators, is_shown)) return out;
  if (std::ranges::none_of(result.accelerators, is_undated))
    return out + phrase::date_proved_text.format(language);
  const bool has_trust = std::ranges::any_of(all, &ChallengeSummary::is_trusted);
  if (has_beacons || has_trust) out += phrase::date_reported_text.format(language);
  for (const ChallengeSummary& one : all) {
    if (!has_trust || (one.is_trusted && !one.is_scheduled)) continue;
    const Phrase& cause = one.is_trusted ? phrase::early_challenge : phrase::untrusted_challenge;
    out += cause.format(language, to_hex(one.digest).substr(0, 8) + "…");
  }
  return out;
}

}  // namespace daymark::stocktake::internal
