// Derives each GPU's usage from the differences between its attestations, and adds it to the
// fleet's history, which has a bounded number of intervals.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"
#include "daymark/base/units.h"
#include "daymark/governor/documents.h"
#include "daymark/governor/state.h"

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

/// Hosts attest at least hourly, so a GPU that has not for this long is out of contact.
inline constexpr Millis report_gap_max = minutes(75);

struct Report {
  governor::Attestation claims;
  UnixMillis received;
  double peak_tera_ops = 0;     ///< Per second. It is 0 if the model's peak is unknown.
  Millis grace;                 ///< The charter's, which limits an overdraft.
  bool caps_allowance = false;  ///< The charter has the third edition (PROTOCOL §14.1).
  /// The licence that the attestation names. It is needed only if the licence chain has changed.
  std::optional<order::Leaf> leaf;
  Digest leaf_hash{};
};

/// What has been counted of one GPU.
struct Tally {
  UnixMillis received;  ///< Of the last report, or 0 before the first.
  UnixMillis counted_until;
  ledger::Sums totals;
  Digest licence_chain{};
  /// Attestations do not state the governor's lease, so this one is derived by the same rules. Its
  /// allowance is 0 while it is unknown.
  governor::Lease lease;
  bool is_charged = false;      ///< Whether work counts against the allowance.
  bool is_upper_bound = false;  ///< Reports were missed, so more allowance may be left.
};

/// Counts what has happened since the last report. A GPU's first report adds nothing to the
/// history, and neither do totals that have fallen or that no GPU could reach.
void count_report(const Report& report, Tally& tally, History& history);

[[nodiscard]] std::vector<Byte> print_tally(const Tally& tally);
/// Errors: errc::cbor_*.
[[nodiscard]] Result<Tally> parse_tally(ByteView stored);

}  // namespace daymark::authority::metering
