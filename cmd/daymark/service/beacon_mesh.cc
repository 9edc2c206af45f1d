#include "service/beacon_mesh.h"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <mutex>

#include "common/arguments.h"
#include <fmt/format.h>

#include "daymark/agent/beacon_mesh.h"
#include "daymark/base/file.h"
#include "daymark/order/charter.h"

namespace daymark::cli {

void add_mesh_options(CLI::App& command, MeshArguments& arguments) {
  CLI::Option* charter =
      command.add_option("--charter", arguments.charter,
                         "Charter file that lists the beacons with their keys and locations");
  CLI::Option* peers = command.add_option(
      "--peer", arguments.peers,
      "Another beacon in the charter to measure round trips to, as NAME=HOST:PORT");
  CLI::Option* file = command.add_option("--mesh", arguments.file,
                                         "Write the receipts from the peers to this file");
  command.add_option("--mesh-every", arguments.every, "Interval between measurements of the peers")
      ->capture_default_str();
  file->needs(charter)->needs(peers);
  peers->needs(file);
  charter->needs(file);
}

Outcome<std::unique_ptr<MeshLoop>> MeshLoop::make(const MeshArguments& arguments,
                                                  const beacon::BeaconSettings& settings,
                                                  Clock& clock, const Session& session) {
  std::unique_ptr<MeshLoop> out(new MeshLoop(session));
  DAYMARK_TRY(out->every_, duration_argument("--mesh-every", arguments.every));
  DAYMARK_TRY(out->charter_, read_file(arguments.charter, order::charter_size_max));
  DAYMARK_TRY(const order::Charter charter,
              about(order::parse_charter(out->charter_), arguments.charter));
  DAYMARK_TRY(beacon::MeshOptions options,
              agent::mesh_options(settings, arguments.peers, charter, arguments.charter));
  options.file = arguments.file;
  out->publisher_ = std::make_unique<beacon::MeshPublisher>(std::move(options), clock, out->random_,
                                                            agent::range_peer);
  return out;
}

void MeshLoop::run(const std::stop_token& stop) {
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

}  // namespace daymark::cli
