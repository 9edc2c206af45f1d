// The scenario of `daymark simulate supernode`, which runs on a simulated supernode (machine.h).
// The supernode is licensed as one cluster, an extra chip is refused, two jobs share the cluster, a
// chip is moved abroad, a node is suspended after a notice period, and a proof of all this is
// verified. Each step compares what the rules promise with what the real components do.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "daymark/sim/supernode/machine.h"

namespace daymark::supernode {

/// The result of one step of the scenario. `kept` is false if it did not go as the rules promise.
struct Step {
  std::string name;  ///< a stable identifier, such as "one_more_refused"
  UnixMillis time;   ///< on the simulated clock
  std::string text;  ///< what happened, including the components' responses
  bool kept = true;
  std::optional<std::size_t> moment = {};  ///< index into ScenarioResult::moments, if any
};

/// The status of all chips at one moment, with the spare last.
struct Moment {
  std::string name;  ///< the same name as in the proof (proof.h)
  UnixMillis time;
  std::vector<ChipStatus> cells;
};

struct ScenarioResult {
  std::size_t nodes = 0;
  std::uint32_t cluster = 0;  ///< the licences' cluster limit
  std::vector<Job> jobs;      ///< in the order in which they started
  std::vector<Step> steps;
  std::vector<Moment> moments;
  Digest charter{};
  std::vector<Byte> proof;  ///< empty if a step failed

  [[nodiscard]] bool kept() const { return steps.empty() || steps.back().kept; }
};

/// Called as soon as each step has finished.
using StepCallback = std::function<void(const Step&)>;

/// Runs the scenario and stops at the first step that fails. Errors: those of Machine and
/// bundle_of.
[[nodiscard]] Outcome<ScenarioResult> run_scenario(const MachinePlan& plan,
                                                   const StepCallback& on_step);

/// Returns a name such as "17-4" for the fourth chip of node 17, or "spare".
[[nodiscard]] std::string chip_name(std::size_t chip, std::size_t nodes);

// Names from version 0.2.
[[nodiscard]] inline Outcome<ScenarioResult> rehearse(const MachinePlan& plan,
                                                      const StepCallback& on_step) {
  return run_scenario(plan, on_step);
}

}  // namespace daymark::supernode
