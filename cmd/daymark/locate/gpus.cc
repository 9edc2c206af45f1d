// daymark locate --gpu|--all|--bundle|--record|--results: says where GPUs are.
#include <algorithm>

#include "common/arguments.h"
#include "common/data_files.h"
#include "locate/fleet.h"
#include "locate/options.h"

#include "daymark/base/file.h"
#include "daymark/bundle/verify.h"
#include "daymark/locate/gpu/location_text.h"
#include "daymark/report/location_map.h"

namespace daymark::cli {

namespace {

Outcome<locate::Observation> observe_bundle_file(const LocateOptions& options,
                                                 const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> bytes, read_file(options.bundle, bundle::bundle_size_max));
  std::optional<Digest> trust;
  if (!options.trust.empty()) {
    DAYMARK_TRY(trust, hex_argument<32>("--trust", options.trust.front()));
  }
  const bundle::BundleVerdict verdict = bundle::verify_bundle(bytes, trust);
  if (verdict.result == bundle::BundleResult::refused)
    return refuse(verdict.reason, options.bundle, verdict.part);
  if (!trust) {
    session.log("warning: the beacons are those of the bundle's own charter " +
                to_hex(verdict.charter) +
                ". Pass --trust with the fingerprint of the charter that you trust.");
  }
  DAYMARK_TRY(locate::Observation out, locate::observe_bundle(bytes));
  out.is_trusted = trust.has_value();
  return out;
}

Outcome<locate::Observation> observe_one(const LocateOptions& options, locate::Speed speed,
                                         const Session& session) {
  if (!options.results.empty()) return observe_results(options, speed);
  if (!options.bundle.empty()) return observe_bundle_file(options, session);
  DAYMARK_TRY(const auto fleet, FleetReader::open(options.authority, options.charter, session));
  return fleet.observe(options.chip);
}

Outcome<std::vector<locate::Observation>> observe_gpus(const LocateOptions& options,
                                                       locate::Speed speed,
                                                       const Session& session) {
  if (!options.all) {
    DAYMARK_TRY(locate::Observation one, observe_one(options, speed, session));
    return std::vector{std::move(one)};
  }
  DAYMARK_TRY(const auto fleet, FleetReader::open(options.authority, options.charter, session));
  return fleet.observe_all();
}

Outcome<std::vector<locate::Location>> locations_of(const LocateOptions& options,
                                                    const locate::LocationQuery& query,
                                                    const geo::PlaceNames& names,
                                                    const Session& session) {
  if (!options.records.empty()) return locate_records(options, query, names, session);
  DAYMARK_TRY(auto observations, observe_gpus(options, query.speed, session));
  for (locate::Observation& one : observations)
    one.faults = options.faults.value_or(one.faults);
  return locate::find_locations(std::move(observations), query, names);
}

}  // namespace

Outcome<Exit> locate_gpus(const LocateOptions& options, const Session& session) {
  DAYMARK_TRY(locate::LocationQuery query, query_of(options));
  query.now = session.clock()->now();
  const geo::PlaceNames names = shipped_place_names();
  DAYMARK_TRY(const auto locations, locations_of(options, query, names, session));
  if (!options.svg.empty()) {
    DAYMARK_TRY(const geo::Borders borders, geo::load_borders(options.borders));
    const report::MapScene scene =
        report::scene_of_locations(locations, query, names, session.language());
    DAYMARK_CHECK(write_text(options.svg, report::map_svg(scene, borders, session.language())));
  }
  const locate::LocationPrinter printer{&names, session.language(), session.clock()->now()};
  if (!options.all && options.records.empty()) {
    session.print(printer.json(locations.front()), printer.text(locations.front()));
  } else if (session.json()) {
    nlohmann::ordered_json items = nlohmann::ordered_json::array();
    for (const locate::Location& one : locations)
      items.push_back(printer.json(one));
    session.print({{"items", std::move(items)}}, {});
  } else {
    session.print({}, printer.table(locations));
  }
  return exit_of(!locations.empty() && std::ranges::all_of(locations, &locate::Location::holds));
}

}  // namespace daymark::cli
