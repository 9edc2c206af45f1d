// Finds the device gate's job that this process belongs to.
#pragma once

#include <optional>

#include "daymark/gate/permits/permit_manager.h"

namespace daymark::cli {

/// Returns nothing if no device gate is running, or if this process is in none of its jobs.
[[nodiscard]] std::optional<permits::JobRecord> own_job();

}  // namespace daymark::cli
