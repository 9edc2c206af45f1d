// Describes training and inference jobs in the sentence that opens a result.
#pragma once

#include <string>
#include <vector>

#include "daymark/catalog/training_runs.h"
#include "daymark/model/throughput/step_print.h"

namespace daymark::impact {

/// Returns "Llama 3 70B", or "a model with 30 billion parameters" for a custom model.
[[nodiscard]] std::string model_words(const throughput::Model& model);

/// Returns text such as "512 NVIDIA H100 SXM5 80GB GPUs".
[[nodiscard]] std::string chips_words(double count, const catalog::Chip& chip);

/// Returns text such as "Llama 3 70B on 512 NVIDIA H100 SXM5 80GB GPUs".
[[nodiscard]] std::string job_words(const throughput::Training& training);

/// States the step time. If `runs` has a run of the same model, the sentence compares the two.
[[nodiscard]] std::string step_summary(const throughput::StepReport& report,
                                       const std::vector<catalog::TrainingRun>& runs);

[[nodiscard]] std::string serving_summary(const throughput::ServeReport& report);

}  // namespace daymark::impact
