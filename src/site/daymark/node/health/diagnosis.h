// The health checks behind `daymark doctor`, `daymark status` and the metric check_problems.
#pragma once

#include <span>
#include <vector>

#include "daymark/node/health/facts.h"
#include "daymark/node/health/problem.h"

namespace daymark::health {

/// The part of diagnose() that checks a host's GPUs, drivers and device files.
[[nodiscard]] std::vector<Problem> diagnose_hardware(const Facts& facts);

/// What to do about a driver's failure. If one of `files` explains it, this names that file's
/// group.
[[nodiscard]] Translated driver_fix(const Failure& failure, std::span<const DeviceFile> files);

inline constexpr std::uint64_t free_bytes_min = std::uint64_t{100} << 20U;
inline constexpr Millis clock_offset_max = minutes(1);

/// The problems, ordered by check. A problem that merely follows from another is left out.
[[nodiscard]] std::vector<Problem> diagnose(const Facts& facts);

/// Describes a denial. `appeal_until` is 0 if the deadline for an appeal is unknown.
[[nodiscard]] Translated denial_text(std::string_view reason, UnixMillis appeal_until,
                                     UnixMillis now);
/// The same for a GPU that has a denial.
[[nodiscard]] Translated denial_text(const agent::AgentState& state);

/// Why the GPU is not enrolled yet.
[[nodiscard]] Translated pending_text(const GpuFacts& gpu);

/// The commands to use if a pending GPU of this host takes the place of an enrolled one.
[[nodiscard]] Translated replacement_advice(std::string_view host);

}  // namespace daymark::health
