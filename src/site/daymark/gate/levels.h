// What each gate enforces, how it can be bypassed, and how a bypass shows. Refusals quote these
// texts, `daymark gate levels` and docs/reference/gates.md list them, and `daymark simulate attacks
// gates` tests them.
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
  container,   ///< The OCI hook for container engines
  kubernetes,  ///< The webhook and the admission check
  pod,         ///< The cluster quota service
  nccl,        ///< The tuner plugin
  model,       ///< `gate run --model`
  data,        ///< `gate seal release`
};

struct GateLevel {
  GateKind kind{};
  std::string_view name;   ///< For example "devices".
  std::string_view holds;  ///< What the gate enforces, in one sentence.
  std::string_view round;  ///< How it can be bypassed.
  std::string_view seen;   ///< Where a bypass shows.
};

[[nodiscard]] std::span<const GateLevel> gate_levels();
[[nodiscard]] const GateLevel& level_of(GateKind kind);

/// The suffix of a refusal: "(L1, gate slurm; can be bypassed by …; detectable through …)".
[[nodiscard]] std::string level_note(GateKind kind);

}  // namespace daymark::gate
