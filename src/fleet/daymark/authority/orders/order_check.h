// The checks that the authority makes before it stores an order: order::check_lawful, which all
// verifiers share, and some of its own (PROTOCOL §1.2, §2).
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

/// Runs all checks of order/charter/check.h on the new charter in an amendment or a transfer. Other
/// orders pass. Errors: that of the first finding.
[[nodiscard]] Outcome<void> check_next_charter(const ParsedFile& parsed);

/// Checks that chips would accept every licence of a batch that is logged now. Errors: those of
/// governor::check_licence and errc::gov_leaf_over, with the chip as subject; those of the archive.
[[nodiscard]] Outcome<void> check_leaves(LeafArchive& archive, const Digest& root,
                                         const order::Charter& charter, UnixMillis now);

}  // namespace daymark::authority
