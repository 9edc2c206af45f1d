// What the accelerators of this host show for a stocktake: what their drivers say of them, and what
// they sign themselves.
#pragma once

#include <string>
#include <vector>

#include "daymark/device/vendors.h"
#include "daymark/evidence/host_identity.h"

namespace daymark::inspection {

struct Accelerator {
  std::string vendor;  ///< "nvidia"
  /// As descriptions of hosts have it: plain ASCII, and nothing empty but the serial.
  evidence::ReportedDevice described;
  /// Its own report about the number, or why it gave none.
  Outcome<device::Attestation> report;
};

struct Survey {
  std::string driver;  ///< versions, as one text; never empty
  std::vector<Accelerator> accelerators;
  /// Those that did not say what they are, and vendors whose driver does not work.
  std::vector<Failure> left_out;
};

/// Asks every accelerator to sign `number`. One that fails stops no other. At most
/// evidence::host_devices_max are taken. Vendors without a library are passed over.
[[nodiscard]] Survey survey_host(const std::vector<device::Vendor>& vendors, const Digest& number);

}  // namespace daymark::inspection
