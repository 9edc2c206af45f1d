// The settings and stages of the sequence that stops a job without a permit.
#pragma once

#include <cstdint>
#include <optional>

#include "daymark/base/units.h"

namespace daymark::gate {

/// How a job is stopped. Each step is optional.
struct StopPolicy {
  bool ask = true;            ///< Sends SIGUSR1 to the processes that handle it.
  Millis drain = minutes(5);  ///< The time to finish or save work, even if nothing was signalled.
  bool freeze = true;         ///< Freezes the job after the drain time, until it has a permit.
  std::optional<Millis> kill_after{};  ///< Kills the job this long after the drain time.
};

/// How far the sequence has advanced. A job is in the stage `asked` until its drain time is over.
enum class StopStage : std::uint8_t { none, asked, frozen, killed };

/// The stage that is due when the job has been without a permit for `elapsed`.
[[nodiscard]] StopStage stage_after(Millis elapsed, const StopPolicy& policy);

}  // namespace daymark::gate
