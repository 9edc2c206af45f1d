// Reads a server's GPUs and serial numbers from its BMC, and has the GPUs sign a nonce through it
// (docs/reference/bmc.md). Nothing here verifies a signature. The auditor does that.
#pragma once

#include "daymark/audit/bmc/redfish_client.h"
#include "daymark/audit/inspection/survey.h"
#include "daymark/evidence/host_identity.h"

namespace daymark::bmc {

inline constexpr std::string_view integrity_collection = "/redfish/v1/ComponentIntegrity";

struct BmcGpu {
  std::string name;  ///< The BMC's name for it, such as "GPU_SXM_1".
  evidence::ReportedDevice described;
  std::string action;       ///< The URI of SPDMGetSignedMeasurements, or empty if it cannot sign.
  std::string certificate;  ///< The URI of the signer's certificate chain.
};

struct BmcInventory {
  std::vector<BmcGpu> gpus;          ///< There is at least one, and their UUIDs differ.
  std::vector<std::string> chassis;  ///< The serial numbers and the service tag of the server.
  std::vector<Failure> unread;       ///< The resources that could not be read, which may be GPUs.
};

/// False for the placeholders that BMCs give for a missing value, such as "N/A".
[[nodiscard]] bool is_real_serial(const std::string& text);
[[nodiscard]] bool is_real_uuid(const std::string& text);

/// Logs in and reads the inventory. Errors: errc::bmc_no_attestation if the BMC lists no GPU, and
/// those of RedfishClient.
[[nodiscard]] Outcome<BmcInventory> read_inventory(RedfishClient& client, const Bmc& bmc);

/// All GPUs sign at the same time, and the failure of one does not affect the others.
[[nodiscard]] inspection::Survey collect_reports(RedfishClient& client,
                                                 const BmcInventory& inventory,
                                                 const Digest& nonce);

}  // namespace daymark::bmc
