// daymark locate: shows where a GPU is, or a node in a table of round-trip times.
#include "daymark/locate/locate.h"

#include <algorithm>

#include "common/arguments.h"
#include "common/commands.h"
#include "common/data_files.h"
#include "common/home.h"
#include "common/options.h"
#include "locate/fleet.h"
#include "locate/options.h"
#include "verify/options.h"

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/bundle/verify.h"
#include "daymark/locate/gpu/location_text.h"
#include "daymark/report/location_map.h"
#include "daymark/report/map.h"

namespace daymark::cli {

namespace {

/// Answers --nodes, --rtt and --target.
Outcome<Exit> locate_node(const LocateOptions& options, const Session& session) {
  DAYMARK_TRY(const locate::DelayMatrix matrix, load_delays(options.nodes, options.rtt, session));
  DAYMARK_TRY(const locate::LocationQuery query, query_of(options));
  if (!query.zone) return refuse(errc::usage_wrong, {}, "The zone is empty");
  locate::LocateRequest request{
      options.target, {*query.zone, query.speed, options.faults.value_or(0)}, {}};
  DAYMARK_TRY(request.selection, about(locate::parse_selection(options.landmarks), "--landmarks"));
  DAYMARK_TRY(locate::PlaceVerdict verdict, locate::locate(matrix, request));
  const std::size_t node = matrix.nodes.find(options.target);
  DAYMARK_TRY(const geo::Borders borders, geo::load_borders(options.borders));
  if (options.guess) verdict.calibrated = locate::soft_estimate(matrix, borders, node);
  if (!options.svg.empty()) {
    const auto scene = report::scene_of(verdict, *query.zone, matrix.nodes.nodes()[node].place);
    DAYMARK_CHECK(write_text(options.svg, report::map_svg(scene, borders)));
  }
  session.print_text(locate::to_json(verdict, session.language()),
                     locate::to_text(verdict, session.language()));
  return exit_of(verdict.verdict == geo::Verdict::inside);
}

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

/// Answers --gpu, --all, --bundle, --record and --results.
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

void add_gpu_sources(CLI::App& command, LocateOptions& options) {
  CLI::Option* chip =
      command.add_option("--gpu", options.chip,
                         std::string("Locate one GPU of the fleet, by its ") + chip_help +
                             ". With --results and no fleet, give the whole chip ID");
  CLI::Option* all =
      command.add_flag("--all", options.all, "Locate every GPU of the fleet")->excludes(chip);
  add_authority_options(command, options.authority);
  CLI::Option* charter = command.add_option(
      "--charter", options.charter,
      "Charter file that you trust to name the beacons (default: the authority's charter)");
  CLI::Option* bundle =
      command.add_option("--bundle", options.bundle, "Locate the GPU of this bundle, offline")
          ->excludes(chip, all, charter);
  CLI::Option* records =
      command
          .add_option(
              "--record", options.records,
              "Locate the GPUs of these audit records, offline; the newest evidence decides")
          ->excludes(chip, all, charter, bundle);
  add_repeatable(command, "--trust", options.trust,
                 "For --bundle, the fingerprint of the charter that you trust. For --record, the "
                 "public key file of a beacon or the SHA-256 of your challenge; can be repeated");
  add_simulation_root_option(command, options.simulation_root)->needs(records);
  CLI::Option* results = command
                             .add_option("--results", options.results,
                                         "Use these result files of RIPE Atlas or Globalping, or "
                                         "the directory that `daymark locate probe` wrote")
                             ->excludes(all, bundle, charter, records);
  command
      .add_option("--certificate", options.certificate,
                  "The file from `daymark locate respond`. Without it, only ping results are used")
      ->needs(results);
  command
      .add_option("--exclude-probe", options.excluded_probes, "Leave out the probe with this ID")
      ->delimiter(',')
      ->needs(results);
}

void add_table_source(CLI::App& command, LocateOptions& options) {
  CLI::Option* nodes = add_nodes_option(command, options.nodes)
                           ->excludes("--gpu", "--all", "--bundle", "--results", "--record");
  add_rtt_option(command, options.rtt)->needs(nodes);
  command.add_option("--target", options.target, "ID of the node to locate")->needs(nodes);
  add_landmarks_option(command, options.landmarks)->needs(nodes);
  command
      .add_flag("--guess", options.guess,
                "Also print a calibrated estimate of the location, which is not proof (takes "
                "about a second)")
      ->needs(nodes);
}

void add_question(CLI::App& command, LocateOptions& options) {
  CLI::Option* near =
      command.add_option("--near", options.near,
                         "Check that the location is in a circle around LAT,LON or a large city");
  CLI::Option* within =
      command.add_option("--within", options.within_km, "Radius of the --near circle, in km");
  near->needs(within);
  within->needs(near);
  add_country_options(command, options);
  near->excludes("--country");
  command.get_option("--max-age")->excludes("--nodes");
  add_speed_option(command, options.speed);
  command.add_option(
      "--faults", options.faults,
      "Number of beacon operators or other landmarks that may be dishonest (default: the charter's "
      "for beacons, 1 network of public probes, 0 for tables)");
  add_svg_option(command, options.svg, "a map");
  command.get_option("--faults")->excludes("--record");
  add_borders_option(command, options.borders);
}

void check_required(const LocateOptions& options) {
  if (!options.records.empty()) return;
  if (!options.trust.empty() && options.bundle.empty())
    throw CLI::RequiresError("--trust", "--bundle or --record");
  if (options.trust.size() > 1)
    throw CLI::ArgumentMismatch::AtMost("--trust", 1, options.trust.size());
  if (!options.nodes.empty()) {
    if (options.rtt.empty() || options.target.empty())
      throw CLI::RequiredError("--nodes, --rtt and --target");
    if (options.near.empty() && options.country.empty() && options.not_country.empty())
      throw CLI::RequiredError("one of --near, --country, --not-country");
  } else if (options.results.empty()) {
    if (options.chip.empty() && !options.all && options.bundle.empty())
      throw CLI::RequiredError("one of --gpu, --all, --bundle, --record, --results, --nodes");
  } else if (!options.chip.empty() && options.certificate.empty()) {
    throw CLI::RequiresError("--gpu with --results", "--certificate");
  }
}

}  // namespace

void define_locate(CLI::App& command, Session& session) {
  auto options = std::make_shared<LocateOptions>();
  add_gpu_sources(command, *options);
  add_table_source(command, *options);
  add_question(command, *options);
  command.footer(
      "Exits with status 1 if a location is unknown, too old or untrusted, or if the check does "
      "not hold.\n"
      "Example: daymark locate --gpu gpu0 --not-country CN --svg map.svg");
  command.callback([options, &command, &session] {
    if (!command.get_subcommands().empty()) return;
    check_required(*options);
    session.run(
        [&] { return (options->nodes.empty() ? locate_gpus : locate_node)(*options, session); });
  });
}

}  // namespace daymark::cli
