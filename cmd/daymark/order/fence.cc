// daymark order fence compile|plan: turns a zone into limits on round-trip times, and plans beacon
// locations.
#include "daymark/locate/fence.h"

#include "common/arguments.h"
#include "common/commands.h"
#include "common/data_files.h"
#include "common/options.h"
#include "locate/fleet.h"
#include <fmt/format.h>

#include "daymark/authority/client/charter_history.h"
#include "daymark/authority/protocol/fence_terms.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/geo/borders.h"
#include "daymark/locate/errors.h"
#include "daymark/locate/fence_advice.h"
#include "daymark/locate/fence_file.h"
#include "daymark/locate/fence_inputs.h"
#include "daymark/locate/gpu/fleet_sites.h"
#include "daymark/order/charter.h"
#include "daymark/order/fence_timing.h"
#include "daymark/order/geofence.h"
#include "daymark/report/fence_map.h"
#include "daymark/workbook/table_file.h"

namespace daymark::cli {

namespace {

struct FenceOptions {
  locate::ZoneSpec zone;
  bool fleet = false;
  AuthorityAccess authority;
  std::string beacons;
  std::string charter;
  std::string next_charter;
  std::string sites;
  std::string rtt;
  std::string law_nodes;
  std::string law_rtt;
  std::string speed = "light";
  std::optional<std::uint32_t> faults;
  double fail_percent = 5;
  double age_s = static_cast<double>(order::fence_receipt_age.value) / 1000;
  double cost = 1;
  std::string out;
  std::string svg;
  std::string borders;
};

/// What a geofence is compiled from.
struct FenceInputs {
  locate::ZoneSpec zone;
  locate::FenceTask task;
  std::vector<Byte> charter;  ///< Empty if the beacons come from a table.
  std::vector<Byte> pending;  ///< The charter of a logged amendment, with --fleet.
};

Outcome<void> read_beacons(const FenceOptions& options, FenceInputs& inputs) {
  locate::FenceTask& task = inputs.task;
  if (!options.charter.empty()) {
    const std::string& file = options.charter;
    DAYMARK_TRY(inputs.charter, read_file(file, order::charter_size_max));
    DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(inputs.charter), file));
    DAYMARK_TRY(task.beacons, about(locate::fence_beacons(charter), file));
    return {};
  }
  if (options.beacons.empty()) return {};
  DAYMARK_TRY(const std::string text, workbook::read_table(options.beacons));
  DAYMARK_TRY(task.beacons, locate::parse_beacons(text, options.beacons));
  return {};
}

Outcome<void> read_fleet(const FenceOptions& options, const Session& session, FenceInputs& inputs) {
  locate::FenceTask& task = inputs.task;
  DAYMARK_TRY(const FleetReader fleet,
              FleetReader::open(options.authority, options.charter, session));
  inputs.charter.assign(fleet.charter().encoded.begin(), fleet.charter().encoded.end());
  DAYMARK_TRY(auto amendment, client::fetch_amendment(fleet.server(), fleet.charter()));
  if (amendment) inputs.pending = std::move(amendment->charter);
  task.faults = options.faults.value_or(fleet.charter().faults);
  DAYMARK_TRY(task.beacons, about(locate::fence_beacons(fleet.charter()), "charter"));
  DAYMARK_TRY(const std::vector<locate::Observation> gpus, fleet.observe_all());
  const std::vector<std::string> unmeasured = locate::set_fleet_sites(gpus, task);
  if (task.sites.empty()) {
    return refuse(errc::locate_unmeasured, "--fleet",
                  "`daymark locate --gpu NAME` says why no beacon has measured a GPU");
  }
  if (!unmeasured.empty()) {
    session.log(fmt::format(
        "warning: no beacon has measured {} of the GPUs, such as {}. They are left out, and will "
        "fail the geofence until a beacon reaches them.",
        unmeasured.size(), unmeasured.front()));
  }
  return {};
}

