// Parses the page that an exporter of GPU metrics serves, in Prometheus text format:
//
//   DCGM_FI_DEV_POWER_USAGE{gpu="0",UUID="GPU-…",modelName="NVIDIA H100 80GB HBM3",…} 412.5
//
// docs/reference/telemetry-files.md lists the metrics. Unknown metrics, labels and comments are
// ignored, but a malformed line is an error. NaN, DCGM's markers for a missing value and impossible
// values are absent, never zero. So is the activity of a MIG instance, which says nothing about the
// whole GPU.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/result.h"
#include "daymark/base/units.h"
#include "daymark/usage/telemetry/telemetry.h"

namespace daymark::usage {

/// The maximum size of a page, in bytes.
inline constexpr std::size_t exporter_page_max = std::size_t{16} << 20U;

/// The metrics and labels of one GPU on a page.
struct ExporterChip {
  std::string uuid;                ///< Empty if the page has none.
  std::string model;               ///< The driver's name for it. May be empty.
  std::string host;                ///< May be empty.
  std::optional<UnixMillis> time;  ///< Not set if the page has no timestamps, as is usual.
  /// `gpu` is the exporter's index, or an unused one if two machines have the same. `at` is zero.
  Sample sample;
  /// The PCI address as the exporter spells it, or empty.
  std::string pci = {};  // NOLINT(readability-redundant-member-init)
};

/// Returns the GPUs in the order of their first mention, or none if the page has only other
/// metrics. If a value appears twice, the first is used. Errors, with the offset of the line:
/// errc::exporter_form, errc::telemetry_size.
[[nodiscard]] Result<std::vector<ExporterChip>> parse_exporter_page(std::string_view page);

}  // namespace daymark::usage
