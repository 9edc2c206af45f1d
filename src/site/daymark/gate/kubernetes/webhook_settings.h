// The settings file of the webhook and the Kueue controller.
//
//   {"resources": {"example.com/npu": 1, "example.com/half-npu": 0.5}, "exempt_namespaces": ["ci"]}
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/gate/kubernetes/resource_names.h"

namespace daymark::kubernetes {

struct WebhookSettings {
  std::vector<AcceleratorName> names;  ///< Additional resource names that count as GPUs.
  std::vector<std::string> exempt;     ///< namespaces where anything may start
  /// What a DRA request for all devices of a node counts as.
  std::uint32_t gpus_per_node = default_gpus_per_node;
};

/// All fields are optional. Errors, with the file as their subject: errc::json_malformed,
/// errc::admission_settings with the field and its allowed values.
[[nodiscard]] Outcome<WebhookSettings> parse_webhook_settings(std::string_view text,
                                                              const std::string& file);

}  // namespace daymark::kubernetes