Outcome<FenceInputs> fence_inputs_of(const FenceOptions& options, const geo::Borders& borders,
                                     const Session& session) {
  locate::ZoneSpec spec = options.zone;
  if (!spec.near.empty()) {
    DAYMARK_TRY(const geo::LatLon centre, place_argument("--near", spec.near));
    spec.near = fmt::format("{:.7f},{:.7f}", centre.latitude(), centre.longitude());
  }
  // The stored zone must keep its meaning when a group gets a new edition.
  for (locate::AreaSpec* area : {&spec.included, &spec.excluded}) {
    for (std::string& name : area->countries)
      name = borders.full_name(name);
  }
  DAYMARK_TRY(geo::Zone zone, locate::build_zone(spec, borders));
  FenceInputs out{
      spec,
      {std::move(zone), {}, {}, options.faults.value_or(1), {}, options.fail_percent / 100},
      {},
      {}};
  locate::FenceTask& task = out.task;
  task.age_s = options.age_s;
  DAYMARK_TRY(task.speed, about(locate::parse_speed(options.speed), "--speed"));
  if (options.fleet) {
    DAYMARK_CHECK(read_fleet(options, session, out));
    return out;
  }
  DAYMARK_CHECK(read_beacons(options, out));
  DAYMARK_TRY(const std::string sites, workbook::read_table(options.sites));
  DAYMARK_TRY(task.sites, locate::parse_sites(sites, options.sites));
  if (options.rtt.empty()) return out;
  DAYMARK_TRY(const std::string delays, workbook::read_table(options.rtt));
  DAYMARK_TRY(task.measured, locate::parse_site_delays(delays, task, options.rtt));
  return out;
}

/// Writes the map for --svg.
Outcome<void> write_fence_map(const FenceOptions& options, const geo::Borders& borders,
                              const report::MapScene& scene) {
  if (options.svg.empty()) return {};
  return write_text(options.svg, report::map_svg(scene, borders));
}

struct FenceReport {
  nlohmann::ordered_json json;
  std::string text;
};

FenceReport fence_report_of(const locate::CompiledFence& fence, const locate::FenceTask& task) {
  FenceReport out{printed_json(locate::to_json(fence, task)), locate::to_text(fence, task)};
  const std::optional<locate::BeaconAdvice> advice = locate::advise_beacon(fence, task);
  out.json["advice"] = advice ? locate::advice_json(*advice, task) : nullptr;
  if (advice) out.text += locate::advice_text(*advice, task, shipped_place_names());
  return out;
}

Outcome<order::Fence> read_compiled(const nlohmann::ordered_json& field,
                                    const order::Charter& charter) {
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(print_json(field), {"geofence"}));
  DAYMARK_TRY(const authority::TermsFence read,
              authority::read_fence_field(document.root(), charter, {}));
  return read.fence;
}

/// The authority would refuse to issue licences with a geofence that fails this check.
Outcome<void> check_notice_period(const order::Fence& fence, const order::Charter& charter) {
  Outcome<void> out = authority::check_fence(fence, charter);
  if (out) return out;
  out.error().subject = "geofence";
  out.error().detail += "; amend the charter so that its grace period is as long as its notice";
  return out;
}

/// Returns the charter of --next-charter, or of a pending amendment that would break the geofence.
/// The result is empty if the geofence needs no alternatives for another charter.
Outcome<std::vector<Byte>> next_charter_for(const FenceOptions& options, const FenceInputs& inputs,
                                            const order::Charter& current,
                                            const nlohmann::ordered_json& field) {
  std::vector<Byte> out = inputs.pending;
  const std::string& file = options.next_charter;
  if (!file.empty()) {
    DAYMARK_TRY(out, read_file(file, order::charter_size_max));
  }
  if (out.empty()) return out;
  DAYMARK_TRY(const order::Charter next, about(order::parse_charter(out), file));
  if (next.fleet != current.fleet || next.revision <= current.revision) {
    return refuse(errc::usage_wrong, "--next-charter",
                  "The file is not a later revision of the fleet's charter.");
  }
  DAYMARK_TRY(const order::Fence fence, read_compiled(field, current));
  DAYMARK_CHECK(check_notice_period(fence, next));
  if (order::amendment_conflict(fence, current, next).empty()) out.clear();
  return out;
}

