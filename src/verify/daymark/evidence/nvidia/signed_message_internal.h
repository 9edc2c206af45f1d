// Builds the message that a device signs for a report, and verifies the signature.
#pragma once

#include "daymark/evidence/nvidia/chain.h"
#include "daymark/evidence/nvidia/spdm_report.h"

namespace daymark::evidence {

/// Returns the 148 bytes that SPDM 1.2 signs (DSP0274 1.2, §15): the version four times, the
/// purpose, and the SHA-384 of all bytes before the signature.
[[nodiscard]] std::vector<Byte> spdm_signing_message(ByteView signed_bytes);

/// Errors: errc::evidence_signature.
[[nodiscard]] Result<void> check_report_signature(const VerifiedChain& chain,
                                                  const SpdmReport& report);

}  // namespace daymark::evidence
