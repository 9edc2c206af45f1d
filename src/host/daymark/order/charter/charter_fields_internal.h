// Readers for the JSON fields that a charter and its source file have in common.
#pragma once

#include <cstdint>

#include "daymark/base/json.h"
#include "daymark/order/edition.h"

namespace daymark::order::internal {

/// Reads an angle between -`most` and `most` degrees, and returns it in units of 10^-7 degrees.
[[nodiscard]] Outcome<std::int32_t> read_degrees(const JsonNode& node, double most);

/// Reads the field `edition`, which is 1 or 2 and defaults to 1.
[[nodiscard]] Outcome<Edition> read_edition(const JsonNode& charter);

/// Reads the field `trial`, which defaults to false and exists only in the second edition.
[[nodiscard]] Outcome<bool> read_trial(const JsonNode& charter, Edition edition);

}  // namespace daymark::order::internal
