// The options of `daymark locate`, and those that other commands share with it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/authority_access.h"
#include "common/session.h"

#include "daymark/geo/borders.h"
#include "daymark/geo/place_names.h"
#include "daymark/locate/gpu/location.h"
#include "daymark/locate/locate.h"

namespace daymark::cli {

struct LocateOptions {
  // A running fleet, or a bundle from one.
  std::string chip;
  bool all = false;
  AuthorityAccess authority;
  std::string charter;
  std::string bundle;
  std::vector<std::string> trust;
  // Records of inventory audits.
  std::vector<std::string> records;
  std::string simulation_root;
  // Public probes.
  std::vector<std::string> results;
  std::string certificate;
  std::vector<std::string> excluded_probes;
  // Tables.
  std::string nodes;
  std::string rtt;
  std::string target;
  std::string landmarks = "all";
  bool guess = false;
  // The question and the output.
  std::string near;
  double within_km = 0;
  std::vector<std::string> country;
  std::vector<std::string> not_country;
  std::string max_age = "90d";
  std::string speed = "light";
  std::optional<std::uint32_t> faults;
  std::string svg;
  std::string borders;
};

CLI::Option* add_nodes_option(CLI::App& command, std::string& file);
CLI::Option* add_rtt_option(CLI::App& command, std::string& file);
CLI::Option* add_landmarks_option(CLI::App& command, std::string& selection);
void add_speed_option(CLI::App& command, std::string& speed);
/// Also sets `file` to the shipped borders.
void add_borders_option(CLI::App& command, std::string& file);

/// Adds --country, --not-country and --max-age, and selects the shipped borders.
void add_country_options(CLI::App& command, LocateOptions& options);

/// The zone and the speed. Errors: errc::country_unknown, errc::locate_speed, and those of
/// place_argument.
[[nodiscard]] Outcome<locate::LocationQuery> query_of(const LocateOptions& options);

/// Reads the files of --nodes and --rtt, and warns about rows without a measured delay.
[[nodiscard]] Outcome<locate::DelayMatrix> load_delays(const std::string& nodes,
                                                       const std::string& rtt,
                                                       const Session& session);

/// Verifies --record, and warns about each invalid answer.
[[nodiscard]] Outcome<std::vector<locate::Location>> locate_records(
    const LocateOptions& options, const locate::LocationQuery& query, const geo::PlaceNames& names,
    const Session& session);
/// Reads and verifies --results.
[[nodiscard]] Outcome<locate::Observation> observe_results(const LocateOptions& options,
                                                           locate::Speed speed);

}  // namespace daymark::cli
