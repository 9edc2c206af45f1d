// The checks of a receipt that need no signature, for a server that verifies signatures in groups.
#pragma once

#include "daymark/cbor/cose.h"
#include "daymark/ranging/receipt.h"

namespace daymark::ranging {

/// Checks all that verify_receipt does, except for the signature of the root that it returns. The
/// receipt is genuine only if that root verifies under the beacon's key and receipt_root_purpose.
/// The result views `message`. Errors: those of verify_receipt.
[[nodiscard]] Result<cbor::Sign1> check_receipt_content(ByteView message,
                                                        const ReceiptExpectation& expected);

}  // namespace daymark::ranging
