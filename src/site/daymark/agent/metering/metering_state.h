// Classifies the reason why a GPU is not being metered (LiveMeter::state).
#pragma once

#include <string_view>

#include "daymark/base/failure.h"

namespace daymark::agent {

/// The name that JSON and metrics use: "ok", "hanging", "lost", "absent", "denied",
/// "library_missing", "library_old", "library_failed", "released", "extra" or "failed".
[[nodiscard]] std::string_view metering_state_name(const Outcome<void>& state);

/// False if the GPU is metered, its driver was released on purpose, or it is an extra entry.
[[nodiscard]] bool is_metering_fault(const Outcome<void>& state);

/// Writes a change of the state to the service's log.
void log_metering_state(std::string_view gpu, const Outcome<void>& state);

}  // namespace daymark::agent
