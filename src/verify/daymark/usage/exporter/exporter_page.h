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

/// Largest page, in bytes.
inline constexpr std::size_t exporter_page_max = std::size_t{16} << 20U;

/// One GPU as a page tells of it.
struct ExporterChip {
  std::string uuid;                ///< empty where the page has none
  std::string model;               ///< as the driver calls it; may be empty
  std::string host;                ///< may be empty
  std::optional<UnixMillis> time;  ///< none where the page has no times, as an exporter's own
  /// `gpu` is the exporter's number, or a free one where two machines use the same; `at` is zero.
  Sample sample;
  /// The PCI address as the exporter spells it, or empty.
  std::string pci = {};  // NOLINT(readability-redundant-member-init)
};

/// The GPUs in the order in which the page names them; none for a page of other metrics. Of values
/// given twice the first counts. Errors, with the first byte of the line: errc::exporter_form,
/// errc::telemetry_size.
[[nodiscard]] Result<std::vector<ExporterChip>> parse_exporter_page(std::string_view page);

}  // namespace daymark::usage
