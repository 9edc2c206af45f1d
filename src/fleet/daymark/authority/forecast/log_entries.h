// The entries of the log on which one forecast is based, and the check of an order's references to
// them. An order with a wrong reference has no effect.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/authority/orders/order_desk.h"

namespace daymark::authority::forecast {

struct AppealedSuspension {
  std::shared_ptr<const ParsedFile> suspension;
  UnixMillis appealed_at;
};

/// Looks up orders and appeals without a query for each. The authority accepts no other order
/// during a forecast, and its database may be far away.
class LogEntries {
 public:
  /// The references must outlive the object. Errors: those of the records.
  [[nodiscard]] static Outcome<LogEntries> read(Records& records, const OrderDesk& orders);

  [[nodiscard]] Records& records() const { return *records_; }

  [[nodiscard]] const OrderDesk& orders() const { return *orders_; }

  /// Oldest first.
  [[nodiscard]] std::span<const StoredAppeal> appeals_against(const Digest& order) const;

  /// Returns nothing if the appeal is unknown.
  [[nodiscard]] std::optional<AppealedSuspension> find_appealed(ByteView appeal) const;

  /// Whether the hash is that of a suspension, a policy or a finding. Errors: those of the records.
  [[nodiscard]] Outcome<bool> is_known_restriction(ByteView hash) const;

 private:
  LogEntries(Records& records, const OrderDesk& orders) : records_(&records), orders_(&orders) {}

  Records* records_;
  const OrderDesk* orders_;
  std::map<Digest, std::vector<StoredAppeal>> appeals_by_order_;
  std::map<Digest, AppealedSuspension> suspension_by_appeal_;
};

/// Why no GPU would act on this confirmation if it were logged now, or on the list of restrictions
/// that this amendment ends. It is empty if there is no such reason. Errors: those of the records
/// and the parsers.
[[nodiscard]] Outcome<std::string> wrong_reference(const LogEntries& log, const ParsedFile& parsed,
                                                   UnixMillis now);

}  // namespace daymark::authority::forecast
