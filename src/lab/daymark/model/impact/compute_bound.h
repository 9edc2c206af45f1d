// Bounds how much GPUs can have computed, from their running time, memory bandwidth and energy, and
// compares the bound with a declaration.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/model/impact/estimate.h"

namespace daymark::impact {

/// The data sheet values of one GPU.
struct ChipLimits {
  std::string name;
  double flop_per_s = 0;
  std::optional<double> bytes_per_s;
  std::optional<double> watts;
  std::string full_name = {};  ///< Used in the summary. If it is empty, `name` is used.
  std::string precision = {};  ///< The number format of `flop_per_s`, such as "bf16".
};

/// The operations that telemetry counted, which the host self-reports.
struct CountedFlop {
  double low = 0;
  double high = 0;
};

struct ComputeBoundOptions {
  ChipLimits chip;
  double chips = 0;
  Millis time;
  double busy = 1;                   ///< Fraction of the time in which a program ran.
  std::optional<double> intensity;   ///< Average operations per byte of memory traffic.
  std::optional<double> energy_kwh;  ///< Total for all GPUs.
  std::optional<double> declared;    ///< Declared number of operations.
  std::optional<CountedFlop> counted;
  std::uint64_t seed = 1;
};

struct ComputeBound {
  Estimate answer;
  bool fits = true;  ///< The declaration is possible, and is not less than telemetry counted.
};

/// Errors: errc::impact_value, which names the option.
[[nodiscard]] Outcome<ComputeBound> used_answer(const ComputeBoundOptions& options);

}  // namespace daymark::impact
