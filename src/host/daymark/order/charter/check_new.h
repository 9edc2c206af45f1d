// The rules that a charter must meet when it is made. A charter in force may break them, so they
// are not part of check_charter, which decides whether a charter can be used.
#pragma once

#include <vector>

#include "daymark/base/error.h"
#include "daymark/order/charter/check.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/charter.def"
#include "daymark/base/declare_errors.inc"

namespace daymark::order {

/// The rules that `charter` breaks:
/// - charter_without_owner for a `policy` or `firmware` quorum that can be met without the owner
///   (PROTOCOL §2.4);
/// - charter_quorum_unreachable for a trial in which no GPU would accept any amendment.
[[nodiscard]] std::vector<CharterFinding> check_new_charter(const Charter& charter);

/// Those findings for which `next` must not be made. `current` is the charter that it amends, or
/// null. A trial needs only a usable `amend` quorum. An amendment may keep a quorum of `current`,
/// unless it ends a trial.
[[nodiscard]] std::vector<CharterFinding> new_charter_faults(const Charter& next,
                                                             const Charter* current);

}  // namespace daymark::order
