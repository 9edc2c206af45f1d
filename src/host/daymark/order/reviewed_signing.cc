#include "daymark/order/reviewed_signing.h"

#include "daymark/order/errors.h"

namespace daymark::order {

namespace {

std::unexpected<Failure> other_order(Errc code) {
  return refuse(code, "order", "it is not the order that was reviewed, so it was not signed");
}

}  // namespace

Outcome<void> sign_after_review(OrderFile& file, const Charter& charter,
                                std::span<crypto::Signer* const> keys, const Review& review) {
  OrderFile copy = file;
  DAYMARK_CHECK(review(copy));
  for (crypto::Signer* const key : keys)
    DAYMARK_CHECK(sign_order(copy, charter, *key));
  file = std::move(copy);
  return {};
}

Review only_order(const Digest& hash) {
  return [hash](const OrderFile& file) -> Outcome<void> {
    DAYMARK_TRY(const Order order, about(parse_order(file.payload), "order"));
    if (order.hash != hash) return other_order(errc::order_commitment);
    return {};
  };
}

Review only_enrolment_of(const crypto::PublicKey& chip_key) {
  return [chip_key](const OrderFile& file) -> Outcome<void> {
    DAYMARK_TRY(const Order order, about(parse_order(file.payload), "enrolment"));
    if (order.kind != OrderKind::enrol) return other_order(errc::order_kind);
    DAYMARK_TRY(const EnrolContent content, about(parse_enrol(file.content), "enrolment"));
    if (content.chip != chip_key) return other_order(errc::order_commitment);
    return {};
  };
}

}  // namespace daymark::order
