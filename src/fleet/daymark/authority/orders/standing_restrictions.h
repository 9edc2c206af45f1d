// Which policies, suspensions and denials are announced or in force (PROTOCOL §14.4, §14.5). These
// are pure functions of what the log contains.
#pragma once

#include <span>
#include <vector>

#include "daymark/authority/orders/charter_chain.h"
#include "daymark/authority/orders/order_index.h"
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

}  // namespace daymark::authority
