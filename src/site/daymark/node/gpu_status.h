// Queries a GPU's governor for `daymark status` and `daymark gpu why`, and interprets the result.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "daymark/agent/agent.h"
#include "daymark/governor/client.h"

namespace daymark::node {

/// Fills in the chip ID, the status, a denial's reason and the governor's time. Errors: those of
/// the client.
[[nodiscard]] Outcome<agent::AgentState> query_gpu(governor::Client& governor);

/// Adds what only the agent knows, from its state file: its counters and problems, whether the GPU
/// is absent, metered or inconsistent with the log, and the details of a denial. A file that is
/// missing, malformed or about another GPU adds nothing, and `cycle` stays 0.
void add_agent_report(const std::string& state_file, agent::AgentState& state);

/// Something that will happen to a GPU unless somebody acts.
struct UpcomingEvent {
  governor::NextEvent kind = governor::NextEvent::none;
  UnixMillis at;  ///< 0 if the governor counts it without a date.
  Millis left;
  /// For restriction_binds, the announced order. If it is empty, a queued licence takes effect.
  std::optional<order::OrderKind> order;
};

/// The governor's next event, the end of the licence and every announced order, earliest first.
/// The routine need for a time sync is left out until less than a day remains. Without a fresh
/// time, other events may precede the charter's end, so a time sync that is due now replaces it.
[[nodiscard]] std::vector<UpcomingEvent> upcoming_events(const governor::Status& status);

struct OrderSummary {
  order::OrderKind kind = order::OrderKind::suspend;
  std::vector<std::string> signers;  ///< Names of parties, or the IDs of unknown keys.
  std::optional<std::string> reason;
};

/// Reads an order that the authority returned for `hash`, which the governor has verified.
/// Errors: errc::order_commitment if it is another order or has other content; those of
/// parse_signed_order and parse_charter.
[[nodiscard]] Outcome<OrderSummary> summarise_order(const governor::OrderParts& parts,
                                                    const Digest& hash, ByteView charter);

/// Whether the GPU passes `daymark status --check` for a whole machine: it may work, and no fault
/// keeps it from being metered. An absent GPU passes, because no job can be scheduled on it.
[[nodiscard]] bool passes_health_check(const agent::AgentState& state);

/// The hashes of the order that suspends the GPU, if any, followed by those of announced orders.
[[nodiscard]] std::vector<Digest> restricting_orders(const governor::Status& status);

}  // namespace daymark::node
