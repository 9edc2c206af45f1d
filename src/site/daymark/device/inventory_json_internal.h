// Formats a GPU's inventory as JSON, for every command that prints one.
#pragma once

#include <nlohmann/json.hpp>

#include "daymark/device/inventory.h"

namespace daymark::device::internal {

/// Returns {"board_serial", "board_part", "firmware", "links", "domain", "place", "partitioned"},
/// with null for values that the driver does not report. It omits the protection settings, which
/// belong to the host.
[[nodiscard]] nlohmann::ordered_json to_json(const Inventory& inventory);

/// {"confidential", "developer_mode", "protected_pcie", "encrypted_links"}.
[[nodiscard]] nlohmann::ordered_json to_json(const Protection& protection);

}  // namespace daymark::device::internal
