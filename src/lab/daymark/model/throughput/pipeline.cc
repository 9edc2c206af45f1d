#include "daymark/model/throughput/pipeline.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>

#include "daymark/model/throughput/errors.h"

namespace daymark::throughput {

namespace {

constexpr double not_done = -1;

/// The forward or backward pass of one microbatch through one chunk of the model.
struct StageWork {
  bool is_forward = true;
  std::uint32_t part = 0;
  std::uint32_t microbatch = 0;
};

/// Runs the schedules of all stages in parallel. Each pass starts as soon as its input has arrived.
class PipelineRun {
 public:
  explicit PipelineRun(const Pipeline& pipeline)
      : line_(pipeline),
        depth_(std::size_t{pipeline.stages} * pipeline.parts),
        forward_done_(depth_ * pipeline.microbatches, not_done),
        backward_done_(forward_done_),
        free_at_(pipeline.stages, 0),
        next_(pipeline.stages, 0) {}

  double time() {
    const std::uint64_t each = 2ULL * line_.microbatches * line_.parts;
    std::uint64_t left = each * line_.stages;
    while (left > 0) {
      for (std::uint32_t stage = 0; stage < line_.stages; ++stage) {
        while (next_[stage] < each && advance(stage))
          --left;
      }
    }
    return *std::ranges::max_element(free_at_);
  }

 private:
  /// Returns the nth pass in one direction. Each chunk processes `stages` microbatches before the
  /// next chunk starts.
  [[nodiscard]] StageWork work_at(std::uint64_t number, bool is_forward) const {
    const std::uint64_t round = std::uint64_t{line_.stages} * line_.parts;
    if (line_.parts == 1) return {is_forward, 0, static_cast<std::uint32_t>(number)};
    const auto part = static_cast<std::uint32_t>(number % round / line_.stages);
    const auto microbatch =
        static_cast<std::uint32_t>(number / round * line_.stages + number % line_.stages);
    return {is_forward, is_forward ? part : line_.parts - 1 - part, microbatch};
  }

  /// The number of forward passes that a stage runs before its first backward pass.
  [[nodiscard]] std::uint64_t warm_up(std::uint32_t stage) const {
    const std::uint64_t all = std::uint64_t{line_.microbatches} * line_.parts;
    const std::uint64_t behind = line_.stages - 1 - stage;
    if (line_.parts == 1) return std::min(all, behind);
    return std::min(all, 2 * behind + std::uint64_t{line_.parts - 1} * line_.stages);
  }

  /// A stage first runs only forward passes, then alternates, and finally runs only backward
  /// passes.
  [[nodiscard]] StageWork work_of(std::uint32_t stage, std::uint64_t place) const {
    const std::uint64_t all = std::uint64_t{line_.microbatches} * line_.parts;
    const std::uint64_t first = warm_up(stage);
    if (place < first) return work_at(place, true);
    const std::uint64_t steady = place - first;
    if (steady < 2 * (all - first)) {
      return work_at(steady % 2 == 0 ? first + steady / 2 : steady / 2, steady % 2 == 0);
    }
    return work_at(place - all, false);
  }

  /// Returns when the input of a pass arrives, or `not_done` if it has not been computed yet.
  [[nodiscard]] double arrival(const StageWork& work, std::size_t level) const {
    const std::size_t row = work.microbatch * depth_;
    if (work.is_forward) {
      if (level == 0) return 0;
      const double made = forward_done_[row + level - 1];
      return made == not_done ? not_done : made + line_.transfer_s;
    }
    if (level + 1 == depth_) return forward_done_[row + level];
    const double made = backward_done_[row + level + 1];
    return made == not_done ? not_done : made + line_.transfer_s;
  }

  bool advance(std::uint32_t stage) {
    const StageWork work = work_of(stage, next_[stage]);
    const std::size_t level = std::size_t{work.part} * line_.stages + stage;
    const double from = arrival(work, level);
    if (from == not_done) return false;
    const double length = (work.is_forward ? line_.forward_s : line_.backward_s) / line_.parts;
    const double end = std::max(from, free_at_[stage]) + length;
    (work.is_forward ? forward_done_ : backward_done_)[work.microbatch * depth_ + level] = end;
    free_at_[stage] = end;
    ++next_[stage];
    return true;
  }

  const Pipeline line_;
  const std::size_t depth_;  ///< Total number of model chunks.
  std::vector<double> forward_done_;
  std::vector<double> backward_done_;
  std::vector<double> free_at_;
  std::vector<std::uint64_t> next_;  ///< Position in each stage's schedule.
};

/// With many microbatches, this simulates the first ones and extrapolates from the steady state.
double simulated_s(const Pipeline& pipeline) {
  constexpr std::uint32_t rounds_to_settle = 4;
  const std::uint32_t settled = rounds_to_settle * pipeline.stages;
  if (pipeline.microbatches <= 2 * settled) return PipelineRun(pipeline).time();
  Pipeline first = pipeline;
  first.microbatches = settled;
  const double until_settled = PipelineRun(first).time();
  first.microbatches = 2 * settled;
  const double twice = PipelineRun(first).time();
  const double each = (twice - until_settled) / settled;
  return twice + each * (pipeline.microbatches - 2 * settled);
}

}  // namespace

Outcome<PipelineTime> time_of(const Pipeline& pipeline) {
  const double both = pipeline.forward_s + pipeline.backward_s;
  PipelineTime out;
  out.busy_s = both * pipeline.microbatches;
  out.bubble_s = both * (pipeline.stages - 1) / pipeline.parts;
  if (pipeline.stages == 1) {
    out.time_s = out.busy_s;
    return out;
  }
  if (pipeline.parts > 1 && pipeline.microbatches % pipeline.stages != 0) {
    return refuse(errc::throughput_layout, "--interleave",
                  fmt::format("the number of microbatches, {}, is not a multiple of the {} stages",
                              pipeline.microbatches, pipeline.stages));
  }
  out.time_s = simulated_s(pipeline);
  return out;
}

}  // namespace daymark::throughput
