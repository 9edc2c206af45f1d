// Fits the losses of the model to published measurements (data/catalog/validation.csv).
//
//   DAYMARK_TRY(const auto measured, read_measurements(text, "validation.csv", catalog));
//   const Losses losses = fit(measured);
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/catalog/catalog.h"
#include "daymark/model/collective/collective.h"
#include "daymark/model/collective/losses.h"

namespace daymark::collective {

struct Measurement {
  std::string curve;  ///< of one source, such as "h100-nvls"
  fabric::Fabric fabric;
  Collective what;
  double time_s = 0;
};

/// The collectives of the table, in its order; what else it holds is passed over. Errors:
/// errc::csv_malformed, errc::collective_measurement, those of fabric_of.
[[nodiscard]] Outcome<std::vector<Measurement>> read_measurements(std::string_view csv,
                                                                  const std::string& subject,
                                                                  const catalog::Catalog& catalog);

/// Makes the squares of relative errors least. The same measurements give the same losses.
[[nodiscard]] Losses fit(std::span<const Measurement> measurements);

/// What the model answers over what was measured, less 1.
[[nodiscard]] double error_of(const Measurement& measurement, const Losses& losses);

}  // namespace daymark::collective
