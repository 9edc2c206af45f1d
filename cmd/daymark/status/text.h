// The text that `daymark status` and `daymark why` print about one GPU.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/agent/agent.h"
#include "daymark/base/error_table.h"

namespace daymark::cli {

/// A state's name, such as "licensed", in `language`. An unknown name is returned unchanged.
[[nodiscard]] std::string state_label(std::string_view name, Language language);

/// "suspension takes effect in 5 h 59 min", or empty if nothing is scheduled.
[[nodiscard]] std::string next_event_text(const governor::Status& status, Language language);

/// The next event, followed by the first announced order if that comes later.
[[nodiscard]] std::string upcoming_text(const governor::Status& status, Language language);

/// Explains why a GPU that the driver no longer lists runs no jobs.
[[nodiscard]] std::string absent_gpu_text(Language language);

/// The state, its reason and everything that is scheduled, one item on each line.
[[nodiscard]] std::string gpu_status_text(const agent::AgentState& state, Language language);

/// The ways in which the current restriction can end, one sentence each.
[[nodiscard]] std::vector<std::string> remedies_of(const governor::Status& status,
                                                   Language language);

}  // namespace daymark::cli
