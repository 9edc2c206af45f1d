// How a beacon makes receipts: leaves under one root, signed once (receipt.h).
#pragma once

#include <span>
#include <vector>

#include "daymark/ranging/receipt.h"

namespace daymark::ranging {

// These write the canonical encoding. Errors: errc::receipt_malformed for negative quantities,
// errc::buffer_too_small.
[[nodiscard]] Result<ByteView> write_receipt_leaf(const ReceiptLeaf& leaf, MutableBytes out);
[[nodiscard]] Result<ByteView> write_batch_root(const BatchRoot& root, MutableBytes out);
[[nodiscard]] Result<ByteView> write_receipt(const ReceiptParts& parts, MutableBytes out);

/// Returns a receipt for each leaf, in order, with one signature for all. Errors:
/// errc::receipt_batch if there are no leaves, more than batch_receipts_max, or duplicates;
/// errc::receipt_malformed.
[[nodiscard]] Result<std::vector<std::vector<Byte>>> sign_batch(std::span<const ReceiptLeaf> leaves,
                                                                const BatchStatement& statement,
                                                                const crypto::SecretKey& beacon);

/// Signs a batch of one receipt. Errors: errc::receipt_malformed.
[[nodiscard]] Result<std::vector<Byte>> sign_receipt(const Receipt& receipt,
                                                     const crypto::SecretKey& beacon);

}  // namespace daymark::ranging
