// Fills in the inputs of compute_bound.h from the catalogue and from telemetry.
#pragma once

#include <string>

#include "daymark/catalog/catalog.h"
#include "daymark/model/impact/compute_bound.h"
#include "daymark/usage/account/account.h"

namespace daymark::impact {

/// `precision` is "bf16", "fp8" or "int8". Errors: errc::usage_wrong if the catalogue lacks the
/// chip or its peak performance in that format.
[[nodiscard]] Outcome<ChipLimits> find_chip_limits(const catalog::Catalog& known,
                                                   const std::string& name,
                                                   const std::string& precision);

/// Takes the number of GPUs, the time, the busy fraction, the energy and the counted operations
/// from a recording.
void apply_telemetry(const usage::Account& account, ComputeBoundOptions& options);

}  // namespace daymark::impact
