// What a record's signature covers, in bytes and back. Verifies nothing.
#pragma once

#include "daymark/egress/record.h"

namespace daymark::egress::internal {

/// One way to write each: what is read is written as the same bytes. Errors: those of
/// verify_record without errc::cose_signature.
[[nodiscard]] Result<SignedRecord> read_payload(ByteView payload);

/// `record` holds no more than the limits of record.h allow.
[[nodiscard]] std::vector<Byte> write_payload(const Record& record, const crypto::PublicKey& key);

}  // namespace daymark::egress::internal
