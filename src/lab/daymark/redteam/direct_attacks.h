// Attacks on a running governor or witness, for `daymark simulate attacks hand-over` and
// `split-view`.
#pragma once

#include <optional>
#include <string>

#include "daymark/authority/orders/publisher.h"
#include "daymark/governor/client.h"
#include "daymark/order/order_file.h"

namespace daymark::redteam {

/// The target's refusal, or nothing if the attack succeeded.
using AttackRefusal = std::optional<Failure>;

/// Sends an order directly to a governor, with any `proof` or none. Errors: those of
/// order::envelope_of, about `name`.
[[nodiscard]] Outcome<AttackRefusal> send_unlogged_order(const order::OrderFile& file,
                                                         const std::string& name, std::string proof,
                                                         governor::Client& chip);

/// Creates a second history in `directory` with the log's own key, and asks `witness` to cosign it.
/// Errors: those of creating the log.
[[nodiscard]] Outcome<AttackRefusal> present_split_view(const tlog::NoteSigner& log_key,
                                                        const std::string& directory,
                                                        const net::WitnessPeer& witness,
                                                        const authority::AskWitness& ask);

}  // namespace daymark::redteam
