// Verifies RFC 3161 timestamps, which show that a signature existed at some time. OpenSSL parses
// them and checks their signatures.
#pragma once

#include <span>

#include "daymark/evidence/models/trusted_root.h"

namespace daymark::evidence {

/// Largest response that is accepted.
inline constexpr std::size_t timestamp_size_max = 64UL << 10;

/// Returns the time that a TimeStampResp (DER, without trailing bytes) gives for `signature`. Its
/// signer must be certified only for timestamps (RFC 3161 §2.3), and chain to an authority that was
/// valid at that time. Errors: errc::sigstore_timestamp_form; errc::sigstore_timestamp_other if it
/// covers other data; errc::sigstore_timestamp if its signer is not trusted.
[[nodiscard]] Result<UnixMillis> verify_timestamp(ByteView response, ByteView signature,
                                                  std::span<const TrustedAuthority> authorities);

}  // namespace daymark::evidence
