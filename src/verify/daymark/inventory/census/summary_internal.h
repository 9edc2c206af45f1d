// The summary sentence of a census.
#pragma once

#include <string>

#include "daymark/evidence/basis.h"
#include "daymark/inventory/census/census.h"

namespace daymark::census::internal {

/// Returns the evidence that the GPUs were present at the time of the census, leaving out those
/// whose absence an order or record explains. Nothing counts as proved, because a census reads the
/// authority's records and the hosts' lists without verifying signatures.
[[nodiscard]] evidence::Basis basis_of(const Census& census);

[[nodiscard]] std::string summary_of(const Census& census, Language language);

}  // namespace daymark::census::internal
