// The clients of the vendors' services. Each returns an error if the evidence does not say what to
// request. Failed requests are recorded in Downloads.
#pragma once

#include "daymark/collateral/downloads_internal.h"
#include "daymark/evidence/cvm/find_answer.h"
#include "daymark/evidence/cvm/roots.h"

namespace daymark::collateral {

struct VendorTrust {
  cvm::VendorRoots roots;
  evidence::NvidiaVerifier reports;
  evidence::ChainVerifier chains;
  evidence::RimVerifier rims;
};

[[nodiscard]] Result<void> fetch_intel(ByteView content, const cvm::Signer& root,
                                       Downloads& downloads);
[[nodiscard]] Result<void> fetch_amd(const cvm::EvidenceGroup& group, const cvm::VendorRoots& roots,
                                     Downloads& downloads);
[[nodiscard]] Result<void> fetch_nvidia(const evidence::EvidenceItem& item,
                                        const VendorTrust& trust, Downloads& downloads);

}  // namespace daymark::collateral
