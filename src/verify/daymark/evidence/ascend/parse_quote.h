// Extracts the quote from the evidence of an Ascend NPU (docs/spec/ascend.md). It verifies nothing.
#pragma once

#include <vector>

#include "daymark/base/failure.h"
#include "daymark/evidence/tpm/tpm_event_log.h"

namespace daymark::evidence {

/// This has room for the driver's largest buffer, 512 KiB, in base64.
inline constexpr std::size_t ascend_evidence_max = std::size_t{1} << 20U;

struct AscendQuote {
  std::vector<Byte> attest;       ///< TPMS_ATTEST
  std::vector<Byte> signature;    ///< TPMT_SIGNATURE
  std::vector<Byte> certificate;  ///< DER. It is empty unless the evidence is JSON and has one.
  std::optional<PcrValues> pcrs;  ///< The SHA-256 bank, if the evidence is JSON.
};

/// Whether the content has the field names of Global Trust Authority's evidence for an Ascend.
[[nodiscard]] bool is_ascend_json(ByteView content);

/// Reads that JSON, or searches a binary buffer for the two TPM structures.
/// Errors: errc::ascend_format, with the field or line of bad JSON as its detail.
[[nodiscard]] Outcome<AscendQuote> parse_ascend_quote(ByteView content);

}  // namespace daymark::evidence
