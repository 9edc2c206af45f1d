// Which keys in custody stand for which accelerator.
#pragma once

#include <vector>

#include "daymark/inventory/census/custody.h"
#include "daymark/inventory/census/inventory.h"

namespace daymark::census::internal {

/// One accelerator with the keys that were enrolled for its serial number or uuid.
struct ChipGroup {
  const Accelerator* accelerator = nullptr;  ///< null: in no list
  std::vector<const EnrolledChip*> chips;    ///< the one that was heard last comes first
};

/// Each accelerator and each chip that was enrolled by then stands in one group. Views of both.
[[nodiscard]] std::vector<ChipGroup> group_chips(const Inventory& inventory, const Custody& custody,
                                                 UnixMillis at);

}  // namespace daymark::census::internal
