#include "daymark/model/impact/compute_inputs.h"

#include <algorithm>

#include "daymark/base/errors.h"
#include "daymark/catalog/names.h"

namespace daymark::impact {

namespace {

catalog::Figure peak_in(const catalog::Chip& chip, const std::string& precision) {
  if (precision == "fp8") return chip.fp8_tflops;
  return precision == "int8" ? chip.int8_tops : chip.bf16_tflops;
}

}  // namespace

Outcome<ChipLimits> find_chip_limits(const catalog::Catalog& known, const std::string& name,
                                     const std::string& precision) {
  constexpr double giga = 1e9;
  constexpr double tera = 1e12;
  const catalog::Chip* const chip = known.named_chip(name).value_or(nullptr);
  if (chip == nullptr) {
    return refuse(errc::usage_wrong, "--gpu-model",
                  name +
                      " is not in the catalogue. Run `daymark gpu catalog list` to see the values "
                      "for --gpu-model.");
  }
  const catalog::Figure peak = peak_in(*chip, precision);
  if (!peak) {
    return refuse(errc::usage_wrong, "--precision",
                  "The peak performance of " + chip->name + " in " + precision +
                      " is not known. Choose another --precision.");
  }
  ChipLimits out{chip->id, *peak * tera, {}, chip->tdp_w, catalog::full_name(*chip), precision};
  if (chip->mem_gb_per_s) out.bytes_per_s = *chip->mem_gb_per_s * giga;
  return out;
}

void apply_telemetry(const usage::Account& account, ComputeBoundOptions& options) {
  constexpr double tera = 1e12;
  constexpr double joules_per_kwh = 3.6e6;
  double span = 0;
  double busy = 0;
  for (const usage::ChipAccount& chip : account.chips) {
    options.time = std::max(options.time, chip.span);
    span += static_cast<double>(chip.span.value);
    // The GPU may have been busy during gaps in the recording.
    busy += static_cast<double>((chip.busy + chip.unknown).value);
  }
  options.chips = static_cast<double>(account.chips.size());
  options.busy = span > 0 ? std::min(1.0, busy / span) : 1;
  options.energy_kwh = static_cast<double>(account.total.joules.value) / joules_per_kwh;
  options.counted = CountedFlop{static_cast<double>(account.total.ops_low.value) * tera,
                                static_cast<double>(account.total.ops_high.value) * tera};
}

}  // namespace daymark::impact
