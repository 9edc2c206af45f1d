// Selects the orders that a chip must receive, regardless of which it already has (PROTOCOL §2.3).
#pragma once

#include "daymark/authority/orders/charter_chain.h"
#include "daymark/authority/orders/order_index.h"
#include "daymark/authority/orders/standing_restrictions.h"

namespace daymark::authority {

/// A chip and the charter that it holds.
struct Holding {
  ChipId chip;
  Digest charter{};
};

/// Returns hashes in the order of the log: every amendment since the chip's charter, the orders
/// that count for it under the charter in force, and from replaced charters the last firmware order
/// and any transfer or release. An unknown charter may have lost to an amendment that was logged
/// earlier, so the list then starts at the first charter.
[[nodiscard]] std::vector<Digest> due_orders(const CharterChain& charters, const OrderIndex& orders,
                                             const Holding& chip, UnixMillis now);

/// The same with the findings of the denials that stand. Under the third edition it also has what
/// still counts of the charter before the chip's (PROTOCOL §14.4).
[[nodiscard]] std::vector<Digest> due_entries(const CharterChain& charters,
                                              const OrderIndex& orders,
                                              std::span<const LoggedRestriction> denials,
                                              const Holding& chip, UnixMillis now);

}  // namespace daymark::authority
