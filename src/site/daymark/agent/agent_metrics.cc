#include "daymark/agent/agent_metrics.h"

#include <algorithm>
#include <array>
#include <optional>

#include <fmt/format.h>

#include "daymark/agent/words.h"
#include "daymark/base/hex.h"
#include "daymark/base/seconds.h"

namespace daymark::agent {

namespace {

/// Returns the seconds until the first announced change takes effect. That is an amendment, or else
/// an order or stricter terms.
std::optional<double> next_announced(const AgentState& state, bool amendment) {
  const governor::Status& status = state.status.status;
  std::optional<double> out;
  if (!amendment && status.queued.id != 0) {
    out = seconds_in(status.queued.not_before - status.clock.latest);
  }
  for (std::size_t i = 0; i < status.pending_count; ++i) {
    if ((status.pending[i].kind == order::OrderKind::amend) != amendment) continue;
    const double left = seconds_in(status.pending[i].binds_at - status.clock.latest);
    out = out ? std::min(*out, left) : left;
  }
  return out;
}

std::optional<double> licence_left(const AgentState& state) {
  const governor::Status& status = state.status.status;
  if (status.current.id == 0) return std::nullopt;
  return seconds_in(status.current.not_after - status.clock.latest);
}

using Figure = std::optional<double>;

struct Family {
  const char* name;
  const char* help;
  Figure (*value)(const AgentState& state);
};

const std::array gauges{
    Family{"chip_may_work", "1 if the GPU permits work, otherwise 0",
           [](const AgentState& state) -> Figure {
             return !state.absent && may_work(state.status.status.standing);
           }},
    Family{"chip_absent", "1 if the driver does not list the GPU, otherwise 0",
           [](const AgentState& state) -> Figure { return state.absent; }},
    Family{"licence_left_seconds", "Seconds until the licence expires", licence_left},
    Family{"restriction_in_seconds", "Seconds until the next announced restriction takes effect",
           [](const AgentState& state) { return next_announced(state, false); }},
    Family{"amendment_in_seconds", "Seconds until an announced charter amendment takes effect",
           [](const AgentState& state) { return next_announced(state, true); }},
    Family{"licence_denied", "1 if the GPU has been denied its next licence, otherwise 0",
           [](const AgentState& state) -> Figure { return state.status.status.denied != 0; }},
    Family{"grace_left_seconds",
           "Remaining grace period: seconds of powered-on time allowed without a licence or signed "
           "time",
           [](const AgentState& state) -> Figure {
             return seconds_in(state.status.status.grace_left);
           }},
    Family{"time_fresh", "1 if the GPU has recent signed timestamps, otherwise 0",
           [](const AgentState& state) -> Figure { return state.status.status.clock.fresh; }},
    Family{"agent_problems", "Number of steps that failed in the agent's last round",
           [](const AgentState& state) -> Figure {
             return static_cast<double>(state.problems.size());
           }},
    Family{"log_consistent", "1 if the GPU's attestation is consistent with the log, otherwise 0",
           [](const AgentState& state) -> Figure { return state.consistent; }},
    Family{"agent_seen_timestamp_seconds", "Unix time at which the agent's last round began",
           [](const AgentState& state) -> Figure {
             return static_cast<double>(state.time.value) / 1000;
           }},
};

std::string chip_label(const AgentState& state) {
  return fmt::format("chip=\"{}\"", to_hex(state.chip.view()));
}

}  // namespace

void add_agent_metrics(std::span<const AgentState* const> states, Exposition& out) {
  for (const Family& family : gauges) {
    const bool is_known = std::ranges::any_of(
        states, [&](const AgentState* state) { return family.value(*state).has_value(); });
    if (!is_known) continue;
    out.gauge(family.name, family.help);
    for (const AgentState* state : states)
      if (const Figure value = family.value(*state)) out.sample(*value, chip_label(*state));
  }
  out.gauge("chip_state", "The GPU's state, given in the state label");
  for (const AgentState* state : states) {
    const auto word = name_of(state->status.status.standing);
    out.sample(1, fmt::format("{},state=\"{}\"", chip_label(*state), word));
  }
  out.counter("refusals", "Number of refusals by the GPU's governor");
  for (const AgentState* state : states)
    out.sample(static_cast<double>(state->status.status.refusal_total), chip_label(*state));
}

std::string agent_metrics(const AgentState& state) {
  Exposition out(ExpositionForm::text);
  const std::array states{&state};
  add_agent_metrics(states, out);
  return out.finish();
}

}  // namespace daymark::agent
