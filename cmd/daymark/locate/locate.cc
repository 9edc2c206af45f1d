// daymark locate: the options of the command, which says where a GPU or another node is.
#include "common/commands.h"
#include "common/home.h"
#include "locate/options.h"

namespace daymark::cli {

namespace {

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
              "Locate the GPUs of these stocktake records, offline; the newest evidence decides")
          ->excludes(chip, all, charter, bundle);
  add_repeatable(command, "--trust", options.trust,
                 "For --bundle, the fingerprint of the charter that you trust. For --record, the "
                 "public key file of a beacon, which can be repeated");
  command
      .add_option(
          "--simulation-root", options.simulation_root,
          "For simulations: verify records against this root certificate (PEM), not NVIDIA's")
      ->needs(records);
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
  CLI::Option* nodes =
      command
          .add_option("--nodes", options.nodes,
                      "CSV file of nodes, with the columns id,lat,lon,city,country")
          ->excludes("--gpu", "--all", "--bundle", "--results", "--record");
  command
      .add_option("--rtt", options.rtt,
                  "CSV file of round-trip times, with the columns src,dst,min_rtt_ms")
      ->needs(nodes);
  command.add_option("--target", options.target, "ID of the node to locate")->needs(nodes);
  add_with_default(command, "--landmarks", options.landmarks,
                   "Landmarks to use: nearest:K, random:K:SEED or all")
      ->needs(nodes);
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
  add_with_default(command, "--speed", options.speed,
                   "One-way signal speed: fiber, light, or a number in km per ms");
  command.add_option(
      "--faults", options.faults,
      "Number of beacon operators or other landmarks that may be dishonest (default: the charter's "
      "for beacons, 1 network of public probes, 0 for tables)");
  command.add_option("--svg", options.svg, "Write a map to this SVG file");
  command.get_option("--faults")->excludes("--record");
  command.add_option("--borders", options.borders, "File of country borders");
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
  command.callback([options, &session, &command] {
    if (!command.get_subcommands().empty()) return;
    check_required(*options);
    session.run(
        [&] { return (options->nodes.empty() ? locate_gpus : locate_node)(*options, session); });
  });
}

}  // namespace daymark::cli
