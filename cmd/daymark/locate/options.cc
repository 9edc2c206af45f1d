#include "locate/options.h"

#include "common/arguments.h"
#include "common/data_files.h"
#include "common/options.h"

#include "daymark/locate/fence_inputs.h"

namespace daymark::cli {

namespace {

Outcome<std::optional<geo::Zone>> zone_of(const LocateOptions& options) {
  if (options.near.empty() && options.country.empty() && options.not_country.empty())
    return std::nullopt;
  locate::ZoneSpec spec{{options.country, {}}, {options.not_country, {}}, {}, options.within_km};
  if (!options.near.empty()) {
    DAYMARK_TRY(const geo::LatLon centre, place_argument("--near", options.near));
    spec.near = fmt::format("{:.7f},{:.7f}", centre.latitude(), centre.longitude());
  }
  DAYMARK_TRY(const geo::Borders borders, geo::load_borders(options.borders));
  return locate::build_zone(spec, borders);
}

}  // namespace

CLI::Option* add_nodes_option(CLI::App& command, std::string& file) {
  return command.add_option("--nodes", file,
                            "CSV file of nodes, with the columns id,lat,lon,city,country");
}

CLI::Option* add_rtt_option(CLI::App& command, std::string& file) {
  return command.add_option("--rtt", file,
                            "CSV file of round-trip times, with the columns src,dst,min_rtt_ms");
}

CLI::Option* add_landmarks_option(CLI::App& command, std::string& selection) {
  return add_with_default(command, "--landmarks", selection,
                          "Landmarks to use: nearest:K, random:K:SEED or all");
}

void add_speed_option(CLI::App& command, std::string& speed) {
  add_with_default(command, "--speed", speed,
                   "One-way signal speed: fiber, light, or a number in km per ms");
}

void add_borders_option(CLI::App& command, std::string& file) {
  file = data_path("borders/countries.txt");
  command.add_option("--borders", file, "File of country borders");
}

void add_country_options(CLI::App& command, LocateOptions& options) {
  options.borders = data_path("borders/countries.txt");
  add_repeatable(command, "--country", options.country,
                 "Check that the location is in these countries: ISO 3166 codes, or the groups "
                 "D:1, D:4 and D:5 of the US export rules, separated by commas")
      ->delimiter(',');
  add_repeatable(
      command, "--not-country", options.not_country,
      "Check that the location is outside all these countries or groups (CN is mainland China)")
      ->delimiter(',');
  add_with_default(command, "--max-age", options.max_age,
                   "Maximum age of a measurement that can confirm a country or zone");
}

Outcome<locate::LocationQuery> query_of(const LocateOptions& options) {
  locate::LocationQuery out;
  DAYMARK_TRY(out.zone, zone_of(options));
  DAYMARK_TRY(out.speed, about(locate::parse_speed(options.speed), "--speed"));
  DAYMARK_TRY(out.max_age, duration_argument("--max-age", options.max_age));
  return out;
}

Outcome<locate::DelayMatrix> load_delays(const std::string& nodes, const std::string& rtt,
                                         const Session& session) {
  DAYMARK_TRY(locate::DelayMatrix matrix, locate::load_matrix(nodes, rtt));
  if (matrix.unanswered > 0) {
    session.log(
        fmt::format("{}: skipped {} rows that have no measured delay", rtt, matrix.unanswered));
  }
  return matrix;
}

}  // namespace daymark::cli
