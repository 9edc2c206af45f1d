// daymark service beacon: runs a beacon, which may also measure the other beacons and publish their
// receipts.
#include <algorithm>
#include <chrono>
#include <cmath>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <stop_token>
#include <string>
#include <vector>

#include "common/arguments.h"
#include "common/commands.h"
#include "common/options.h"
#include <fmt/format.h>

#include "daymark/agent/beacon_mesh.h"
#include "daymark/base/file.h"
#include "daymark/beacon/mesh_publisher.h"
#include "daymark/beacon/server.h"
#include "daymark/beacon/service.h"
#include "daymark/crypto/key_file.h"
#include "daymark/crypto/random.h"
#include "daymark/geo/lat_lon.h"
#include "daymark/order/charter.h"

namespace daymark::cli {

namespace {

struct MeshArguments {
  std::string charter;
  std::vector<std::string> peers;  ///< NAME=HOST:PORT
  std::string file;
  std::string every = "60s";
};

/// Measures the peers periodically until it is stopped.
class MeshLoop {
 public:
  explicit MeshLoop(const Session& session) : session_(session) {}

  /// `clock` must outlive this object.
  Outcome<void> open(const MeshArguments& arguments, const beacon::BeaconSettings& settings,
                     Clock& clock) {
    DAYMARK_TRY(every_, duration_argument("--mesh-every", arguments.every));
    DAYMARK_TRY(charter_, read_file(arguments.charter, order::charter_size_max));
    DAYMARK_TRY(const order::Charter charter,
                about(order::parse_charter(charter_), arguments.charter));
    DAYMARK_TRY(beacon::MeshOptions options,
                agent::mesh_options(settings, arguments.peers, charter, arguments.charter));
    options.file = arguments.file;
    publisher_ = std::make_unique<beacon::MeshPublisher>(std::move(options), clock, random_,
                                                         agent::range_peer);
    return {};
  }

  /// Runs on its own thread, next to the server's.
  void run(const std::stop_token& stop) {
    std::mutex mutex;
    std::condition_variable_any changed;
    while (!stop.stop_requested()) {
      const auto problems = publisher_->round([&stop] { return !stop.stop_requested(); });
      if (!problems) session_.log(describe(problems.error()));
      if (problems) {
        for (const beacon::PeerProblem& problem : *problems)
          session_.log(fmt::format("mesh: {}: {}", problem.peer, describe(problem.failure)));
      }
      std::unique_lock lock(mutex);
      changed.wait_for(lock, stop, std::chrono::milliseconds(every_.value), [] { return false; });
    }
  }

 private:
  const Session& session_;
  std::vector<Byte> charter_;  ///< The peers' names point into it.
  crypto::SystemRandom random_;
  Millis every_;
  std::unique_ptr<beacon::MeshPublisher> publisher_;
};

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
  options.beacon.language = session.language();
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
  MeshLoop mesh(session);
  beacon::Beside beside;
  if (!options.mesh.file.empty()) {
    DAYMARK_CHECK(mesh.open(options.mesh, options.beacon.settings, *clock));
    beside = [&mesh](const std::stop_token& stop) { mesh.run(stop); };
  }
  DAYMARK_CHECK(beacon::run_beacon(options.beacon, *clock, random, beside));
  return Exit::success;
}

void add_mesh_options(CLI::App& command, MeshArguments& arguments) {
  CLI::Option* charter =
      command.add_option("--charter", arguments.charter,
                         "Charter file that lists the beacons with their keys and locations");
  CLI::Option* peers = command.add_option(
      "--peer", arguments.peers,
      "Another beacon in the charter to measure round trips to, as NAME=HOST:PORT");
  CLI::Option* file = command.add_option("--mesh", arguments.file,
                                         "Write the receipts from the peers to this file");
  add_with_default(command, "--mesh-every", arguments.every,
                   "Interval between measurements of the peers");
  file->needs(charter)->needs(peers);
  peers->needs(file);
  charter->needs(file);
}

}  // namespace

void define_service_beacon(CLI::App& command, Session& session) {
  auto options = std::make_shared<ServeOptions>();
  add_required(command, "--key", options->key_file, "The beacon's key file (mode 0600)");
  add_required(command, "--location", options->place, "LAT,LON, as in the charter");
  add_with_default(command, "--listen", options->beacon.address,
                   "Address to listen on, as HOST:PORT");
  add_allow_public_option(command, options->beacon.allow_public);
  add_with_default(command, "--batch-ms", options->batch_ms,
                   "Sign the sessions that end within this many milliseconds as one batch. Use 0 "
                   "to sign each session immediately")
      ->check(CLI::Range(std::int64_t{0}, beacon::batch_interval_max.value));
  add_with_default(command, "--sessions", options->beacon.settings.limits.sessions,
                   "Maximum number of concurrent sessions (1.5 KiB each). The beacon can serve "
                   "about a tenth of this number per second")
      ->check(CLI::Range(std::size_t{1}, beacon::beacon_sessions_max));
  add_with_default(command, "--busy-ms", options->busy_ms,
                   "Busy-poll for this many milliseconds after each packet. This uses a full core "
                   "and shortens round trips by about half a microsecond")
      ->check(CLI::Range(std::int64_t{0}, beacon::beacon_busy_max.value));
  command.add_option("--simulate-lie-rtt-ms", options->lie_rtt_ms,
                     "Report this false round-trip time, in milliseconds (simulation only)");
  command.add_option("--simulate-lie-time", options->lie_time,
                     "Sign a false time that is ahead by this duration (simulation only)");
  add_with_default(command, "--exchanges", options->beacon.settings.exchanges,
                   "Number of round trips per session. The shortest one is used")
      ->check(CLI::Range(1, 16));
  command.add_option("--metrics-file", options->beacon.metrics_file,
                     "Write metrics to this file (*.prom) for the Prometheus textfile collector");
  add_mesh_options(command, options->mesh);
  command.footer("Example: daymark service beacon --key b1.key --location 1.35,103.82");
  session.on_run(command, [options, &session] { return serve(*options, session); });
}

}  // namespace daymark::cli
