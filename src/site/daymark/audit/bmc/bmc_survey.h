// Finds a server's GPUs in its BMC's ComponentIntegrity collection, and has them sign a nonce.
// Nothing here verifies a signature. The auditor does that.
#pragma once

#include "daymark/audit/bmc/redfish_client.h"
#include "daymark/audit/inspection/survey.h"

namespace daymark::bmc {

struct BmcGpu {
  std::string name;  ///< The BMC's name for it, such as "GPU_SXM_1".
  evidence::ReportedDevice described;
  std::string action;       ///< The URI of SPDMGetSignedMeasurements, or empty if it is disabled.
  std::string certificate;  ///< The URI of the signer's certificate chain.
};

struct BmcInventory {
  std::vector<BmcGpu> gpus;          ///< There is at least one, and their UUIDs differ.
  std::vector<std::string> chassis;  ///< The serial numbers of the server.
  std::vector<Failure> unread;       ///< The resources that could not be read, which may be GPUs.
};

/// Logs in and reads the inventory. Errors: errc::bmc_no_attestation and those of RedfishClient.
[[nodiscard]] Outcome<BmcInventory> read_inventory(RedfishClient& client, const Bmc& bmc);

/// All GPUs sign at the same time, and the failure of one does not affect the others.
[[nodiscard]] inspection::Survey collect_reports(RedfishClient& client,
                                                 const BmcInventory& inventory,
                                                 const Digest& nonce);

}  // namespace daymark::bmc
