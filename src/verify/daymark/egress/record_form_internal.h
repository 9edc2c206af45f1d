// Encodes and decodes the signed payload of a record. It does not verify signatures.
#pragma once

#include "daymark/egress/record.h"

namespace daymark::egress::internal {

/// The encoding is canonical: writing the result gives the same bytes. Errors: those of
/// verify_record, except errc::cose_signature.
[[nodiscard]] Result<SignedRecord> read_payload(ByteView payload);

/// `record` must be within the limits in record.h.
[[nodiscard]] std::vector<Byte> write_payload(const Record& record, const crypto::PublicKey& key);

}  // namespace daymark::egress::internal
