// The logs and authorities that the caller trusts for Sigstore bundles. They come from Sigstore's
// trusted_root.json (protobuf-specs, trusted root v0.1), or from single keys and certificates.
// Nothing is built in.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/units.h"
#include "daymark/evidence/tokens/cose_key.h"

namespace daymark::evidence {

/// Largest file of a trust root.
inline constexpr std::size_t trusted_root_max = 1UL << 20;

/// When a key or authority was valid. Without an end, it still is.
struct TrustedSpan {
  UnixMillis from;
  std::optional<UnixMillis> until;

  [[nodiscard]] bool covers(UnixMillis time) const {
    return from <= time && (!until || time <= *until);
  }
};

/// A transparency log, or one of certificates.
struct TrustedLog {
  std::string name;
  Digest id{};
  VerifyingKey key;
  TrustedSpan valid;
};

struct TrustedAuthority {
  std::string name;
  /// DER, in any order. Self-signed certificates are trusted, and the others are intermediates.
  std::vector<std::vector<Byte>> certificates;
  TrustedSpan valid;
};

struct TrustedRoot {
  std::vector<TrustedLog> logs;
  std::vector<TrustedLog> certificate_logs;
  std::vector<TrustedAuthority> authorities;
  std::vector<TrustedAuthority> timestamp_authorities;
  /// The names of logs with an unsupported key or ID. Their entries cannot be verified.
  std::vector<std::string> unread;
};

/// Errors: errc::sigstore_root, errc::json_malformed.
[[nodiscard]] Result<TrustedRoot> parse_trusted_root(std::string_view text);

/// A log by its key alone: its id is the SHA-256 of the key, as Rekor's is.
void add_log_key(TrustedRoot& root, const VerifyingKey& key);

/// Authorities for timestamps, PEM. Errors: those of parse_pem_certificates.
[[nodiscard]] Result<void> add_timestamp_authority(TrustedRoot& root, std::string_view pem);

}  // namespace daymark::evidence
