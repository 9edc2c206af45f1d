#include "common/chip_peak.h"

#include <algorithm>

#include "common/data_files.h"

#include "daymark/base/errors.h"
#include "daymark/catalog/peak.h"

namespace daymark::cli {

Outcome<double> known_peak(const std::string& chip) {
  DAYMARK_TRY(const catalog::Catalog known, catalog::load_catalog(data_path("catalog")));
  if (const catalog::Figure peak = catalog::find_peak(known, chip)) return *peak;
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
  const catalog::PeakBound peak = catalog::peak_or_highest(known, chip);
  usage::AccountOptions out;
  out.peak_tera_ops = peak.tera_ops;
  out.peak_clock_mhz = peak.clock_mhz;
  return out;
}

Outcome<usage::PeakOfModel> peaks_of_models() {
  DAYMARK_TRY(catalog::Catalog known, catalog::load_catalog(data_path("catalog")));
  return [known = std::move(known)](const std::string& model) {
    const catalog::PeakBound peak = catalog::peak_or_highest(known, model);
    return std::optional(usage::ChipPeak{peak.tera_ops, peak.clock_mhz});
  };
}

}  // namespace daymark::cli
