// Reads the rest of a leaf certificate's DiceTcbInfo, besides the firmware identity.
#pragma once

#include "daymark/evidence/nvidia/chain.h"
#include "daymark/evidence/pki/certificate_internal.h"

namespace daymark::evidence {

/// Returns nothing if the extension is missing or not in NVIDIA's format. No reference value for it
/// can then match.
[[nodiscard]] std::optional<TcbInfo> certified_tcb(const Certificate& leaf);

}  // namespace daymark::evidence
