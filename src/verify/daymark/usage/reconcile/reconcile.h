// Compares the recorded usage with independent sources: the scheduler's accounting, and the power
// that the machine drew.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/usage/reconcile/accounting.h"
#include "daymark/usage/statement.h"

namespace daymark::usage {

struct Range {
  double low = 0;
  double high = 0;

  [[nodiscard]] bool holds(double value) const { return low <= value && value <= high; }
};

/// Returns the plausible energy of a machine whose GPUs used `gpu_joules` in `chip_seconds`.
/// Processors, fans and losses add at most 30 % and 400 W per GPU. Slightly less than the GPUs' own
/// energy is accepted as sensor error.
[[nodiscard]] Range machine_joules(double gpu_joules, double chip_seconds);

/// One quantity, as the GPUs recorded it and as the other source reports it.
struct Comparison {
  std::string subject;         ///< A job's name or a period.
  std::string_view quantity;   ///< "GPU time", "energy", "power"
  std::string_view unit;       ///< "h", "kWh", "W"
  double counted = 0;          ///< The value that the GPUs recorded.
  std::optional<double> told;  ///< The other source's value, if it has one.
  Range accepted;              ///< The range of `told` that counts as agreement.
  std::string cause;           ///< The likely cause, as a clause. Empty if both agree.
  /// False if a mismatch may be due to missing input. It then does not count as a difference.
  bool is_conclusive = true;

  [[nodiscard]] bool agrees() const { return told && accepted.holds(*told); }

  [[nodiscard]] bool differs() const { return is_conclusive && !agrees(); }
};

using Comparisons = std::vector<Comparison>;

/// Compares the GPU time of each Slurm job, and its energy if Slurm has a meter. `statement` must
/// be grouped by job alone. A job on several nodes is compared by the selected nodes' share. Jobs
/// without a GPU on either side are left out, and Accounting::unplaced becomes one comparison. The
/// tolerance is 2 % plus one minute.
[[nodiscard]] Comparisons compare_jobs(const Statement& statement, const Accounting& accounting);

[[nodiscard]] bool all_agree(const Comparisons& comparisons);

[[nodiscard]] std::string to_json(const Comparisons& comparisons);
/// Lists the first differences, and then how many values agree.
[[nodiscard]] std::string to_text(const Comparisons& comparisons);

/// The comparisons, together with what was read for them.
struct Reconciliation {
  Comparisons comparisons;
  std::optional<InputSummary> accounting;
  std::optional<InputSummary> power;

  /// False if missing input may have changed the result. There is then no agreement.
  [[nodiscard]] bool is_complete() const;
};

[[nodiscard]] std::string to_json(const Reconciliation& reconciliation);
[[nodiscard]] std::string to_text(const Reconciliation& reconciliation, Language language);

}  // namespace daymark::usage
