// Signs quotes for the mock of libdcmi.so.
#pragma once

#include <string>
#include <vector>

#include "daymark/base/bytes.h"

namespace daymark::fake {

/// Returns a TPM2B_ATTEST, a TPMT_SIGNATURE and the value of PCR 0, or nothing if `key_file` is not
/// a P-256 private key in PEM. The structures follow part 2 of the TPM 2.0 Library. Their order is
/// an assumption, because Huawei does not publish the layout of the buffer.
[[nodiscard]] std::vector<Byte> sign_dcmi_quote(const std::string& key_file, ByteView challenge);

}  // namespace daymark::fake
