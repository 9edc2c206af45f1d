// The devices that the kubelet has given to pods.
#pragma once

#include <compare>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "daymark/base/failure.h"

namespace daymark::node {

inline constexpr std::size_t device_checkpoint_max = std::size_t{16} << 20U;

struct PodDevice {
  std::string resource;  ///< Such as "nvidia.com/gpu", or the DRA driver's name.
  std::string id;        ///< The device plugin's ID, or the DRA device's name.
  bool is_claim = false;

  friend auto operator<=>(const PodDevice&, const PodDevice&) = default;
};

using PodDevices = std::set<PodDevice>;

/// The ID without the suffix that numbers the replicas of a shared GPU, as in "GPU-3f2c…::2".
[[nodiscard]] std::string physical_id(const PodDevice& device);

/// Parses the file kubelet_internal_checkpoint. Unlike the kubelet's API, it has the devices of
/// init containers, but no DRA claims. The keys are pod UIDs. Errors: those of JsonNode.
[[nodiscard]] Outcome<std::map<std::string, PodDevices>> read_device_checkpoint(
    std::string_view json);

}  // namespace daymark::node
