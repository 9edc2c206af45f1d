#include "daymark/catalog/peak.h"

#include <algorithm>
#include <optional>

namespace daymark::catalog {

Figure find_peak(const Catalog& known, const std::string& name) {
  const Chip* chip = known.find_chip(name);
  if (chip == nullptr) chip = known.find_model(name);
  return chip == nullptr ? std::nullopt : chip->bf16_tflops;
}

PeakBound peak_or_highest(const Catalog& known, const std::string& name) {
  if (const Figure peak = find_peak(known, name)) {
    const PeakClock* const clock = known.find_clock(name);
    return {*peak, clock == nullptr ? 0 : clock->mhz};
  }
  PeakBound out;
  for (const Chip& one : known.chips())
    out.tera_ops = std::max(out.tera_ops, one.bf16_tflops.value_or(0));
  return out;
}

}  // namespace daymark::catalog
