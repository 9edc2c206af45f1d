// Finds the peak performance with which a GPU is metered (catalog/device_models.h).
#pragma once

#include <span>
#include <string>
#include <utility>

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include "daymark/base/failure.h"
#include "daymark/catalog/device_models.h"
#include "daymark/device/driver.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/settings.h"
#include "daymark/usage/account/account.h"

namespace daymark::cli {

/// Adds --peak-tera-ops, which takes a peak or "off".
void add_peak_option(CLI::App& command, std::string& value);

/// The peaks of this machine's GPUs, from the catalogue or else from the operator.
class GpuPeaks {
 public:
  /// `given` is the value of --peak-tera-ops. If it is empty, the value that the installation
  /// remembers is used. Errors: those of DeviceModels::load and with_saved_options;
  /// errc::usage_wrong if the value is not a peak.
  [[nodiscard]] static Outcome<GpuPeaks> load(const installation::Directory& directory,
                                              const std::string& given = {});

  [[nodiscard]] catalog::DevicePeak of(const installation::GovernedChip& chip) const;
  [[nodiscard]] catalog::DevicePeak of(const device::Identity& identity) const;

  /// The lines of catalog::peak_notices, ready to print.
  [[nodiscard]] std::string notices(std::span<const catalog::DevicePeak> peaks,
                                    Language language) const;
  [[nodiscard]] std::string notices(std::span<const installation::GovernedChip> chips,
                                    Language language) const;

 private:
  GpuPeaks(catalog::DeviceModels models, catalog::Figure supplied)
      : models_(std::move(models)), supplied_(supplied) {}

  catalog::DeviceModels models_;
  catalog::Figure supplied_;
};

[[nodiscard]] usage::AccountOptions account_options(const catalog::DevicePeak& peak);

[[nodiscard]] nlohmann::ordered_json peak_json(const catalog::DevicePeak& peak, Language language);

/// The accounting options for a model that a person typed. An unknown model gets the highest peak
/// in the catalogue, as an upper bound.
[[nodiscard]] Outcome<usage::AccountOptions> account_options_of(const std::string& chip);

/// The peak of `account_options_of`.
[[nodiscard]] Outcome<double> highest_peak(const std::string& chip);

/// The same, but refuses an unknown model. Errors: errc::usage_wrong, listing the IDs to choose
/// from.
[[nodiscard]] Outcome<double> known_peak(const std::string& chip);

/// Looks up the models that a telemetry file names.
[[nodiscard]] Outcome<usage::PeakOfModel> peaks_of_models();

}  // namespace daymark::cli
