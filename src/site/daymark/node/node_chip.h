// One accelerator of the machine under its charter: the governor, and the agent that carries for
// it.
#pragma once

#include <memory>
#include <string>

#include "daymark/agent/governor_host.h"
#include "daymark/agent/round.h"
#include "daymark/agent/usage_recorder.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/settings.h"
#include "daymark/usage/record_file.h"

namespace daymark::node {

/// What all chips of a machine share; it outlives them.
struct NodePeers {
  Clock* clock = nullptr;
  Random* random = nullptr;
  const authority::AuthorityClient* authority = nullptr;
  /// The hash of the credential with which `authority` is asked.
  std::optional<Digest> credential = {};  // NOLINT(readability-redundant-member-init)
};

struct NodeChipOptions {
  agent::GovernorGround ground;
  agent::AgentOptions agent;
  agent::MeterReading meter;
  bool applies = false;  ///< asks for its enrolment while it has none
  std::function<bool()> is_absent = nullptr;
};

/// `answer` and `advance` may be called from any thread, all else from one.
class NodeChip {
 public:
  /// Errors: those of GovernorHost::open, Outbox::open and RecordFile::open.
  [[nodiscard]] static Outcome<std::unique_ptr<NodeChip>> open(
      const installation::Directory& folder, const installation::GovernedChip& chip,
      NodeChipOptions options, const NodePeers& peers);

  NodeChip(const NodeChip&) = delete;
  NodeChip& operator=(const NodeChip&) = delete;
  NodeChip(NodeChip&&) = delete;
  NodeChip& operator=(NodeChip&&) = delete;
  ~NodeChip() = default;

  [[nodiscard]] const std::string& name() const { return name_; }

  [[nodiscard]] const agent::AgentState& state() const { return agent_.state(); }

  /// As those of GovernorHost.
  [[nodiscard]] std::vector<Byte> answer(ByteView request) { return parts_.host.answer(request); }

  void advance() { parts_.host.advance(); }

  void run_round(const std::stop_token& stop) { round_.run(stop); }

  /// Counts what the meter still has, before the machine stops. Errors: those of the meter, the
  /// governor and the file of records.
  [[nodiscard]] Outcome<void> count_rest() { return agent_.count_rest(); }

 private:
  /// What it keeps on disk.
  struct Parts {
    agent::GovernorHost host;
    agent::Outbox outbox;
    usage::RecordFile records;
  };

  NodeChip(const installation::Directory& folder, const installation::GovernedChip& chip,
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
