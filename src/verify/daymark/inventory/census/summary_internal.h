// The first sentence of a census.
#pragma once

#include <string>

#include "daymark/inventory/census/census.h"
#include "daymark/evidence/basis.h"

namespace daymark::census::internal {

/// That the accelerators were still there at the time of the census. Those that left by an order or
/// a record are not asked about. Nothing is proved: the census reads the authority's records and
/// the hosts' lists, and checks no signature.
[[nodiscard]] evidence::Basis basis_of(const Census& census);

[[nodiscard]] std::string summary_of(const Census& census, Language language);

}  // namespace daymark::census::internal
