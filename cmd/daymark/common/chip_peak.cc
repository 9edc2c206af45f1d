#include "common/chip_peak.h"

#include <algorithm>

#include "common/data_files.h"

#include "daymark/base/errors.h"
#include "daymark/catalog/catalog.h"

namespace daymark::cli {

namespace {

catalog::Figure peak_in(const catalog::Catalog& known, const std::string& name) {
  const catalog::Chip* chip = known.find_chip(name);
  if (chip == nullptr) chip = known.find_model(name);
  return chip == nullptr ? std::nullopt : chip->bf16_tflops;
}

/// For a stranger the greatest peak that there is, and no clock.
usage::ChipPeak peak_or_greatest(const catalog::Catalog& known, const std::string& name) {
  usage::ChipPeak out;
  if (const catalog::Figure peak = peak_in(known, name)) {
    const catalog::PeakClock* const clock = known.find_clock(name);
    return {*peak, clock == nullptr ? 0 : clock->mhz};
  }
  for (const catalog::Chip& one : known.chips())
    out.tera_ops = std::max(out.tera_ops, one.bf16_tflops.value_or(0));
  return out;
}

}  // namespace

Outcome<double> known_peak(const std::string& chip) {
  DAYMARK_TRY(const catalog::Catalog known, catalog::load_catalog(data_path("catalog")));
  if (const catalog::Figure peak = peak_in(known, chip)) return *peak;
  std::string there;
  for (const catalog::Chip& one : known.chips())
    there += one.bf16_tflops ? " " + one.id : "";
  return refuse(errc::usage_wrong, "--chip",
                chip + " is not in the catalogue with a known peak. Choose one of:" + there);
}

Outcome<double> highest_peak(const std::string& chip) {
  DAYMARK_TRY(const usage::AccountOptions options, account_options_of(chip));
  return options.peak_tera_ops;
}

Outcome<usage::AccountOptions> account_options_of(const std::string& chip) {
  DAYMARK_TRY(const catalog::Catalog known, catalog::load_catalog(data_path("catalog")));
  const usage::ChipPeak peak = peak_or_greatest(known, chip);
  usage::AccountOptions out;
  out.peak_tera_ops = peak.tera_ops;
  out.peak_clock_mhz = peak.clock_mhz;
  return out;
}

Outcome<usage::PeakOfModel> peaks_of_models() {
  DAYMARK_TRY(catalog::Catalog known, catalog::load_catalog(data_path("catalog")));
  return [known = std::move(known)](const std::string& model) {
    return std::optional(peak_or_greatest(known, model));
  };
}

}  // namespace daymark::cli
