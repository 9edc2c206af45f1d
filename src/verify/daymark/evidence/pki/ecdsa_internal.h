// ECDSA signatures in the form that OpenSSL takes.
#pragma once

#include <vector>

#include "daymark/base/bytes.h"

namespace daymark::evidence {

/// DER of SEQUENCE { r, s } from r then s, `coordinate_size` bytes each; empty for another length.
[[nodiscard]] std::vector<Byte> der_signature(ByteView signature, std::size_t coordinate_size = 48);

}  // namespace daymark::evidence
