#include "common/chip_peak.h"

#include <vector>

#include "common/data_files.h"

#include "daymark/base/errors.h"
#include "daymark/base/json.h"
#include "daymark/node/installation/host_options.h"

namespace daymark::cli {

namespace {

constexpr const char* peak_option_name = "--peak-tera-ops";
constexpr const char* peak_option_rule =
    "Give the dense BF16 peak of one GPU in TFLOP/s, as a number from 1 to 1000000, or `off`";

Outcome<catalog::DeviceModels> load_device_models() {
  return catalog::DeviceModels::load(data_path("catalog"));
}

}  // namespace

void add_peak_option(CLI::App& command, std::string& value) {
  command
      .add_option(peak_option_name, value,
                  "Dense BF16 peak of one GPU in TFLOP/s, used only for models whose peak is not "
                  "in the catalogue (default: the installation's last value; `off` for none)")
      ->check([](const std::string& text) -> std::string {
        return text == "off" || catalog::parse_supplied_peak(text) ? "" : peak_option_rule;
      });
}

Outcome<GpuPeaks> GpuPeaks::load(const installation::Directory& directory,
                                 const std::string& given) {
  installation::HostOptions options;
  options.peak = given;
  DAYMARK_TRY(options, installation::with_saved_options(directory, options));
  const catalog::Figure supplied = catalog::parse_supplied_peak(options.peak);
  if (!supplied && !options.peak.empty())
    return refuse(errc::usage_wrong, peak_option_name, peak_option_rule);
  DAYMARK_TRY(catalog::DeviceModels models, load_device_models());
  return GpuPeaks(std::move(models), supplied);
}

catalog::DevicePeak GpuPeaks::of(const installation::GovernedChip& chip) const {
  if (!chip.is_simulated()) return models_.identify_enrolled({chip.model, chip.pci_id}, supplied_);
  // The bundled recording comes from H100s.
  return models_.identify_typed("H100");
}

catalog::DevicePeak GpuPeaks::of(const device::Identity& identity) const {
  return models_.identify({identity.model, identity.pci_id}, supplied_);
}

std::string GpuPeaks::notices(std::span<const catalog::DevicePeak> peaks, Language language) const {
  std::string out;
  for (const Translated& notice : catalog::peak_notices(peaks, supplied_))
    out += in_language(notice, language) + "\n";
  return out;
}

std::string GpuPeaks::notices(std::span<const installation::GovernedChip> chips,
                              Language language) const {
  std::vector<catalog::DevicePeak> peaks;
  for (const installation::GovernedChip& chip : chips)
    peaks.push_back(of(chip));
  return notices(peaks, language);
}

usage::AccountOptions account_options(const catalog::DevicePeak& peak) {
  usage::AccountOptions out;
  out.peak_tera_ops = peak.tera_ops;
  out.peak_clock_mhz = peak.clock_mhz;
  out.is_peak_upper_bound = peak.is_upper_bound;
  return out;
}

nlohmann::ordered_json peak_json(const catalog::DevicePeak& peak, Language language) {
  return {{"model", text_or_null(peak.model)},
          {"tera_ops", peak.tera_ops},
          {"is_upper_bound", peak.is_upper_bound},
          {"source", catalog::name_of(peak.source)},
          {"notice", text_or_null(in_language(catalog::peak_notice(peak), language))}};
}

Outcome<usage::AccountOptions> account_options_of(const std::string& chip) {
  DAYMARK_TRY(const catalog::DeviceModels models, load_device_models());
  return account_options(models.identify_typed(chip));
}

Outcome<double> highest_peak(const std::string& chip) {
  DAYMARK_TRY(const usage::AccountOptions options, account_options_of(chip));
  return options.peak_tera_ops;
}

Outcome<double> known_peak(const std::string& chip) {
  DAYMARK_TRY(const catalog::DeviceModels models, load_device_models());
  const catalog::DevicePeak peak = models.identify_typed(chip);
  if (peak.source == catalog::PeakSource::catalogue) return peak.tera_ops;
  std::string there;
  for (const catalog::Chip& one : models.catalog().chips())
    there += one.bf16_tflops ? " " + one.id : "";
  return refuse(errc::usage_wrong, "--gpu-model",
                chip + " is not in the catalogue with a known peak. Choose one of:" + there);
}

Outcome<usage::PeakOfModel> peaks_of_models() {
  DAYMARK_TRY(catalog::DeviceModels models, load_device_models());
  return [models = std::move(models)](const std::string& name) {
    const catalog::DevicePeak peak = models.identify_recorded(name);
    return std::optional(usage::ChipPeak{peak.tera_ops, peak.clock_mhz, peak.is_upper_bound});
  };
}

}  // namespace daymark::cli
