// The file format and signature checks that orders and findings share.
#pragma once

#include <span>
#include <vector>

#include "daymark/base/result.h"
#include "daymark/cbor/encode.h"
#include "daymark/cbor/reader.h"
#include "daymark/order/charter.h"
#include "daymark/order/order_file.h"

namespace daymark::order::internal {

/// Parses `[1, payload, [[key id, signature]...], salt, content]`, without interpreting the payload
/// or the content. Errors: `malformed` for another version, errc::order_signer_duplicate if a key
/// appears twice, errc::cbor_*.
[[nodiscard]] Result<SignedFile> read_signed_file(ByteView encoded, Errc malformed);
[[nodiscard]] std::vector<Byte> print_signed_file(const SignedFile& file);

/// The parties that signed, going only by the key IDs. Errors: errc::order_signer_unknown,
/// errc::order_signer_duplicate if a party used both its key and its spare.
[[nodiscard]] Result<tlog::MemberSet> signing_parties(std::span<const FileSignature> signatures,
                                                      const Charter& charter);

/// Whether a signature by `key` may be added. Errors: those of signing_parties, errc::cose_signers.
[[nodiscard]] Result<void> check_room(const SignedFile& file, const Charter& charter,
                                      const KeyId& key);

/// Verifies each signature over the payload, with its party's key or spare. Errors:
/// errc::order_signer_unknown, errc::cose_signature.
[[nodiscard]] Result<void> check_signatures(const SignedFile& file, const Charter& charter,
                                            std::string_view purpose);

/// The COSE_Sign that is logged. Errors: errc::cose_signers if nobody has signed, errc::order_size.
[[nodiscard]] Result<std::vector<Byte>> signed_envelope(const SignedFile& file);

}  // namespace daymark::order::internal
