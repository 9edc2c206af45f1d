// The one function through which Daymark's programs sign an order (PROTOCOL §14.7).
#pragma once

#include <functional>
#include <span>

#include "daymark/order/order_file.h"

namespace daymark::order {

/// Approves the very file that is about to be signed, because a person has been shown it or because
/// it meets rules that the signer has set. An error cancels the signing.
using Review = std::function<Outcome<void>(const OrderFile& file)>;

/// Calls `review`, even if there are no keys, and then adds a signature for each key. After an
/// error, `file` is unchanged. Errors: those of `review` and sign_order.
[[nodiscard]] Outcome<void> sign_after_review(OrderFile& file, const Charter& charter,
                                              std::span<crypto::Signer* const> keys,
                                              const Review& review);

/// Approves only the order with this hash. Errors: errc::order_commitment.
[[nodiscard]] Review only_order(const Digest& hash);

/// Approves only an enrolment of this GPU. Errors: errc::order_kind, errc::order_commitment.
[[nodiscard]] Review only_enrolment_of(const crypto::PublicKey& chip_key);

}  // namespace daymark::order
