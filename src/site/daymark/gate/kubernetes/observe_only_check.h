// What chips would refuse that refuse nothing yet.
#pragma once

#include <span>

#include "daymark/gate/job_request.h"

namespace daymark::kubernetes {

/// Refuses where the chip only observes, has a licence that it will hold or held last, and would
/// refuse by that. Errors: the governor's refusals.
[[nodiscard]] Result<void> foresee(const governor::Status& status,
                                   const gate::JobRequest& question);

/// The same for a host: where any of its chips would permit the work or says nothing, it passes.
/// Errors: the first refusal.
[[nodiscard]] Outcome<void> foresee_chips(const gate::JobRequest& question,
                                          std::span<const gate::LocalGovernor> chips);

}  // namespace daymark::kubernetes
