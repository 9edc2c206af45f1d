// The settings file of the Kubernetes gates.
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
  std::vector<AcceleratorName> names;  ///< accelerators by name: how many chips a unit is
  std::vector<std::string> exempt;     ///< namespaces where anything may start
};

/// Both members may be missing. Errors (subject: the file): errc::json_malformed,
/// errc::admission_settings with the member and what it may be.
[[nodiscard]] Outcome<WebhookSettings> parse_webhook_settings(std::string_view text,
                                                              const std::string& file);

}  // namespace daymark::kubernetes
