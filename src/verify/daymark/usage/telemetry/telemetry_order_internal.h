// Puts the samples of each GPU in chronological order.
#pragma once

#include <cstdint>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/usage/telemetry/telemetry_source_internal.h"
#include "daymark/usage/telemetry/telemetry_store_internal.h"

namespace daymark::usage::internal {

struct OrderedSamples {
  SampleStore store;
  std::int64_t start_millis = 0;  ///< The time that becomes 0.
  /// By handle: the energy counter never moves although the GPU draws power, and must be ignored.
  std::vector<bool> has_stuck_counter = {};
};

/// Reads all samples of `source`. They keep the order of the file if every GPU's times increase.
/// Otherwise they are sorted, the end of daylight saving time is undone, and partial samples are
/// joined. Rows with stray times are skipped. Assumptions are noted in the source's summary.
///
/// Errors: those of the source; errc::telemetry_order if a GPU without a UUID seems to have the
/// rows of several, unless the source `is_one_host`; errc::telemetry_span; errc::telemetry_size.
[[nodiscard]] Outcome<OrderedSamples> read_in_order(SampleSource& source, bool is_one_host);

}  // namespace daymark::usage::internal
