// A simulated supernode: nodes of eight chips, one spare chip and the site's cluster quota service.
// Each chip runs the real governor in a SmallFleet. Only storage, distances and time are simulated.
#pragma once

#include <memory>
#include <stop_token>
#include <string>
#include <vector>

#include "daymark/base/error_table.h"
#include "daymark/gate/cluster/host_allocation.h"
#include "daymark/gate/cluster/request_handler.h"
#include "daymark/sim/fleet/small_fleet.h"

namespace daymark::supernode {

inline constexpr std::size_t node_chips = 8;
/// The size of a CloudMatrix384, which connects 384 Ascend 910C chips in one optical network.
inline constexpr std::size_t cloud_matrix_nodes = 48;

struct MachinePlan {
  std::size_t nodes = cloud_matrix_nodes;
  std::string folder;         ///< the quota service's directory; the caller removes it
  std::uint32_t cluster = 0;  ///< the licences' cluster limit; 0 means all chips of the nodes
  std::uint64_t seed = 1;     ///< determines all keys
  /// Ends any call early with errc::supernode_stopped.
  std::stop_token stop = {};  // NOLINT(readability-redundant-member-init)
  /// The language in which the steps are described.
  Language language = Language::english;
};

/// A job that runs on a consecutive range of whole nodes.
struct Job {
  std::string name;
  std::size_t first_node = 0;
  std::size_t nodes = 0;
  std::uint32_t signers = 0;  ///< how many chips signed the total of all jobs
  std::uint32_t sum = 0;      ///< the total number of chips in all jobs when it started
  JobId id;

  [[nodiscard]] std::size_t first_chip() const { return first_node * node_chips; }

  [[nodiscard]] std::size_t chips() const { return nodes * node_chips; }
};

/// The status that a chip reports at one moment.
struct ChipStatus {
  governor::Standing standing = governor::Standing::unprovisioned;
  Errc reason{};  ///< why the chip is in that state
  /// the job it has a permit for, numbered from 1 by start time; 0 if none
  std::size_t job = 0;
  bool announced = false;  ///< whether a suspension is in its notice period
};

/// Not thread-safe. Any call can fail with errc::supernode_stopped or an error of a component.
class Machine {
 public:
  /// Enrols all chips but does not license them yet.
  [[nodiscard]] static Outcome<std::unique_ptr<Machine>> open(MachinePlan plan);

  [[nodiscard]] std::size_t nodes() const { return plan_.nodes; }

  /// The number of chips, not counting the spare.
  [[nodiscard]] std::size_t chips() const { return plan_.nodes * node_chips; }

  [[nodiscard]] std::uint32_t cluster() const { return cluster_; }

  [[nodiscard]] sim::SmallFleet& fleet() { return *fleet_; }

  /// The extra chip that belongs to no node.
  [[nodiscard]] sim::FleetChip& spare() { return *fleet_->chips().back(); }

  [[nodiscard]] UnixMillis now() { return fleet_->clock().now(); }

  /// Advances time. Parties, agents, beacons and chips do their routine work at least once a day.
  [[nodiscard]] Outcome<void> pass(Millis span);

  /// Opens the job's allocation from each of its nodes, and starts work on its chips.
  [[nodiscard]] Outcome<Job> start(const std::string& name, std::size_t first_node,
                                   std::size_t nodes);
  [[nodiscard]] Outcome<void> end(const std::string& name);
  /// The spare chip requests an allocation from the quota service, in addition to the running jobs.
  [[nodiscard]] Outcome<void> ask_register_for_one_more();
  /// Bypasses the quota service and asks the spare chip for a permit to work with all other chips.
  [[nodiscard]] Outcome<void> ask_chip_for_one_more();

  /// Moves a chip to another location.
  void carry(std::size_t chip, geo::LatLon place) { fleet_->chips().at(chip)->place = place; }

  /// The owner and a regulator suspend all chips of a node.
  [[nodiscard]] Outcome<void> suspend(std::size_t node, Millis lasting);

  /// Returns the status of all chips in order, with the spare last.
  [[nodiscard]] Outcome<std::vector<ChipStatus>> look();

  /// The quota service's log, including job names.
  [[nodiscard]] Outcome<cluster::Record> pods_record() const;

 private:
  explicit Machine(MachinePlan plan) : plan_(std::move(plan)) {}

  [[nodiscard]] Outcome<void> enrol();
  [[nodiscard]] Outcome<void> open_register();
  [[nodiscard]] Outcome<void> check_stop() const;
  [[nodiscard]] std::vector<governor::Client*> clients(std::size_t first, std::size_t count) const;
  void work();

  MachinePlan plan_;
  std::uint32_t cluster_ = 0;
  std::unique_ptr<sim::SmallFleet> fleet_;
  std::unique_ptr<cluster::QuotaService> register_;
  std::unique_ptr<cluster::RequestHandler> service_;
  std::unique_ptr<cluster::QuotaClient> pods_;
  std::vector<Job> jobs_;  ///< every job that was started
  std::vector<bool> ended_;
};

/// The location of the supernode, and a location far outside its geofence.
[[nodiscard]] geo::LatLon site_location();
[[nodiscard]] geo::LatLon remote_location();

// Names from version 0.2.
[[nodiscard]] inline geo::LatLon hall() {
  return site_location();
}

[[nodiscard]] inline geo::LatLon abroad() {
  return remote_location();
}

}  // namespace daymark::supernode
