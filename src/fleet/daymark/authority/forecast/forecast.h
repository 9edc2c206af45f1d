// Applies the reference model to the authority's records (PROTOCOL §14.7).
//
// The authority does not know what a GPU will measure or use. A forecast therefore assumes that
// every GPU receives each order when it is logged, has signed time, meets its geofence and stays
// within its allowance, and that the newest batch is renewed with the same terms.
#pragma once

#include <vector>

#include "daymark/authority/forecast/batch_summary.h"
#include "daymark/authority/gpus/chip_directory.h"
#include "daymark/authority/orders/order_desk.h"
#include "daymark/authority/orders/order_life.h"
#include "daymark/entitlement/changes.h"
#include "daymark/order/finding.h"

namespace daymark::authority::forecast {

/// The references must outlive the call.
struct Sources {
  Records& records;
  BatchSummaries& batches;
  const OrderDesk& orders;
  UnixMillis now;
};

struct FleetChange {
  entitlement::Change change;
  std::uint64_t gpu_count = 0;
  std::vector<std::uint64_t> first_slots;  ///< of at most three of these GPUs
};

struct Forecast {
  std::vector<FleetChange> changes;  ///< the earliest first
  bool is_complete = true;           ///< False if batches that may matter are missing.
};

/// Whether the model describes orders of this kind.
[[nodiscard]] bool has_consequences(order::OrderKind kind);

/// What changes if the order is logged now. Errors: those of the order's content, the records and
/// the archive.
[[nodiscard]] Outcome<Forecast> consequences_of(const Sources& sources, const ParsedFile& order);

/// What changes if the finding is logged now, under the third edition. Errors: as above.
[[nodiscard]] Outcome<Forecast> consequences_of(const Sources& sources,
                                                const order::Finding& finding);

/// What will change for one GPU if no further order is signed. Errors: as above.
[[nodiscard]] Outcome<Forecast> future_of(const Sources& sources, const ChipRecord& chip);

/// Errors: as above.
[[nodiscard]] Outcome<SuspensionEnds> ends_of_suspension(const Sources& sources,
                                                         const order::Order& suspension);

/// Reads the orders once for many GPUs. The records must outlive the result. Errors: as above.
[[nodiscard]] Outcome<SuspensionLookup> read_suspensions(const Sources& sources);

/// Checks that a suspension or policy that is logged now would be in force for some GPU at some
/// time, and that a confirmation or an amendment has no wrong reference. Errors:
/// errc::authority_order_ineffective with the reason; as above.
[[nodiscard]] Outcome<void> check_takes_effect(const Sources& sources, const ParsedFile& order);

}  // namespace daymark::authority::forecast
