// The service that runs all GPUs of a machine. Each GPU has its own governor, and they share one
// agent loop, one meter and one socket.
//
//   Directory::host_socket()#NAME   a GPU's governor (agent/transport.h)
//   Directory::chip(NAME)           the state of its governor and agent
//   Directory::labels()             the job names for the IDs in usage records
#pragma once

#include <functional>
#include <memory>
#include <stop_token>
#include <string>
#include <vector>

#include "daymark/agent/metering/live_meter.h"
#include "daymark/node/node_chip.h"

namespace daymark::node {

struct ServiceOptions {
  std::string folder;  ///< The installation directory.
  std::vector<installation::GovernedChip> chips;
  crypto::PublicKey maker;
  /// Returns a GPU's peak performance, based on its model.
  std::function<Outcome<usage::AccountOptions>(const installation::GovernedChip& chip)> account;
  std::function<Outcome<agent::Drivers>()> open_drivers;  ///< As LiveMeterOptions::open.
  std::string recording;              ///< The bundled recording, for simulated GPUs.
  std::string notes;                  ///< The directory of job files (job_notes.h).
  bool applies = false;               ///< Whether GPUs without a charter request enrolment.
  agent::AgentOptions agent;          ///< Shared by all GPUs. Beacons are discovered.
  Millis poll = minutes(1);           ///< The longest pause between agent rounds.
  Millis sample_period = seconds(1);  ///< The meter's sampling interval.
  std::string figures;                ///< HOST:PORT for metrics, or empty to serve none.
  bool allow_public = false;          ///< Allows that to be a non-loopback address.
  /// Returns further metric families for the page. It is called from the HTTP thread.
  std::function<std::string()> extra_metrics = nullptr;
  /// The charter that this machine trusts. If it is set, a new GPU takes the maker of the charter
  /// in force, once that is proved from this one.
  std::vector<Byte> charter = {};  // NOLINT(readability-redundant-member-init)
  /// These are as in LiveMeterOptions. With `driver_sources`, `open_drivers` is not used.
  std::vector<agent::DriverSource> driver_sources =
      {};  // NOLINT(readability-redundant-member-init)
  std::function<Outcome<void>()> check_not_released = nullptr;
  /// Called after each round in which the authority could not be reached.
  std::function<void()> on_outage = nullptr;
  /// The file of a simulated clock, so that `daymark simulate clock advance` waits for this
  /// service.
  std::string clock_file = {};  // NOLINT(readability-redundant-member-init)
  bool labels_jobs = false;     ///< Whether the GPUs' metrics name their jobs.
};

/// Only `metrics` is thread-safe.
class Service {
 public:
  /// The objects in `peers` must outlive the service. This starts threads, so set up signal
  /// handling first. Errors: those of NodeChip::open, sockets and the GPUs' recordings,
  /// errc::file_not_written.
  [[nodiscard]] static Outcome<Service> open(ServiceOptions options, const NodePeers& peers);

  Service(Service&&) noexcept;
  Service& operator=(Service&&) noexcept;
  Service(const Service&) = delete;
  Service& operator=(const Service&) = delete;
  ~Service();

  /// Serves until `stop` is requested, and then records the remaining usage.
  void run(const std::stop_token& stop);

  /// The current metrics page. It is empty before the first round.
  [[nodiscard]] std::string metrics() const;

  // Names from version 0.2.
  [[nodiscard]] std::string figures() const { return metrics(); }

 private:
  struct Core;
  explicit Service(std::unique_ptr<Core> core);

  std::unique_ptr<Core> core_;
};

}  // namespace daymark::node
