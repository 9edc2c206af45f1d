#include "daymark/gate/permits/kubelet.h"

#include <algorithm>
#include <filesystem>
#include <ranges>

#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"
#include "daymark/gate/permits/errors.h"
#include "daymark/gate/permits/grpc_call.h"
#include "daymark/node/pod_devices.h"

namespace daymark::permits {

namespace {

namespace fs = std::filesystem;

constexpr std::size_t unnamed_max = 4096;
constexpr Millis query_timeout = seconds(2);
constexpr Millis refresh_interval = seconds(5);
/// The kubelet allows 100 queries a second, for all its clients together.
constexpr Millis retry_min{20};
/// A kubelet that hangs may use up a fifth of the caller's time.
constexpr std::int64_t retry_factor = 4;

}  // namespace

Kubelet::Kubelet(std::string directory, std::string logs, Clock& clock, ListCall list)
    : socket_(directory + "/pod-resources/kubelet.sock"),
      checkpoint_file_(std::move(directory) + "/device-plugins/kubelet_internal_checkpoint"),
      logs_(std::move(logs)),
      clock_(&clock),
      list_(std::move(list)) {}

Outcome<std::string> Kubelet::list_pods(const std::string& socket) {
  return call_grpc(socket, "/v1.PodResourcesLister/List", query_timeout);
}

void Kubelet::notice(const std::string& uid) {
  if (names_.contains(uid)) return;
  names_ = node::pod_names(logs_);
  if (unnamed_.size() > unnamed_max) unnamed_.clear();
  has_new_pod_ |= names_.contains(uid) || unnamed_.insert(uid).second;
}

Outcome<void> Kubelet::read_checkpoint() {
  if (std::error_code none; !fs::exists(checkpoint_file_, none)) return {};
  DAYMARK_TRY(const std::string text, read_text(checkpoint_file_, node::device_checkpoint_max));
  DAYMARK_TRY(checkpoint_, about(parse_device_checkpoint(text), checkpoint_file_));
  return {};
}

Outcome<void> Kubelet::query() {
  DAYMARK_TRY(const std::string message, list_(socket_));
  DAYMARK_TRY(listing_, about(parse_pod_resources(message), socket_));
  const auto uids = std::views::keys(names_);
  listed_ = {uids.begin(), uids.end()};
  return {};
}

void Kubelet::refresh() {
  const TickMillis began = clock_->tick();
  const Outcome<void> read = read_checkpoint();
  has_new_pod_ = false;
  refreshed_at_ = began;
  if (!health_ && began < retry_at_) return;
  const Outcome<void> queried = query();
  health_ = queried ? read : queried;
  const TickMillis ended = clock_->tick();
  retry_at_ = ended + std::max(retry_min, Millis{(ended - began).value * retry_factor});
}

std::optional<KubeletPod> Kubelet::pod(const std::string& uid) {
  if (!path_exists(socket_) && !path_exists(checkpoint_file_)) return std::nullopt;
  notice(uid);
  KubeletPod out;
  if (const auto name = names_.find(uid); name != names_.end()) out.name = name->second;
  const TickMillis now = clock_->tick();
  const bool is_missing = !out.name.empty() && !listed_.contains(uid) && now >= retry_at_;
  if (has_new_pod_ || is_missing || now - refreshed_at_ >= refresh_interval) refresh();
  if (const auto own = checkpoint_.find(uid); own != checkpoint_.end()) out.devices = own->second;
  // An older listing may describe an earlier pod with the same name.
  if (!listed_.contains(uid)) return out;
  const auto [first, last] = listing_.equal_range(out.name);
  out.is_complete = first != last;
  const bool is_ambiguous = std::distance(first, last) > 1;
  for (const auto& [name, devices] : std::ranges::subrange(first, last)) {
    std::ranges::copy_if(devices, std::inserter(out.devices, out.devices.end()),
                         [&](const PodDevice& one) { return one.is_claim || !is_ambiguous; });
  }
  return out;
}

}  // namespace daymark::permits
