// Sends the usage summaries of all GPUs of a machine, while the fleet's owner has turned that on.
#pragma once

#include <memory>
#include <span>

#include "daymark/node/collection_setting.h"
#include "daymark/node/node_chip.h"
#include "daymark/node/summary_sender.h"

namespace daymark::node {

/// Only the agents' thread may use it.
class UsageUpload {
 public:
  /// `peers` must have a sync client. Its objects and the GPUs must outlive this object.
  UsageUpload(const installation::Directory& directory,
              std::span<const std::unique_ptr<NodeChip>> chips, const NodePeers& peers);

  /// Call it within each round, after the agents. `is_urgent` is as in SenderRound. It logs its
  /// problems, and returns whether it needs another round at once.
  [[nodiscard]] bool step(bool is_urgent);

 private:
  struct Gpu {
    NodeChip& chip;
    SummarySender sender;
    agent::Teller problems;
  };

  NodePeers peers_;
  CollectionSetting setting_;
  agent::Teller problems_{"usage"};
  std::optional<crypto::SeriesSealer> sealer_;
  std::vector<Gpu> gpus_;
};

}  // namespace daymark::node
