// Which policies, suspensions and denials are announced or in force (PROTOCOL §14.4, §14.5). All of
// this follows from the log. Under the third edition, each logged finding is a denial.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <vector>

#include "daymark/authority/orders/charter_chain.h"
#include "daymark/authority/orders/order_index.h"
#include "daymark/base/mutex.h"
#include "daymark/order/carried.h"

namespace daymark::authority {

/// A restriction with its place in the fleet's history. A policy lacks its program root and level,
/// and a suspension its appeal.
struct LoggedRestriction {
  order::Restriction restriction;
  Digest charter{};  ///< under which it was logged, or under which an enrolment carried it
  LogPlace logged;
};

/// The restrictions that have not ended at `now`. `links` ends with the charter in force. `orders`
/// are those that count for the fleet or a chip (OrderIndex), and `others` its denials and what its
/// enrolment carried. An appeal or the yearly limit may end a suspension sooner. Policies come in
/// the order in which they apply, and denials in the order of their decisions.
[[nodiscard]] std::vector<LoggedRestriction> standing_restrictions(
    std::span<const CharterLink* const> links, std::span<const BindingOrder> orders,
    std::span<const LoggedRestriction> others, UnixMillis now);

/// The issue time of the latest restoration among the orders, or 0.
[[nodiscard]] UnixMillis latest_restoration(std::span<const BindingOrder> orders);

/// Denials by the chip that they name. No chip means the whole fleet.
using LoggedDenials = std::map<std::optional<ChipId>, std::vector<LoggedRestriction>>;

/// Adds the denials among the findings after the first `count`, and raises `count`. A finding from
/// before the third edition counts only if its case was still denying its GPU under the last
/// charter of an earlier edition. Errors: those of the records.
[[nodiscard]] Outcome<void> read_denials(Records& records, const CharterChain& charters,
                                         std::uint64_t& count, LoggedDenials& out);

/// Keeps the result of read_denials in memory. Thread-safe if the records are.
class DenialIndex {
 public:
  /// Reads the new findings, which another replica may have stored. It does nothing until a charter
  /// of the third edition is in force.
  [[nodiscard]] Outcome<void> refresh(Records& records, const CharterChain& charters,
                                      UnixMillis now);

  /// The fleet's denials and those of the chip, including the ones that have ended.
  [[nodiscard]] std::vector<LoggedRestriction> of(const std::optional<ChipId>& chip) const;
  [[nodiscard]] std::vector<ChipId> named() const;
  /// When the latest finding was decided, or 0.
  [[nodiscard]] UnixMillis latest_decided() const;
  /// Rises with every finding that it reads.
  [[nodiscard]] std::uint64_t revision() const;

 private:
  mutable Mutex mutex_;
  std::uint64_t count_ DAYMARK_GUARDED_BY(mutex_) = 0;
  LoggedDenials denials_ DAYMARK_GUARDED_BY(mutex_);
};

}  // namespace daymark::authority
