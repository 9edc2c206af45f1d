// Reads what RIPE Atlas and Globalping report, in their own formats. Nothing is verified here.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/json.h"
#include "daymark/geo/lat_lon.h"
#include "daymark/locate/probes/challenge.h"

namespace daymark::probes {

inline constexpr std::size_t results_size_max = 64UL << 20;

/// All text is safe to print, except for an answer.
struct Probe {
  std::string id;  ///< Such as "atlas-6001" or "globalping-SG-Singapore-AS16509".
  /// It is empty if the network states no location, knows only the country, or disputes it.
  std::optional<geo::LatLon> place;
  double margin_km = 0;  ///< How far the probe may be from `place`.
  /// Such as "AS16509", or the ID if it is unknown. One owner may have many probes in a network.
  std::string network = {};
  bool is_anchor = false;  ///< An anchor of RIPE Atlas is a server that RIPE NCC has approved.
};

struct ProbeResult {
  std::string probe;
  std::string measurement;
  std::string target;  ///< The address that was measured.
  bool is_ping = false;
  bool is_atlas = false;
  UnixMillis time;  ///< The round trip took place between `time` and `time + span`.
  Millis span;
  /// An upper bound that includes the timer's resolution. It is empty if there was no answer.
  std::optional<double> rtt_ms;
  Exchange exchange;         ///< The challenge is the one that the probe sent, or empty.
  bool is_repeated = false;  ///< The probe sent the challenge more than once, or to a resolver.
};

struct ProbeResults {
  std::map<std::string, Probe> probes;
  std::vector<ProbeResult> results;
  /// For each Atlas measurement whose definition was read, whether each probe draws its own
  /// challenge and sends it to one address only.
  std::map<std::string, bool> draws_challenges;
};

/// Adds the content of one file to `out`. A file has one JSON value, or one on each line. Arrays
/// and pages of the Atlas API are read item by item. Each item is an Atlas result, probe or
/// measurement, or a Globalping measurement.
/// Errors: errc::probe_results or errc::json_malformed, naming the entry; those of decode_text.
[[nodiscard]] Outcome<void> read_results(std::string bytes, const std::string& file,
                                         ProbeResults& out);

/// Reads an item of Atlas's /probes/. Errors: those of JsonNode.
[[nodiscard]] Outcome<Probe> read_atlas_probe(const JsonNode& probe);
/// Reads the `location` of a Globalping probe, or the `probe` of a result.
[[nodiscard]] Outcome<Probe> read_globalping_probe(const JsonNode& location);

}  // namespace daymark::probes
