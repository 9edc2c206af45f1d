// The text that `daymark status`, `daymark doctor` and `daymark gpu why` print about a GPU and
// about the problems that the health checks find.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json.hpp>

#include "daymark/agent/agent.h"
#include "daymark/base/error_table.h"
#include "daymark/node/health/facts.h"
#include "daymark/node/health/problem.h"

namespace daymark::cli {

/// A state's name, such as "licensed", in `language`. An unknown name is returned unchanged.
[[nodiscard]] std::string state_label(std::string_view name, Language language);

/// True if the GPU has not been enrolled.
[[nodiscard]] bool is_pending(const agent::AgentState& state);

/// A released GPU needs no licence, so the denial that its release caused does not count.
[[nodiscard]] bool is_denied(const agent::AgentState& state);

/// The upcoming events, such as "suspension takes effect in 5 h 59 min; licence ends in 6 d".
[[nodiscard]] std::string upcoming_text(const governor::Status& status, Language language);

/// Explains why a GPU that the driver no longer lists runs no jobs.
[[nodiscard]] std::string absent_gpu_text(Language language);

/// Why the GPU is not being metered. It is empty if the GPU is metered or absent.
[[nodiscard]] std::string not_metered_text(const agent::AgentState& state, Language language);

/// The state, its reason, everything that is scheduled and the agent's problems, one on each line.
/// The GPU must have responded.
[[nodiscard]] std::string gpu_status_text(const health::GpuFacts& gpu, Language language);

/// One line with the signers of an order and the reason that they gave, or why they are unknown.
[[nodiscard]] std::string signers_line(const nlohmann::ordered_json& order, Language language);

struct Restrictions {
  std::string_view state;
  std::string suspended_until;
  bool is_denied = false;
  std::string chip;    ///< The chip ID, for commands that the user can run.
  std::string reason;  ///< The name of the governor's reason, such as "gov_allowance".
};

/// The ways in which the restrictions can end, one sentence each.
[[nodiscard]] std::vector<std::string> remedies_of(const Restrictions& gpu, Language language);
[[nodiscard]] std::string remedy_lines(const Restrictions& gpu, Language language);

/// An array of {"check", "subject", "text", "fix"}, in English.
[[nodiscard]] nlohmann::ordered_json problems_json(std::span<const health::Problem> problems);

/// For each problem, an empty line, a line that describes it and a line with its fix.
[[nodiscard]] std::string problems_text(std::span<const health::Problem> problems,
                                        Language language);

}  // namespace daymark::cli
