// What the authority asks of an order before it stores it, beyond the one judge of all (PROTOCOL
// §1.2, §2).
#pragma once

#include "daymark/authority/licences/leaf_archive.h"
#include "daymark/authority/protocol/parsed_order.h"
#include "daymark/order/lawful.h"
#include "daymark/order/order_file.h"

namespace daymark::authority {

/// order::check_lawful on the file with all its signatures and its content. Errors: its own,
/// errc::order_quorum where nobody signed.
[[nodiscard]] Outcome<order::Lawful> judge(const ParsedFile& parsed, const order::Charter& charter,
                                           UnixMillis logged_at);

/// The whole test of charters (order/charter/check.h) on the one that an amendment or a transfer
/// brings; other orders pass. Errors: the first finding's.
[[nodiscard]] Outcome<void> check_next_charter(const ParsedFile& parsed);

/// Checks that chips take every licence of a batch that is logged now. Errors: those of
/// governor::check_licence and errc::gov_leaf_over, with the chip; those of the archive.
[[nodiscard]] Outcome<void> check_leaves(LeafArchive& archive, const Digest& root,
                                         const order::Charter& charter, UnixMillis now);

}  // namespace daymark::authority
