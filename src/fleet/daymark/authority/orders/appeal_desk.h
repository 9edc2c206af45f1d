// Accepts appeals and publishes them in the log (PROTOCOL §2.7).
#pragma once

#include "daymark/authority/orders/order_desk.h"
#include "daymark/authority/orders/publisher.h"
#include "daymark/authority/storage/records.h"

namespace daymark::authority {

/// An authority cannot suppress an appeal unnoticed, because the owner can show that the entry is
/// not in the log. Not thread-safe.
class AppealDesk {
 public:
  /// All references outlive the desk.
  AppealDesk(Records& records, Publisher& publisher, const OrderDesk& orders)
      : records_(records), publisher_(publisher), orders_(orders) {}

  /// Accepts the owner's signed appeal and publishes it. It is idempotent. Errors: those of
  /// verify_appeal; errc::authority_not_found for an unknown order; errc::authority_appeal_order if
  /// the order is not a published suspension; errc::gov_appealed for a second appeal against it;
  /// those of the log; those of prove_appeal while too few witnesses respond, in which case submit
  /// it again.
  [[nodiscard]] Outcome<StoredAppeal> submit(ByteView envelope);

 private:
  [[nodiscard]] Outcome<void> check_order(const Digest& hash);

  Records& records_;
  Publisher& publisher_;
  const OrderDesk& orders_;
};

}  // namespace daymark::authority
