// Finds out from the kubelet which devices a pod was given.
//
// The kubelet assigns devices before it creates the pod's cgroup, and creates the pod's log
// directory before its sandbox container. The answer is therefore known before any container runs.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "daymark/base/failure.h"
#include "daymark/base/time.h"
#include "daymark/gate/permits/pod_resources.h"

namespace daymark::permits {

struct KubeletPod {
  std::string name;  ///< NAMESPACE/NAME, or empty until the pod has a log directory.
  PodDevices devices;
  bool is_complete = false;  ///< False until the API has listed the pod.
};

/// Caches the answers, because the kubelet limits the rate of queries. Not thread-safe.
class Kubelet {
 public:
  /// Returns an encoded ListPodResourcesResponse from the API at a socket.
  using ListCall = std::function<Outcome<std::string>(const std::string& socket)>;

  /// `directory` is the kubelet's root directory. `clock` must outlive this object.
  Kubelet(std::string directory, std::string logs, Clock& clock, ListCall list = list_pods);

  /// Returns nothing if no kubelet has ever run in the directory. While the kubelet does not
  /// respond, its last answer applies.
  [[nodiscard]] std::optional<KubeletPod> pod(const std::string& uid);

  /// The error of the latest query.
  [[nodiscard]] const Outcome<void>& health() const { return health_; }

 private:
  [[nodiscard]] static Outcome<std::string> list_pods(const std::string& socket);
  void notice(const std::string& uid);
  void refresh();
  [[nodiscard]] Outcome<void> read_checkpoint();
  [[nodiscard]] Outcome<void> query();

  std::string socket_;
  std::string checkpoint_file_;
  std::string logs_;
  Clock* clock_;
  ListCall list_;
  std::map<std::string, std::string> names_;  ///< By UID.
  std::set<std::string> unnamed_;             ///< UIDs that had no log directory when first seen.
  std::map<std::string, PodDevices> checkpoint_;
  std::multimap<std::string, PodDevices> listing_;
  std::set<std::string> listed_;  ///< The UIDs that had a name when `listing_` was requested.
  bool has_new_pod_ = true;
  TickMillis refreshed_at_;
  TickMillis retry_at_;
  Outcome<void> health_;
};

}  // namespace daymark::permits
