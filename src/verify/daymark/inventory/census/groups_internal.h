// Matches the keys in custody with the GPUs in the inventory lists.
#pragma once

#include <vector>

#include "daymark/inventory/census/custody.h"
#include "daymark/inventory/census/inventory.h"

namespace daymark::census::internal {

/// One GPU and the keys that were enrolled for its serial number or UUID.
struct ChipGroup {
  const Accelerator* accelerator = nullptr;  ///< Null if it is in no list.
  std::vector<const EnrolledChip*> chips;    ///< The most recently attested key comes first.
};

/// Puts each listed GPU, and each key that was enrolled by `at`, into exactly one group. The groups
/// point into both arguments.
[[nodiscard]] std::vector<ChipGroup> group_chips(const Inventory& inventory, const Custody& custody,
                                                 UnixMillis at);

}  // namespace daymark::census::internal
