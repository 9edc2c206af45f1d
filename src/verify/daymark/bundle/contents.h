// Finds the charters and GPUs in the content of any kind of order.
#pragma once

#include <optional>

#include "daymark/base/result.h"
#include "daymark/order/order.h"

namespace daymark::bundle {

/// Returns a view of the charter that such an order puts into force, or an empty view. Errors:
/// those of the content's parser.
[[nodiscard]] Result<ByteView> charter_in(order::OrderKind kind, ByteView content);

/// Finds `chip` among an order's targets, with the order's position in that GPU's own stream. An
/// enrolment has the first position. Errors: those of the content's parser.
[[nodiscard]] Result<std::optional<order::Target>> target_in(order::OrderKind kind,
                                                             ByteView content, const ChipId& chip);

}  // namespace daymark::bundle
