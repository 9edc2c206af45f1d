// Turns orders into events of the reference model.
#pragma once

#include <vector>

#include "daymark/authority/forecast/log_entries.h"
#include "daymark/entitlement/history.h"
#include "daymark/order/leaf.h"

namespace daymark::authority::forecast {

struct OrderEvent {
  entitlement::Event event;
  std::vector<ChipId> chips;  ///< empty for the whole fleet
};

[[nodiscard]] entitlement::Rules rules_of(const order::Charter& charter);

/// `leaf` must not be a denial.
[[nodiscard]] entitlement::Licence licence_of(const order::Leaf& leaf);

/// The model's number for an order, a finding or a list of programs. It is 0 only for all zeros.
[[nodiscard]] std::uint64_t number_of(ByteView hash);

/// The orders, appeals and findings that count, in the order in which GPUs can have received them.
/// Errors: those of the records.
[[nodiscard]] Outcome<std::vector<OrderEvent>> logged_events(const LogEntries& log);

/// The event of an order that is logged at `logged_at`. There is none for a batch, whose leaves are
/// the events, or for the kinds that the model does not describe: enrol, firmware and transfer.
/// Errors: those of the content's parser and of the records.
[[nodiscard]] Outcome<std::optional<OrderEvent>> event_of(const LogEntries& log,
                                                          const ParsedFile& parsed,
                                                          UnixMillis logged_at);

}  // namespace daymark::authority::forecast
