// Saves why `daymark up` cannot reach a GPU, if no agent can report that.
#pragma once

#include <vector>

#include "daymark/base/failure.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/gpus/gpu_survey.h"
#include "daymark/node/installation/settings.h"

namespace daymark::installation {

/// Replaces the saved reasons with the survey's problems. While an enrolled GPU is missing from
/// the survey, it saves only errc::device_unlisted, because that GPU's agent reports the others.
/// Errors: errc::file_not_written.
[[nodiscard]] Outcome<void> save_missed_gpus(const Directory& directory, const Settings& settings,
                                             const GpuSurvey& survey);

/// A missing or malformed file means that there are none.
[[nodiscard]] std::vector<Failure> read_missed_gpus(const Directory& directory);

}  // namespace daymark::installation
