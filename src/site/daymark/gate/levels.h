// How much each gate is worth: what it holds, what gets round it, and what is seen then. Refusals
// say it, `daymark gate levels` and docs/reference/gates.md show all of it, `daymark redteam gates`
// tries it.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

namespace daymark::gate {

enum class GateKind : std::uint8_t {
  program,     ///< `gate run`
  devices,     ///< `gate enforce`
  slurm,       ///< job_submit.lua and the SPANK plugin
  container,   ///< the hook of container engines
  kubernetes,  ///< the webhook and the admission check
  pod,         ///< the sum over the chips of all jobs
  nccl,        ///< the tuner plugin
  model,       ///< `gate run --model`
  data,        ///< `seal release`
};

struct GateLevel {
  GateKind kind{};
  std::string_view name;   ///< "devices"
  std::string_view holds;  ///< one sentence each
  std::string_view round;  ///< what gets round it
  std::string_view seen;   ///< what shows that
};

[[nodiscard]] std::span<const GateLevel> gate_levels();
[[nodiscard]] const GateLevel& level_of(GateKind kind);

/// For the end of a refusal: "(L1, gate slurm; gone round by …; seen: …)".
[[nodiscard]] std::string level_note(GateKind kind);

}  // namespace daymark::gate
