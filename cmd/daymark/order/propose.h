// daymark order propose: posts an order file as a proposal.
#pragma once

#include "common/proposing.h"

namespace daymark::cli {

/// Prints what the order does, signs it with the party's keys, and submits or proposes it. A person
/// at a terminal must confirm an order that comes from elsewhere.
[[nodiscard]] Outcome<Exit> propose_order(const order::OrderFile& file, PartyConnection& party,
                                          client::OrderSource source, bool ends_fence,
                                          const Session& session);

}  // namespace daymark::cli
