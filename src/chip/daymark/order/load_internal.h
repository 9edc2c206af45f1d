// Fills working memory of the caller.
#pragma once

#include "daymark/base/result.h"
#include "daymark/order/proven.h"

namespace daymark::order::internal {

/// quorum_of into a policy that is new. On an error it is unspecified.
[[nodiscard]] Result<void> load_quorum(const Charter& charter, OrderKind kind, tlog::Policy& out);

/// Verifies that the message's envelope is in the charter's log. Errors: errc::proof_*.
[[nodiscard]] Result<tlog::LoggedEntry> verify_in_log(const OrderMessage& message,
                                                      const Charter& charter, bool with_mirrors,
                                                      ProofScratch& scratch);

}  // namespace daymark::order::internal
