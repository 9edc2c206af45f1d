// A supernode in this process: nodes of eight chips and one chip more, each with the governor's
// real core, in a fleet of real parts (sim/fleet/small_fleet.h), with the register of pods of their
// site. Only disks, distances and time are replaced.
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
/// CloudMatrix384 has so many, with 384 Ascend 910C in one optical network.
inline constexpr std::size_t cloud_matrix_nodes = 48;

struct MachinePlan {
  std::size_t nodes = cloud_matrix_nodes;
  std::string folder;         ///< of the register of pods; whoever made it removes it
  std::uint32_t cluster = 0;  ///< the largest that licences allow; 0: all chips of the nodes
  std::uint64_t seed = 1;     ///< of every key
  /// Ends each call early, with errc::supernode_stopped.
  std::stop_token stop = {};  // NOLINT(readability-redundant-member-init)
  /// The language in which the steps are described.
  Language language = Language::english;
};

/// A job on whole nodes that follow each other.
struct Job {
  std::string name;
  std::size_t first_node = 0;
  std::size_t nodes = 0;
  std::uint32_t signers = 0;  ///< chips that signed for the sum of all jobs
  std::uint32_t sum = 0;      ///< of all jobs when it began
  JobId id;

  [[nodiscard]] std::size_t first_chip() const { return first_node * node_chips; }

  [[nodiscard]] std::size_t chips() const { return nodes * node_chips; }
};

/// What a chip says of itself at one moment.
struct ChipStatus {
  governor::Standing standing = governor::Standing::unprovisioned;
  Errc reason{};           ///< why no more than that
  std::size_t job = 0;     ///< whose permit it holds, from 1 in the order in which jobs began; or 0
  bool announced = false;  ///< a suspension waits for the end of its notice
};

/// Not thread-safe. Errors of all calls: those of the parts, errc::supernode_stopped.
class Machine {
 public:
  /// Enrols all chips; none is licensed yet.
  [[nodiscard]] static Outcome<std::unique_ptr<Machine>> open(MachinePlan plan);

  [[nodiscard]] std::size_t nodes() const { return plan_.nodes; }

  /// Without the one that is too many.
  [[nodiscard]] std::size_t chips() const { return plan_.nodes * node_chips; }

  [[nodiscard]] std::uint32_t cluster() const { return cluster_; }

  [[nodiscard]] sim::SmallFleet& fleet() { return *fleet_; }

  /// The chip after all others.
  [[nodiscard]] sim::FleetChip& spare() { return *fleet_->chips().back(); }

  [[nodiscard]] UnixMillis now() { return fleet_->clock().now(); }

  /// Parties, agents, beacons and chips go about their business, once a day at least.
  [[nodiscard]] Outcome<void> pass(Millis span);

  /// Opens the job's pod as each of its nodes does, and starts work on its chips.
  [[nodiscard]] Outcome<Job> start(const std::string& name, std::size_t first_node,
                                   std::size_t nodes);
  [[nodiscard]] Outcome<void> end(const std::string& name);
  /// The chip after all others asks the register for a place beside the jobs that run.
  [[nodiscard]] Outcome<void> ask_register_for_one_more();
  /// The same chip, asked to work with all the others at once, whatever a register says.
  [[nodiscard]] Outcome<void> ask_chip_for_one_more();

  /// Carries a chip away.
  void carry(std::size_t chip, geo::LatLon place) { fleet_->chips().at(chip)->place = place; }

  /// Owner and a regulator suspend all chips of a node.
  [[nodiscard]] Outcome<void> suspend(std::size_t node, Millis lasting);

  /// All chips in their order, the one too many last.
  [[nodiscard]] Outcome<std::vector<ChipStatus>> look();

  /// The log of the register, with the names of jobs.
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
  std::unique_ptr<cluster::RequestHandler> desk_;
  std::unique_ptr<cluster::QuotaClient> pods_;
  std::vector<Job> jobs_;  ///< all that ever began
  std::vector<bool> ended_;
};

/// Where the machine stands, and where a chip of it is carried to.
[[nodiscard]] geo::LatLon hall();
[[nodiscard]] geo::LatLon abroad();

}  // namespace daymark::supernode
