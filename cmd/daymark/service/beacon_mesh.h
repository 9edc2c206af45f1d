// The options with which `daymark service beacon` measures its peers and publishes their receipts.
#pragma once

#include <memory>
#include <stop_token>
#include <string>
#include <vector>

#include "common/session.h"

#include "daymark/base/random.h"
#include "daymark/beacon/mesh_publisher.h"
#include "daymark/beacon/service.h"

namespace daymark::cli {

struct MeshArguments {
  std::string charter;
  std::vector<std::string> peers;  ///< NAME=HOST:PORT
  std::string file;
  std::string every = "60s";
};

void add_mesh_options(CLI::App& command, MeshArguments& arguments);

/// Measures the peers periodically until it is stopped.
class MeshLoop {
 public:
  /// `clock` and `session` must outlive the result. Errors: those of agent::mesh_options and of
  /// reading the charter.
  [[nodiscard]] static Outcome<std::unique_ptr<MeshLoop>> make(
      const MeshArguments& arguments, const beacon::BeaconSettings& settings, Clock& clock,
      const Session& session);

  /// Runs on its own thread, next to the server's.
  void run(const std::stop_token& stop);

 private:
  explicit MeshLoop(const Session& session) : session_(session) {}

  const Session& session_;
  std::vector<Byte> charter_;  ///< The peers' names point into it.
  crypto::SystemRandom random_;
  Millis every_;
  std::unique_ptr<beacon::MeshPublisher> publisher_;
};

}  // namespace daymark::cli
