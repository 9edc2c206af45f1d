// Collects each GPU's identity from its driver, and its signed report, for a stocktake.
#pragma once

#include <string>
#include <vector>

#include "daymark/device/vendors.h"
#include "daymark/evidence/host_identity.h"

namespace daymark::inspection {

struct Accelerator {
  std::string vendor;  ///< For example "nvidia".
  /// The entry for the host description. All fields are printable ASCII, and only the serial may be
  /// empty.
  evidence::ReportedDevice described;
  /// Its signed report for the nonce, or why there is none.
  Outcome<device::Attestation> report;
};

struct Survey {
  std::string driver;  ///< The driver versions as one string, which is never empty.
  std::vector<Accelerator> accelerators;
  /// The GPUs that could not be identified, and the vendors whose driver does not work.
  std::vector<Failure> left_out;
};

/// Has every GPU sign the nonce `number`, up to evidence::host_devices_max GPUs. A failure of one
/// GPU does not affect the others. Vendors whose library is not installed are skipped.
[[nodiscard]] Survey survey_host(const std::vector<device::Vendor>& vendors, const Digest& number);

}  // namespace daymark::inspection
