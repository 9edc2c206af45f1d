// Explains to a signer why an order does not meet its quorum.
#pragma once

#include <string>

#include "daymark/order/charter.h"

namespace daymark::order {

/// Says whose signatures an order of this kind needs, who has signed, and how to add one. The text
/// is empty if `signers` meet the quorum, or if nobody can.
[[nodiscard]] std::string missing_signatures(const Charter& charter, OrderKind kind,
                                             tlog::MemberSet signers);

}  // namespace daymark::order
