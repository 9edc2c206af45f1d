// Formats training and inference estimates as text and JSON.
#pragma once

#include <string>

#include "daymark/model/throughput/serve.h"
#include "daymark/model/throughput/step.h"

namespace daymark::throughput {

/// A training step together with its inputs.
struct StepReport {
  Training training;
  StepWork work;
  Step step;

  [[nodiscard]] double tokens_per_s() const { return work.tokens / step.time_s(); }

  /// The fraction of peak performance over the whole step, at 6 operations per parameter and token.
  [[nodiscard]] double mfu() const;
};

/// {"system","chips","model","layout":{"tp","pp","dp","ep","interleave"},"microbatches",
/// "microbatch_tokens","time_s","tokens_per_s","mfu","simulated":{PART_s …},"closed_form":{PART_s
/// …}, "memory_gb":{…},"method"}
[[nodiscard]] std::string to_json(const StepReport& report);
[[nodiscard]] std::string to_text(const StepReport& report);

struct ServeReport {
  Training system;
  ServeWork work;
  Serving serving;
};

/// {"system","chips","model","layout","decode":{…},"prefill":{…},"memory_gb":{…},"method"}
[[nodiscard]] std::string to_json(const ServeReport& report);
[[nodiscard]] std::string to_text(const ServeReport& report);

}  // namespace daymark::throughput
