// Parses what the kubelet says about the devices that it has given to pods.
#pragma once

#include <compare>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "daymark/base/result.h"

namespace daymark::permits {

struct PodDevice {
  std::string resource;  ///< Such as "nvidia.com/gpu", or the DRA driver's name.
  std::string id;        ///< The device plugin's ID, or the DRA device's name.
  bool is_claim = false;

  friend auto operator<=>(const PodDevice&, const PodDevice&) = default;
};

using PodDevices = std::set<PodDevice>;

/// Parses a ListPodResourcesResponse of the PodResources API (v1). The keys are NAMESPACE/NAME,
/// which a terminating pod can share with its successor. Errors: errc::permits_kubelet.
[[nodiscard]] Result<std::multimap<std::string, PodDevices>> parse_pod_resources(
    std::string_view message);

/// Parses the file kubelet_internal_checkpoint. Unlike the API, it has the devices of init
/// containers, but no DRA claims. The keys are pod UIDs. Errors: errc::permits_kubelet.
[[nodiscard]] Result<std::map<std::string, PodDevices>> parse_device_checkpoint(
    std::string_view json);

}  // namespace daymark::permits
