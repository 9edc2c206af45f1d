#include "daymark/locate/gpu/fleet_sites.h"

#include <algorithm>
#include <cmath>
#include <map>

#include "daymark/base/text.h"
#include "daymark/locate/matrix.h"
#include "daymark/locate/verdict_internal.h"

namespace daymark::locate {

namespace {

/// The GPUs of one site. `rtt_ms` has one entry for each beacon.
struct SimilarGpus {
  std::string first;
  std::size_t count = 0;
  std::vector<double> rtt_ms;
};

std::vector<double> round_trips_of(const Observation& gpu, const FenceTask& task) {
  std::vector<double> out;
  for (const FenceBeacon& beacon : task.beacons) {
    const auto found = std::ranges::find(gpu.measurements, sanitise(beacon.id), &Measurement::id);
    out.push_back(found == gpu.measurements.end() ? max_rtt_ms : found->rtt_ms);
  }
  return out;
}

/// Round trips are similar if they differ by less than about a millisecond plus a quarter.
std::vector<int> classes_of(const std::vector<double>& rtt_ms) {
  std::vector<int> out;
  out.reserve(rtt_ms.size());
  for (const double ms : rtt_ms)
    out.push_back(static_cast<int>(std::log1p(ms / 4) / std::log(1.25)));
  return out;
}

/// If the beacons contradict each other, the site is taken to be at the fastest one.
geo::LatLon place_of(const SimilarGpus& site, const FenceTask& task) {
  std::vector<geo::Disc> discs;
  for (std::uint32_t i = 0; i < task.beacons.size(); ++i) {
    if (site.rtt_ms[i] < max_rtt_ms)
      discs.push_back({task.beacons[i].place, light.km_per_ms * site.rtt_ms[i] / 2 * 1000, i});
  }
  const geo::LatLon fastest = std::ranges::min(discs, {}, &geo::Disc::radius_m).centre;
  return estimate(discs, 0, fiber.km_per_ms / light.km_per_ms).value_or(fastest);
}

}  // namespace

std::vector<std::string> set_fleet_sites(std::span<const Observation> fleet, FenceTask& task) {
  std::vector<std::string> unmeasured;
  std::map<std::vector<int>, SimilarGpus> groups;
  for (const Observation& gpu : fleet) {
    const std::vector<double> rtt_ms = round_trips_of(gpu, task);
    if (std::ranges::all_of(rtt_ms, [](double ms) { return ms >= max_rtt_ms; })) {
      unmeasured.push_back(gpu.target);
      continue;
    }
    SimilarGpus& group =
        groups.try_emplace(classes_of(rtt_ms), gpu.target, 0, rtt_ms).first->second;
    ++group.count;
    std::ranges::transform(group.rtt_ms, rtt_ms, group.rtt_ms.begin(), std::ranges::max);
  }
  task.sites.clear();
  task.measured.clear();
  for (const auto& [classes, group] : groups) {
    for (std::size_t beacon = 0; beacon < task.beacons.size(); ++beacon)
      task.measured.push_back({task.sites.size(), beacon, group.rtt_ms[beacon]});
    const std::string id = group.count == 1
                               ? group.first
                               : fmt::format("{} and {} more", group.first, group.count - 1);
    task.sites.push_back({id, place_of(group, task), static_cast<double>(group.count)});
  }
  return unmeasured;
}

}  // namespace daymark::locate
