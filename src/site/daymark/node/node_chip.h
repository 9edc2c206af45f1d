// One governed GPU of this machine: its governor, and the agent that relays the governor's
// messages.
#pragma once

#include <memory>
#include <string>

#include "daymark/agent/governor_host.h"
#include "daymark/agent/metering/usage_recorder.h"
#include "daymark/agent/round.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/settings.h"
#include "daymark/usage/record_file.h"

namespace daymark::node {

/// The dependencies that all GPUs of a machine share. They must outlive the GPUs.
struct NodePeers {
  Clock* clock = nullptr;
  Random* random = nullptr;
  const authority::AuthorityClient* authority = nullptr;
  /// The hash of the credential that `authority` uses.
  std::optional<Digest> credential = {};  // NOLINT(readability-redundant-member-init)
  /// If this is set, the agents use it instead of polling `authority`.
  authority::sync::Client* sync = nullptr;
};

struct NodeChipOptions {
  agent::GovernorGround ground;
  agent::AgentOptions agent;
  agent::MeterReading meter;
  /// Whether to request enrolment at once. Otherwise it waits until the GPU is marked as pending.
  bool applies = false;
  std::function<bool()> is_absent = nullptr;
  /// As EnrolmentPolicy::trusted_charter.
  std::vector<Byte> charter = {};                     // NOLINT(readability-redundant-member-init)
  std::function<Outcome<void>()> metering = nullptr;  ///< As AgentPeers::metering.
  std::function<Outcome<void>(Millis)> on_readings = nullptr;  ///< As AgentPeers::on_readings.
};

/// `answer` and `advance` are thread-safe. All other methods must be called from one thread.
class NodeChip {
 public:
  /// Errors: those of GovernorHost::open, Outbox::open and RecordFile::open.
  [[nodiscard]] static Outcome<std::unique_ptr<NodeChip>> open(
      const installation::Directory& directory, const installation::GovernedChip& chip,
      NodeChipOptions options, const NodePeers& peers);

  NodeChip(const NodeChip&) = delete;
  NodeChip& operator=(const NodeChip&) = delete;
  NodeChip(NodeChip&&) = delete;
  NodeChip& operator=(NodeChip&&) = delete;
  ~NodeChip() = default;

  [[nodiscard]] const std::string& name() const { return name_; }

  [[nodiscard]] const agent::AgentState& state() const { return agent_.state(); }

  /// These forward to GovernorHost.
  [[nodiscard]] std::vector<Byte> answer(ByteView request) { return parts_.host.answer(request); }

  void advance() { parts_.host.advance(); }

  void run_round(const std::stop_token& stop) { round_.run(stop); }

  [[nodiscard]] agent::Round& round() { return round_; }

  [[nodiscard]] governor::Client& governor() { return client_; }

  [[nodiscard]] UnixMillis counted_until() const { return recorder_.counted_until(); }

  /// Records the usage that is left in the meter. Call it before shutting down. Errors: those of
  /// the meter, the governor and the record file.
  [[nodiscard]] Outcome<void> count_rest() { return agent_.count_rest(); }

 private:
  /// The components that keep state on disk.
  struct Parts {
    agent::GovernorHost host;
    agent::Outbox outbox;
    usage::RecordFile records;
  };

  NodeChip(const installation::Directory& directory, const installation::GovernedChip& chip,
           Parts parts, const NodeChipOptions& options, const NodePeers& peers);

  [[nodiscard]] agent::AgentPeers agent_peers(const NodeChipOptions& options,
                                              const NodePeers& peers);

  std::string name_;
  Parts parts_;
  governor::Client client_;
  agent::UsageRecorder recorder_;
  agent::Agent agent_;
  agent::Round round_;
};

}  // namespace daymark::node
