// What a chip has to be handed, whatever it took before (PROTOCOL §2.3).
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

/// Hashes in the order of the log: every amendment from the charter that the chip holds on; under
/// the charter in force what counts for it; of those left behind the firmware that was in force and
/// what took the chip away. A charter that is not known here may have been replaced by an earlier
/// amendment: then from the first one on.
[[nodiscard]] std::vector<Digest> due_orders(const CharterChain& charters, const OrderIndex& orders,
                                             const Holding& chip, UnixMillis now);

/// The same with the findings of the denials that stand. Under the third edition it also has what
/// still counts of the charter before the chip's (PROTOCOL §14.4).
[[nodiscard]] std::vector<Digest> due_entries(const CharterChain& charters,
                                              const OrderIndex& orders,
                                              std::span<const LoggedRestriction> denials,
                                              const Holding& chip, UnixMillis now);

}  // namespace daymark::authority
