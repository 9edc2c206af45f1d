// Verifies an order that was published in another log, of this fleet or of a chip's former fleet.
#pragma once

#include "daymark/authority/orders/order_check.h"
#include "daymark/authority/storage/records.h"
#include "daymark/governor/client.h"

namespace daymark::authority {

/// Verifies the order and the other log's proof under the charter that the order names. The index
/// refers to that log. Errors: those of order::prove_any; errc::order_unlogged if the proof is
/// missing.
[[nodiscard]] Outcome<Publication> check_logged(const governor::OrderParts& logged,
                                                const order::Charter& charter);

/// Returns the key of the transferred chip from the new owner's consent, which check_logged has
/// verified. Errors: errc::cose_*, errc::cbor_*.
[[nodiscard]] Result<crypto::PublicKey> transferred_chip(const order::TransferContent& transfer);

}  // namespace daymark::authority
