// The job of the device gate that this process belongs to.
#pragma once

#include <optional>

#include "daymark/gate/permits/permit_manager.h"

namespace daymark::cli {

/// Empty where no device gate runs, or where this process is in none of its jobs.
[[nodiscard]] std::optional<permits::JobRecord> own_job();

}  // namespace daymark::cli
