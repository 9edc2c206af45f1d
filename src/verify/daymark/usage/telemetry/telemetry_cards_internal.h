// Combines the samples of dies into those of their cards.
#pragma once

#include "daymark/usage/telemetry/telemetry_order_internal.h"

namespace daymark::usage::internal {

/// Gives the samples of each card to the first of its dies, and removes the other dies from the
/// source's registry. It warns about GPUs that are only shares of a card.
[[nodiscard]] Result<void> combine_dies(SampleSource& source, OrderedSamples& samples);

}  // namespace daymark::usage::internal
