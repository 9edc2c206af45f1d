// daymark service beacon|relay: runs a beacon, or a relay that adds delay for simulations.
#include <algorithm>
#include <cmath>

#include "common/arguments.h"
#include "common/commands.h"
#include "service/beacon_mesh.h"
#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/beacon/relay_pairs.h"
#include "daymark/beacon/server.h"
#include "daymark/crypto/key_file.h"
#include "daymark/crypto/random.h"
#include "daymark/geo/lat_lon.h"

namespace daymark::cli {

namespace {

struct ServeOptions {
  beacon::BeaconOptions beacon;
  std::string key_file;
  std::string place;
  std::int64_t busy_ms = 0;
  std::int64_t batch_ms = beacon::BeaconSettings{}.batch_interval.value;
  double lie_rtt_ms = 0;
  std::string lie_time;
  MeshArguments mesh;
};

/// Converts degrees to the charter's unit of 10^-7 degrees.
std::int32_t to_e7(double degrees) {
  return static_cast<std::int32_t>(std::lround(degrees * 1e7));
}

Outcome<void> take_faults(const ServeOptions& options, beacon::SimulatedFault& fault) {
  if (options.lie_rtt_ms > 0) {
    fault.claimed_round_trip = RoundTripNanos{std::llround(options.lie_rtt_ms * 1e6)};
  }
  if (options.lie_time.empty()) return {};
  DAYMARK_TRY(fault.time_shift, duration_argument("--simulate-lie-time", options.lie_time));
  return {};
}

Outcome<Exit> serve(ServeOptions options, const Session& session) {
  DAYMARK_TRY(const crypto::KeyPair key, crypto::read_key_pair(options.key_file));
  DAYMARK_TRY(const geo::LatLon place, about(geo::LatLon::parse(options.place), "--location"));
  options.beacon.name = key.name;
  options.beacon.settings.key = key.sign;
  options.beacon.settings.batch_interval = Millis{options.batch_ms};
  options.beacon.busy = Millis{options.busy_ms};
  beacon::BeaconLimits& limits = options.beacon.settings.limits;
  // The rate limiter remembers a chip or address for about a second, during which about a tenth of
  // the sessions start.
  limits.rate_keys = std::max(limits.rate_keys, limits.sessions);
  options.beacon.settings.place = {to_e7(place.latitude()), to_e7(place.longitude())};
  DAYMARK_CHECK(take_faults(options, options.beacon.settings.simulated_fault));
  const std::unique_ptr<Clock> clock = session.clock();
  crypto::SystemRandom random;
  std::unique_ptr<MeshLoop> mesh;
  beacon::Beside beside;
  if (!options.mesh.file.empty()) {
    DAYMARK_TRY(mesh, MeshLoop::make(options.mesh, options.beacon.settings, *clock, session));
    beside = [&mesh](const std::stop_token& stop) { mesh->run(stop); };
  }
  DAYMARK_CHECK(beacon::run_beacon(options.beacon, *clock, random, beside));
  return Exit::success;
}

Outcome<Exit> relay(const std::string& file) {
  DAYMARK_TRY(const std::string text, read_text(file, 1UL << 20));
  auto pairs = beacon::parse_relay_pairs(text);
  if (!pairs) {
    return std::unexpected(Failure(pairs.error().error, file, std::move(pairs.error().subject)));
  }
  beacon::RelayOptions options;
  options.pairs = *std::move(pairs);
  DAYMARK_CHECK(beacon::run_delay_relay(options));
  return Exit::success;
}

}  // namespace

void define_service_beacon(CLI::App& command, Session& session) {
  auto options = std::make_shared<ServeOptions>();
  command.add_option("--key", options->key_file, "The beacon's key file (mode 0600)")->required();
  command.add_option("--location", options->place, "LAT,LON, as in the charter")->required();
  command.add_option("--listen", options->beacon.address, "Address to listen on, as HOST:PORT")
      ->capture_default_str();
  command.add_flag("--allow-public", options->beacon.allow_public,
                   "Allow listening on addresses other than loopback");
  command
      .add_option("--batch-ms", options->batch_ms,
                  "Sign the sessions that end within this many milliseconds as one batch. Use 0 "
                  "to sign each session immediately")
      ->check(CLI::Range(std::int64_t{0}, beacon::batch_interval_max.value))
      ->capture_default_str();
  command
      .add_option("--sessions", options->beacon.settings.limits.sessions,
                  "Maximum number of concurrent sessions (1.5 KiB each). The beacon can serve "
                  "about a tenth of this number per second")
      ->check(CLI::Range(std::size_t{1}, beacon::beacon_sessions_max))
      ->capture_default_str();
  command
      .add_option("--busy-ms", options->busy_ms,
                  "Busy-poll for this many milliseconds after each packet. This uses a full core "
                  "and shortens round trips by about half a microsecond")
      ->check(CLI::Range(std::int64_t{0}, beacon::beacon_busy_max.value))
      ->capture_default_str();
  command.add_option("--simulate-lie-rtt-ms", options->lie_rtt_ms,
                     "Report this false round-trip time, in milliseconds (simulation only)");
  command.add_option("--simulate-lie-time", options->lie_time,
                     "Sign a false time that is ahead by this duration (simulation only)");
  command
      .add_option("--exchanges", options->beacon.settings.exchanges,
                  "Number of round trips per session. The shortest one is used")
      ->check(CLI::Range(1, 16))
      ->capture_default_str();
  command.add_option("--metrics-file", options->beacon.metrics_file,
                     "Write metrics to this file (*.prom) for the Prometheus textfile collector");
  add_mesh_options(command, options->mesh);
  command.footer("Example: daymark service beacon --key b1.key --location 1.35,103.82");
  session.on_run(command, [options, &session] { return serve(*options, session); });
}

void define_simulate_distance(CLI::App& command, Session& session) {
  auto pairs = std::make_shared<std::string>();
  command
      .add_option("pairs", *pairs,
                  "JSON file with a list of objects that have the fields listen, target and rtt_ms")
      ->required();
  command.footer("Example: daymark simulate distance pairs.json");
  session.on_run(command, [pairs] { return relay(*pairs); });
}

}  // namespace daymark::cli
