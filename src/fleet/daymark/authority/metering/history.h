// The fleet's usage over time, in a bounded number of intervals.
#pragma once

#include <array>
#include <map>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"
#include "daymark/base/units.h"

namespace daymark::authority::metering {

inline constexpr std::array history_steps{minutes(1), minutes(10), hours(1), hours(4)};
/// Each step keeps this many past intervals, which is 30 days of the longest.
inline constexpr std::int64_t intervals_kept = 180;

/// Operations are in units of 10^12, and count only for GPUs whose peak is known.
struct Amounts {
  std::uint64_t gpu_millis = 0;  ///< The time that was metered, whether busy or idle.
  std::uint64_t joules = 0;
  std::uint64_t ops_low = 0;
  std::uint64_t ops_high = 0;
  std::uint64_t ops_peak = 0;  ///< What the GPUs could have done in the metered time.
};

struct History {
  /// For each of `history_steps`, the intervals that have any usage, by their start.
  std::array<std::map<UnixMillis, Amounts>, history_steps.size()> series;
  /// Every GPU that is in contact has reported its usage up to this time.
  UnixMillis complete_until;

  /// Spreads the amounts evenly from `start` to the later `end`.
  void add(UnixMillis start, UnixMillis end, const Amounts& amounts);
  void prune(UnixMillis now);
};

[[nodiscard]] std::vector<Byte> print_history(const History& history);
/// Errors: errc::cbor_*.
[[nodiscard]] Result<History> parse_history(ByteView stored);

}  // namespace daymark::authority::metering
