// Extracts the GPUs and the next charter from an order's content.
#pragma once

#include <vector>

#include "daymark/order/charter.h"
#include "daymark/order/order.h"

namespace daymark::order {

/// The GPUs that the order names, each with the order's position in that GPU's stream. The list is
/// empty for fleet orders and licences. Errors: those of the content's parser.
[[nodiscard]] Result<std::vector<Target>> named_targets(OrderKind kind, ByteView content);

/// The charter in an amendment or transfer, as a view of `content`. It is empty for other kinds.
/// Errors: those of the content's parser.
[[nodiscard]] Result<ByteView> named_charter(OrderKind kind, ByteView content);

/// The party that signs vouchers for enrolment, or null if the charter names no maker.
[[nodiscard]] const Party* maker_of(const Charter& charter);

}  // namespace daymark::order
