#include "daymark/node/usage_upload.h"

#include "daymark/authority/client/sync_client.h"

namespace daymark::node {

UsageUpload::UsageUpload(const installation::Directory& directory,
                         std::span<const std::unique_ptr<NodeChip>> chips, const NodePeers& peers)
    : peers_(peers), setting_(directory.usage_collection()) {
  for (const std::unique_ptr<NodeChip>& chip : chips) {
    const std::string& name = chip->name();
    gpus_.push_back({*chip,
                     {{directory.summaries(name), directory.records(name), directory.labels()},
                      chip->governor(),
                      std::bind_front(&authority::sync::Client::post_summary, peers.sync),
                      *peers.random},
                     agent::Teller(name)});
  }
}

bool UsageUpload::step(bool is_urgent) {
  using governor::Standing;
  const auto in_service = std::ranges::find_if(gpus_, [](const Gpu& gpu) {
    const Standing standing = gpu.chip.state().status.status.standing;
    return standing != Standing::unprovisioned && standing != Standing::released;
  });
  if (const std::optional<UnixMillis> announced = peers_.sync->collection();
      announced && peers_.sync->state()) {
    problems_.tell(
        setting_.follow(*announced, peers_.sync->direct(),
                        in_service == gpus_.end() ? nullptr : &in_service->chip.governor()));
  }
  const std::optional<crypto::ExchangePublicKey>& reader = setting_.reader();
  if (!reader) return false;
  if (!sealer_ || sealer_->reader() != *reader) sealer_.emplace(*reader, *peers_.random);
  const UnixMillis now = peers_.clock->now();
  bool has_more = false;
  for (Gpu& gpu : gpus_) {
    const governor::Status& status = gpu.chip.state().status.status;
    if (status.standing == Standing::unprovisioned) continue;
    gpu.problems.tell(gpu.sender.step(
        {gpu.chip.state().chip, status.clock.fresh ? status.clock.latest : now,
         gpu.chip.counted_until(), status.standing == Standing::released, is_urgent, &*sealer_}));
    has_more = has_more || gpu.sender.has_more();
  }
  return has_more;
}

}  // namespace daymark::node
