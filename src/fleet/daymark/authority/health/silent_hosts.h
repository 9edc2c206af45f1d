// Finds the hosts whose GPUs have stopped attesting.
#pragma once

#include <vector>

#include "daymark/authority/health/problems.h"
#include "daymark/authority/storage/records.h"

namespace daymark::authority {

/// A connected host attests every hour.
inline constexpr Millis host_silence_max = hours(6);

/// The longest silent comes first. GPUs that are released or have never attested do not count. It
/// reads every attestation. Errors: those of the records.
[[nodiscard]] Outcome<std::vector<SilentHost>> find_silent_hosts(Records& records, UnixMillis now);

}  // namespace daymark::authority