/// Adds the alternatives for the next charter to the report's geofence, or withdraws that geofence
/// if the next charter's beacons cannot prove the zone.
Outcome<void> prepare_for_amendment(const FenceOptions& options, const FenceInputs& inputs,
                                    const order::Charter& current, const locate::PathLaw& law,
                                    FenceReport& report) {
  DAYMARK_TRY(const auto encoded, next_charter_for(options, inputs, current, report.json["fence"]));
  if (encoded.empty()) return {};
  DAYMARK_TRY(const order::Charter next, about(order::parse_charter(encoded), "next charter"));
  DAYMARK_TRY(const locate::FenceTask task,
              about(locate::task_after_amendment(inputs.task, current, next), "next charter"));
  DAYMARK_TRY(const locate::CompiledFence fence, locate::compile_fence(task, law));
  const FenceReport later = fence_report_of(fence, task);
  report.text +=
      fmt::format("\nafter the amendment to revision {}:\n{}", next.revision, later.text);
  report.json["next"] = later.json;
  report.json["next"].erase("fence");
  if (fence.holds()) {
    return locate::add_next_alternatives(report.json["fence"], {fence, task, inputs.zone, &next});
  }
  report.json["holds"] = false;
  report.json["refused"] = report.json["fence"];
  report.json["fence"] = nullptr;
  return {};
}

Outcome<Exit> compile(const FenceOptions& options, const Session& session) {
  DAYMARK_TRY(const geo::Borders borders, geo::load_borders(options.borders));
  DAYMARK_TRY(const FenceInputs inputs, fence_inputs_of(options, borders, session));
  const locate::FenceTask& task = inputs.task;
  DAYMARK_TRY(const locate::DelayMatrix mesh,
              locate::load_matrix(options.law_nodes, options.law_rtt));
  const locate::PathLaw law(mesh);
  DAYMARK_TRY(const locate::CompiledFence fence, locate::compile_fence(task, law));
  DAYMARK_CHECK(write_fence_map(options, borders, report::scene_of_fence(fence, task)));
  FenceReport report = fence_report_of(fence, task);
  if (fence.holds() && inputs.charter.empty()) {
    report.json["fence"] = locate::fence_field({fence, task, inputs.zone});
  } else if (fence.holds()) {
    DAYMARK_TRY(const auto charter, about(order::parse_charter(inputs.charter), "charter"));
    report.json["fence"] = locate::fence_field({fence, task, inputs.zone, &charter});
    DAYMARK_TRY(const order::Fence compiled, read_compiled(report.json["fence"], charter));
    DAYMARK_CHECK(check_notice_period(compiled, charter));
    DAYMARK_CHECK(prepare_for_amendment(options, inputs, charter, law, report));
  }
  const bool holds = !report.json["fence"].is_null();
  if (holds && !options.out.empty())
    DAYMARK_CHECK(write_text(options.out, print_json(report.json["fence"], 2) + "\n"));
  session.print(report.json, report.text);
  return exit_of(holds);
}

Outcome<Exit> plan(const FenceOptions& options, const Session& session) {
  DAYMARK_TRY(const geo::Borders borders, geo::load_borders(options.borders));
  DAYMARK_TRY(const FenceInputs inputs, fence_inputs_of(options, borders, session));
  const locate::FenceTask& task = inputs.task;
  DAYMARK_TRY(const locate::DelayMatrix mesh,
              locate::load_matrix(options.law_nodes, options.law_rtt));
  DAYMARK_TRY(const locate::FencePlan plan,
              locate::plan_fence(task, locate::PathLaw(mesh), options.cost));
  DAYMARK_CHECK(write_fence_map(options, borders, report::scene_of_plan(plan, task)));
  session.print_text(locate::to_json(plan, task), locate::to_text(plan, task));
  return Exit::success;
}

void add_zone_options(CLI::App& command, locate::ZoneSpec& zone) {
  CLI::Option* near = command.add_option("--near", zone.near,
                                         "Centre of a circular zone, as LAT,LON or a large city");
  CLI::Option* within =
      command.add_option("--within", zone.within_km, "Radius of the circular zone, in km");
  near->needs(within);
  within->needs(near);
  CLI::Option* country =
      command
          .add_option(
              "--country", zone.included.countries,
              "Countries in the zone, as ISO 3166 codes or groups such as D:5, separated by commas")
          ->delimiter(',');
  CLI::Option* polygon = command.add_option("--polygon", zone.included.polygon_file,
                                            "GeoJSON file of polygons to add to the zone");
  for (CLI::Option* excluded :
       {command
            .add_option("--not-country", zone.excluded.countries,
                        "Make the zone everywhere except these countries")
            ->delimiter(','),
        command.add_option("--not-polygon", zone.excluded.polygon_file,
                           "Make the zone everywhere except the polygons in this GeoJSON file")})
    excluded->excludes(near)->excludes(country)->excludes(polygon);
}

