// Saves why `daymark up` could not add a GPU. Such a GPU has no agent that could report it.
#pragma once

#include <vector>

#include "daymark/base/failure.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/gpu_survey.h"
#include "daymark/node/installation/settings.h"

namespace daymark::installation {

/// Replaces the saved reasons with the survey's problems. It saves none while an enrolled GPU is
/// missing from the survey, because that GPU's agent reports them. Errors: errc::file_not_written.
[[nodiscard]] Outcome<void> save_missed_gpus(const Directory& directory, const Settings& settings,
                                             const GpuSurvey& survey);

/// A missing or malformed file means that there are none.
[[nodiscard]] std::vector<Failure> read_missed_gpus(const Directory& directory);

}  // namespace daymark::installation
