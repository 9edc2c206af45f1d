// Fits the model's overhead constants to published measurements (data/catalog/validation.csv).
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
  std::string curve;  ///< The series that this point belongs to, such as "h100-nvls".
  fabric::Fabric fabric;
  Collective what;
  double time_s = 0;
};

/// Returns the table's measurements of collectives in order, and skips other rows. Errors:
/// errc::csv_malformed, errc::collective_measurement and those of fabric_of().
[[nodiscard]] Outcome<std::vector<Measurement>> read_measurements(std::string_view csv,
                                                                  const std::string& subject,
                                                                  const catalog::Catalog& catalog);

/// Minimises the squared relative errors. The result is deterministic.
[[nodiscard]] Losses fit(std::span<const Measurement> measurements);

/// Returns the relative error: the predicted time divided by the measured time, minus 1.
[[nodiscard]] double error_of(const Measurement& measurement, const Losses& losses);

}  // namespace daymark::collective