void add_site_options(CLI::App& command, FenceOptions& options) {
  CLI::Option* fleet = command.add_flag(
      "--fleet", options.fleet,
      "Take the beacons, the sites and their round-trip times from the running fleet");
  add_authority_options(command, options.authority)->needs(fleet);
  CLI::Option* beacons = command.add_option(
      "--beacons", options.beacons,
      "CSV file of the beacons in the charter's order, with columns id,lat,lon,operator");
  command.add_option("--charter", options.charter, "Charter file that lists the existing beacons")
      ->excludes(beacons);
  CLI::Option* sites = command.add_option("--sites", options.sites,
                                          "CSV file of the sites, with columns id,lat,lon,chips");
  CLI::Option* rtt = command.add_option(
      "--rtt", options.rtt,
      "CSV file of round-trip times measured at the sites, with columns site,beacon,rtt_ms");
  fleet->excludes(beacons)->excludes(sites)->excludes(rtt);
}

void add_common_options(CLI::App& command, const std::shared_ptr<FenceOptions>& options) {
  options->borders = data_path("borders/countries.txt");
  options->law_nodes = data_path("rtt/cloud/nodes.csv");
  options->law_rtt = data_path("rtt/cloud/rtt.csv");
  add_zone_options(command, options->zone);
  add_site_options(command, *options);
  command.add_option("--law-nodes", options->law_nodes,
                     "CSV file of reference nodes, used to estimate unmeasured round-trip times "
                     "(default: the data shipped with Daymark)");
  command.add_option("--law-rtt", options->law_rtt,
                     "CSV file of round-trip times between the reference nodes");
  add_with_default(command, "--speed", options->speed,
                   "Maximum one-way signal speed: fiber, light, or a number in km per ms");
  command
      .add_option("--faults", options->faults,
                  "Number of beacon operators that may be dishonest (default: the charter's with "
                  "--fleet, otherwise 1)")
      ->check(CLI::Range(0, 8));
  add_with_default(command, "--fail-at-most", options->fail_percent,
                   "Maximum percentage of the time for which an honest GPU may fail the geofence")
      ->check(CLI::Range(0.0, 100.0));
  add_with_default(
      command, "--age", options->age_s,
      "Maximum age of a beacon receipt, in seconds. Hosts measure often enough for the "
      "default; hosts of format version 2 need 3700")
      ->check(CLI::Range(0.0, 1e6));
  add_svg_option(command, options->svg, "a map");
  command.add_option("--borders", options->borders,
                     "File of country borders (default: the data shipped with Daymark)");
}

void require_zone_and_sites(const FenceOptions& options) {
  const locate::ZoneSpec& zone = options.zone;
  const bool named = !zone.near.empty() || !zone.included.countries.empty() ||
                     !zone.included.polygon_file.empty() || !zone.excluded.countries.empty() ||
                     !zone.excluded.polygon_file.empty();
  if (!named) throw CLI::RequiredError("one of --near, --country, --polygon, --not-country");
  if (!options.fleet && options.sites.empty()) throw CLI::RequiredError("one of --fleet, --sites");
}

}  // namespace

void define_order_fence_compile(CLI::App& command, Session& session) {
  auto options = std::make_shared<FenceOptions>();
  add_common_options(command, options);
  command
      .add_option("--next-charter", options->next_charter,
                  "Charter file of a planned amendment, after which the geofence must also hold "
                  "(default with --fleet: that of a pending amendment)")
      ->excludes("--beacons");
  command.add_option("--out", options->out,
                     "Write the \"fence\" field for a licence terms file to this file");
  command.footer(
      "Exits with status 1 and writes no --out file if honest GPUs would fail the geofence too "
      "often.\n"
      "Example: daymark order fence compile --fleet --not-country CN --out fence.json");
  command.callback([options, &session] {
    require_zone_and_sites(*options);
    if (!options->fleet && options->charter.empty() && options->beacons.empty())
      throw CLI::RequiredError("one of --charter, --beacons");
    session.run([&] { return compile(*options, session); });
  });
}

void define_order_fence_plan(CLI::App& command, Session& session) {
  auto options = std::make_shared<FenceOptions>();
  add_common_options(command, options);
  add_with_default(command, "--cost", options->cost, "Cost of one beacon");
  command.footer(
      "Example: daymark order fence plan --country DE --sites s.csv --beacons b.csv --cost 20000");
  command.callback([options, &session] {
    require_zone_and_sites(*options);
    session.run([&] { return plan(*options, session); });
  });
}

}  // namespace daymark::cli
