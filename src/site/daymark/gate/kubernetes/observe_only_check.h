// Predicts what GPUs in observe-only mode would refuse, so that the webhook can add a warning.
#pragma once

#include <span>

#include "daymark/gate/job_request.h"

namespace daymark::kubernetes {

/// Fails if the GPU is in observe-only mode and its upcoming or most recent licence would refuse
/// the job. Errors: the governor's refusals.
[[nodiscard]] Result<void> foresee(const governor::Status& status, const gate::JobRequest& request);

/// The same check for a whole host. It passes if any GPU would permit the job or does not respond.
/// Errors: the first refusal.
[[nodiscard]] Outcome<void> foresee_chips(const gate::JobRequest& request,
                                          std::span<const gate::LocalGovernor> chips);

}  // namespace daymark::kubernetes
