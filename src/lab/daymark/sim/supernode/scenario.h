// The story of a governed supernode, played by its real parts (machine.h): licensed as one pod, one
// chip too many, two jobs that share it, a chip carried away, a suspension with its notice, and the
// proof of all that. What the rules promise is held against what the parts answer.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "daymark/sim/supernode/machine.h"

namespace daymark::supernode {

/// One promise of the rules, and what came of it.
struct Step {
  std::string name;  ///< for programs: "one_more_refused"
  UnixMillis time;   ///< on the rehearsed clock
  std::string text;  ///< what happened, with the parts' own answers
  bool kept = true;
  std::optional<std::size_t> moment = {};  ///< its place among the account's, if it shows one
};

/// All chips at one moment, the one too many last.
struct Moment {
  std::string name;  ///< also in the proof (proof.h)
  UnixMillis time;
  std::vector<ChipStatus> cells;
};

struct ScenarioResult {
  std::size_t nodes = 0;
  std::uint32_t cluster = 0;  ///< the largest that licences allow
  std::vector<Job> jobs;      ///< in the order in which they began
  std::vector<Step> steps;
  std::vector<Moment> moments;
  Digest charter{};
  std::vector<Byte> proof;  ///< empty where a promise was not kept

  [[nodiscard]] bool kept() const { return steps.empty() || steps.back().kept; }
};

/// Called with each step as soon as it is over.
using StepCallback = std::function<void(const Step&)>;

/// Plays it all; ends with the first promise that is not kept. Errors: those of Machine and of
/// bundle_of.
[[nodiscard]] Outcome<ScenarioResult> rehearse(const MachinePlan& plan, const StepCallback& tell);

/// "17-4": the fourth chip of the seventeenth node; "spare" for the one after all others.
[[nodiscard]] std::string chip_name(std::size_t chip, std::size_t nodes);

}  // namespace daymark::supernode
