#include "daymark/inventory/stocktake/record_locations.h"

#include <algorithm>
#include <map>
#include <utility>

#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/image/errors.h"
#include "daymark/inventory/stocktake/image/firmware_history.h"
#include "daymark/inventory/stocktake/image/phrases_internal.h"
#include "daymark/inventory/stocktake/input_files.h"
#include "daymark/inventory/stocktake/phrases_internal.h"
#include "daymark/inventory/stocktake/server_contents.h"

namespace daymark::stocktake {

namespace {

using evidence::DeviceClaim;

/// One GPU in one record.
struct Sighting {
  const std::string* file = nullptr;
  std::shared_ptr<const locate::Location> location;
  bool is_from_bmc = false;
};

std::shared_ptr<const locate::Location> location_with_firmware(const GpuResult& one) {
  if (!one.location || one.reason.code != errc::image_firmware_differs) return one.location;
  auto out = std::make_shared<locate::Location>(*one.location);
  out->sentence = image_phrase::place_with_other_firmware.format_all(out->sentence);
  return out;
}

/// A measurement from before a declared move is not a contradiction.
void mark_declared_move(const std::string& name, const evidence::DeviceHistory& history,
                        Sighting& one) {
  if (!one.location || !basis_of(*one.location).is_adverse() ||
      !history.has_declared_move(name, *one.file))
    return;
  auto moved = std::make_shared<locate::Location>(*one.location);
  moved->doubts.push_back(locate::EvidenceDoubt::moved);
  moved->sentence = phrase::moved_since.format_all(moved->sentence);
  one.location = std::move(moved);
}

const locate::Location* deciding_location(const std::string& name, std::span<const Sighting> all,
                                          const evidence::DeviceHistory& history) {
  const auto rank = [](const locate::Location& one) {
    const evidence::Basis basis = basis_of(one);
    return std::tuple(basis.strength() == evidence::Strength::contradicted, basis.is_adverse(),
                      basis.shown(), one.observation.as_of);
  };
  const locate::Location* out = nullptr;
  for (const Sighting& one : all) {
    if (history.is_relabelled(name, *one.file) && one.location &&
        !basis_of(*one.location).is_adverse())
      continue;
    if (!one.location || history.is_superseded(name, DeviceClaim::place, *one.file)) continue;
    if (out == nullptr || rank(*one.location) > rank(*out)) out = one.location.get();
  }
  return out;
}

/// If a device's key later signs for a new serial, an adverse measurement applies to that serial
/// too.
void follow_relabelled(const evidence::DeviceHistory& history,
                       std::map<std::string, std::vector<Sighting>>& sightings) {
  std::vector<std::pair<std::string, Sighting>> moved;
  for (const auto& [name, all] : sightings) {
    for (const Sighting& one : all) {
      const std::string* const later = history.later_serial(name, *one.file);
      if (later != nullptr && one.location && basis_of(*one.location).is_adverse() &&
          !history.is_superseded(name, DeviceClaim::place, *one.file))
        moved.emplace_back(*later, one);
    }
  }
  for (auto& [name, one] : moved)
    sightings[name].push_back(std::move(one));
}

/// A measurement that contradicted the zone stays visible after a later one has cleared it.
void note_superseded(std::span<const Sighting> all, locate::Location& current) {
  const auto is_against = [](const Sighting& one) {
    return one.location && basis_of(*one.location).is_adverse();
  };
  const auto earlier = std::ranges::find_if(all, is_against);
  if (earlier == all.end() || basis_of(current).is_adverse()) return;
  current.sentence = phrase::superseded_place.format_all(
      current.sentence, earlier->location->finding,
      evidence::minute_in_words(earlier->location->observation.as_of));
}

/// Results that depend on the others come last.
Outcome<void> for_each_record(const std::vector<std::string>& files, CompareFilesOptions options,
                              UnixMillis now, evidence::DeviceHistory& history, const auto& take) {
  ServerContents servers;
  FirmwareHistory firmware;
  std::vector<std::pair<const std::string*, StocktakeResult>> postponed;
  for (const std::string& file : files) {
    DAYMARK_CHECK(read_beginning(file, 1));
    if (!is_stocktake_record(file)) return refuse(errc::stocktake_record, file);
    options.files = {file};
    DAYMARK_TRY(StocktakeResult result, compare_files(options, now));
    servers.add(result);
    firmware.add(result);
    if (result.image || std::ranges::any_of(result.accelerators, is_unnamed)) {
      postponed.emplace_back(&file, std::move(result));
    } else {
      take(file, result);
    }
  }
  std::ranges::stable_sort(postponed, {}, [](const auto& one) { return start_of(one.second); });
  for (auto& [file, result] : postponed) {
    firmware.compare(result);
    add_departures(servers.name_gpus(result), *file, history);
    take(*file, result);
  }
  return {};
}

void add_invalid_answers(const StocktakeResult& result, const std::string& file,
                         std::vector<InvalidAnswer>& out) {
  for (const HostResult& host : result.hosts) {
    if (host.refused || host.reason.code == errc::stocktake_bad_receipt)
      out.push_back({file, host.file, host.reason});
  }
}

}  // namespace

Outcome<RecordLocations> locate_in_records(CompareFilesOptions options, UnixMillis now) {
  const std::vector<std::string> files = std::exchange(options.files, {});
  evidence::DeviceHistory history(now + minutes(5));
  std::map<std::string, std::vector<Sighting>> sightings;
  RecordLocations out;
  const auto take = [&](const std::string& file, const StocktakeResult& result) {
    add_to_history(result, file, history);
    add_invalid_answers(result, file, out.invalid_answers);
    const std::vector<std::string> names = gpu_names_of(result);
    for (std::size_t i = 0; i < names.size(); ++i) {
      const GpuResult& one = result.accelerators[i];
      sightings[names[i]].push_back({&file, location_with_firmware(one), one.is_from_bmc});
    }
  };
  DAYMARK_CHECK(for_each_record(files, options, now, history, take));
  follow_relabelled(history, sightings);
  DAYMARK_TRY(const locate::Location unknown,
              locate::find_location({}, options.reader.query, *options.reader.place_names));
  for (auto& [name, all] : sightings) {
    for (Sighting& one : all)
      mark_declared_move(name, history, one);
    const locate::Location* const found = deciding_location(name, all, history);
    locate::Location& one = out.locations.emplace_back(found == nullptr ? unknown : *found);
    one.observation.target = one.verdict.target = name;
    if (found == nullptr) {
      const bool has_bmc = std::ranges::any_of(all, &Sighting::is_from_bmc);
      one.sentence = has_bmc ? phrase::unknown_for_bmc : phrase::unknown_in_records;
    }
    note_superseded(all, one);
    if (!options.simulation_root.empty()) one.sentence = phrase::simulated.format_all(one.sentence);
  }
  return out;
}

}  // namespace daymark::stocktake
