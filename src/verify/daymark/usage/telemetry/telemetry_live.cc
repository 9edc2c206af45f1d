#include <algorithm>

#include "daymark/usage/telemetry/telemetry_live_internal.h"

namespace daymark::usage::internal {

unsigned LiveSamples::number_of(unsigned handle) {
  if (const auto known = numbers_.find(handle); known != numbers_.end()) return known->second;
  while (handles_.contains(lowest_free_))
    ++lowest_free_;
  const std::optional<unsigned> index = source_->gpus().index(handle);
  const unsigned number = index && !handles_.contains(*index) ? *index : lowest_free_;
  handles_[number] = handle;
  return numbers_[handle] = number;
}

std::optional<unsigned> LiveSamples::handle_of(unsigned gpu) const {
  const auto found = handles_.find(gpu);
  return found == handles_.end() ? std::nullopt : std::optional(found->second);
}

Result<std::optional<Sample>> LiveSamples::next() {
  DAYMARK_TRY(std::optional<Sample> sample, source_->next());
  if (!sample) return sample;
  const bool keeps_start = source_->counts_from_start() && sample->at <= telemetry_span_max;
  if (!start_) start_ = keeps_start ? Millis{} : sample->at;
  sample->at = std::max(Millis{}, sample->at - *start_);
  sample->gpu = number_of(sample->gpu);
  return sample;
}

}  // namespace daymark::usage::internal
