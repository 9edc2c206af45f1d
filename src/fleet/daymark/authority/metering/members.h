// When each GPU joined and left the fleet, according to the log (PROTOCOL §15.1).
#pragma once

#include <map>

#include "daymark/authority/authority.h"
#include "daymark/usage/billing/ledger_head.h"

namespace daymark::authority::metering {

/// It knows the departures that were logged when it was loaded. Errors: those of Records, and
/// errc::cbor_* for a damaged order.
class Members {
 public:
  /// The authority must outlive the result.
  [[nodiscard]] static Outcome<Members> load(Authority& authority);

  /// Returns one member for each chip. Without `with_orders`, they lack their orders and names.
  [[nodiscard]] Outcome<std::vector<billing::Member>> of(std::span<const ChipRecord> chips,
                                                         bool with_orders) const;

  /// The charters up to the one that is in force.
  [[nodiscard]] static Outcome<billing::CharterLine> charter_line(Authority& authority);

 private:
  struct Departure {
    UnixMillis time;
    std::shared_ptr<const StoredOrder> order;
  };

  explicit Members(Authority& authority) : authority_(&authority) {}

  [[nodiscard]] Outcome<billing::Member> member_of(const ChipRecord& chip, bool with_orders) const;

  Authority* authority_;
  std::map<ChipId, Departure> departures_;
};

}  // namespace daymark::authority::metering
