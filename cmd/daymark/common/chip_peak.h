// How much a chip can compute at most and at which clock, by the catalogue.
#pragma once

#include <string>

#include "daymark/base/failure.h"
#include "daymark/usage/account.h"

namespace daymark::cli {

/// 10^12 dense BF16 operations a second of a chip, by its id ("h20-sxm") or its driver's name
/// ("NVIDIA H20"). Errors: errc::usage_wrong with the ids that there are.
[[nodiscard]] Outcome<double> known_peak(const std::string& chip);

/// The same; for a chip that is not known, the greatest that is: an upper bound must not be too
/// low.
[[nodiscard]] Outcome<double> highest_peak(const std::string& chip);

/// Options of an account with `highest_peak` and, where the catalogue has it, the clock at which
/// the chip reaches it: then recorded clocks make the bounds narrow.
[[nodiscard]] Outcome<usage::AccountOptions> account_options_of(const std::string& chip);

/// The same for whatever model telemetry names.
[[nodiscard]] Outcome<usage::PeakOfModel> peaks_of_models();

}  // namespace daymark::cli
