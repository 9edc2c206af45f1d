// An order that another log made public: of this fleet, or of the one that a chip comes from.
#pragma once

#include "daymark/authority/orders/order_check.h"
#include "daymark/authority/storage/records.h"
#include "daymark/governor/client.h"

namespace daymark::authority {

/// Judges the order and the other log's proof by the charter that it names. The index is that
/// log's. Errors: those of order::prove_any; errc::order_unlogged where the proof is missing.
[[nodiscard]] Outcome<Publication> check_logged(const governor::OrderParts& logged,
                                                const order::Charter& charter);

/// The key of the chip that a transfer names, from the new owner's consent, which check_logged has
/// judged. Errors: errc::cose_*, errc::cbor_*.
[[nodiscard]] Result<crypto::PublicKey> transferred_chip(const order::TransferContent& transfer);

}  // namespace daymark::authority
