// How much chips can have computed at most, by their time, their memory and their energy, beside
// what was declared.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/model/impact/estimate.h"

namespace daymark::impact {

/// What one chip can do, by its data sheet.
struct ChipLimits {
  std::string name;
  double flop_per_s = 0;
  std::optional<double> bytes_per_s;
  std::optional<double> watts;
  std::string full_name = {};  ///< for the summary; `name` is used if this is empty
  std::string precision = {};  ///< of `flop_per_s`, such as "bf16"
};

/// Operations by telemetry, which is the host's word.
struct CountedFlop {
  double low = 0;
  double high = 0;
};

struct ComputeBoundOptions {
  ChipLimits chip;
  double chips = 0;
  Millis time;
  double busy = 1;                   ///< share of it in which a program ran
  std::optional<double> intensity;   ///< operations for each byte of memory, on average
  std::optional<double> energy_kwh;  ///< of all chips
  std::optional<double> declared;    ///< operations
  std::optional<CountedFlop> counted;
  std::uint64_t seed = 1;
};

struct ComputeBound {
  Estimate answer;
  bool fits = true;  ///< whether what was declared is possible, and no less than was counted
};

/// Errors: errc::impact_value with the option.
[[nodiscard]] Outcome<ComputeBound> used_answer(const ComputeBoundOptions& options);

}  // namespace daymark::impact
