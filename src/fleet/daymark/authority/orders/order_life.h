// The history of an order as a list of dated events, so that everybody concerned can check the due
// process.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/authority/storage/records.h"
#include "daymark/order/charter.h"
#include "daymark/order/order.h"

namespace daymark::authority {

/// One step. `at` is 0 where it has not happened or its time is not known.
struct LifeEvent {
  /// "drafted", "signed", "submitted", "logged", "witnessed", "announced", "binding", "appealed",
  /// "confirmed", "ends"
  std::string_view name;
  UnixMillis at;
  std::string detail;  ///< signers, index, or hash, in words; may be empty
};

/// When a logged suspension ends. A time is 0 where the suspension is never in force.
struct SuspensionEnds {
  /// One for each of its GPUs that the authority knows. A suspension of the fleet has one, for a
  /// GPU without orders of its own.
  std::vector<UnixMillis> each;
  UnixMillis latest;               ///< The end for a GPU that does not reach its yearly limit.
  bool ignores_amendment = false;  ///< True if the times are those of a governor of release 0.1.0.

  /// The number of GPUs for which it ends before it does for the last one.
  [[nodiscard]] std::size_t earlier_count() const;
};

/// The input of life_of. Only the cosignatures of the charter's witnesses and mirrors are shown.
struct LifeFacts {
  const order::Order* order = nullptr;
  const order::Charter* charter = nullptr;
  std::string signers;  ///< names, for people
  const StoredOrder* stored = nullptr;
  std::span<const StoredAppeal> appeals;
  std::vector<StoredOrder> confirmations;  ///< public orders that confirm it
  SuspensionEnds ends = {};
};

/// The events, sorted by time where the times are known. Future events are dated too: a reader
/// compares them with the clock.
[[nodiscard]] std::vector<LifeEvent> life_of(const LifeFacts& facts);

}  // namespace daymark::authority
