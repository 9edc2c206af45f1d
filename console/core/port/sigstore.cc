// A dossier verifies a model's signature with a key. Only a Sigstore trust root leads to these two
// functions, so the module's libcrypto omits timestamps and certificate transparency.
#include "daymark/evidence/models/model_certificate_internal.h"
#include "daymark/evidence/models/timestamp_token.h"

namespace daymark::evidence {

Result<UnixMillis> verify_timestamp(ByteView, ByteView, std::span<const TrustedAuthority>) {
  std::abort();
}

Result<void> check_certificate_logged(ByteView, const Digest&, std::span<const TrustedLog>) {
  std::abort();
}

}  // namespace daymark::evidence
