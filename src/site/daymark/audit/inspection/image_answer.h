// The machine's side of a stocktake with the audit image. Its messages are in English, because the
// Linux console cannot display Chinese.
#pragma once

#include "daymark/audit/inspection/host_answer.h"
#include "daymark/device/pci_bus.h"
#include "daymark/inventory/stocktake/image/format.h"
#include "daymark/net/http/http.h"
#include "daymark/tpm/tpm.h"

namespace daymark::inspection {

/// What an inspector notes in the auditor's list.
struct MachineIdentity {
  Digest endorsement_key{};
  std::vector<Digest> firmware;  ///< PCRs 0 to 3.
};

[[nodiscard]] Outcome<MachineIdentity> read_machine_identity(tpm::Tpm& tpm);

/// Sends a request to the collector: GET if the body is empty, and otherwise POST.
using CollectorCall =
    std::function<Outcome<net::HttpResponse>(const std::string& path, ByteView body)>;

struct ImageEnvironment {
  tpm::Tpm& tpm;
  const std::vector<device::Vendor>& vendors;
  std::vector<device::PciAccelerator> bus;
  CollectorCall call;
  Random& random;
  std::function<void(const std::string& line)> progress;
  TimingOptions patience = {};
};

struct Delivery {
  bool is_accepted = false;
  std::string message;  ///< The collector's reply, made safe for a terminal.
};

/// Answers the collector's challenge. It requests no quote but the one over its own findings. After
/// an error, the caller may try again.
/// Errors: errc::image_collector, errc::image_no_beacon, and those of the TPM
/// and the network.
[[nodiscard]] Outcome<Delivery> answer_from_image(const ImageEnvironment& environment);

}  // namespace daymark::inspection
