// Proposes the amendment that moves a charter's end date.
#pragma once

#include <vector>

#include "daymark/authority/authority.h"

namespace daymark::authority {

/// How long a new charter lasts, and how much a renewal adds.
inline constexpr Millis charter_term = days(730);

/// The next revision, which differs only in its end date. Errors: those of order::next_revision and
/// order::charter_new.
[[nodiscard]] Outcome<std::vector<Byte>> renewed_charter(const order::Charter& charter,
                                                         Random& random);

/// Stores the renewal as an unsigned proposal if it is due, and if no amendment that moves the end
/// date is proposed and none is in its notice period. A proposal that expires is made again.
/// Returns whether it stored one. Errors: those of renewed_charter and ProposalStore.
[[nodiscard]] Outcome<bool> propose_renewal(Authority& authority, Random& random);

}  // namespace daymark::authority
