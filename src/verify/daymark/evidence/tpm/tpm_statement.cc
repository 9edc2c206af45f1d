#include "daymark/evidence/tpm/tpm_statement.h"

#include <algorithm>
#include <bit>

#include "daymark/crypto/ports.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/pki/ecdsa_internal.h"
#include "daymark/evidence/pki/public_key_internal.h"
#include "daymark/evidence/tpm/tpm_fields_internal.h"
#include "daymark/evidence/tpm/tpm_hash_internal.h"

namespace daymark::evidence {

namespace {

KeyOwner p256_key(const AttestationPublic& parsed) {
  return ec_public_key("P-256", parsed.x, parsed.y);
}

Digest digest_of_values(const std::vector<Digest>& values) {
  std::vector<ByteView> parts(values.begin(), values.end());
  return crypto::sha256(parts);
}

}  // namespace

Result<AttestationKey> AttestationKey::parse(ByteView public_area) {
  const ErrorQueueGuard queue;
  DAYMARK_TRY(const AttestationPublic parsed, parse_attestation_public(public_area));
  if (!p256_key(parsed)) return fail(errc::tpm_key_kind, field::tpm_key);
  return AttestationKey(parsed);
}

Result<TpmAttest> AttestationKey::open(const TpmSigned& statement, ByteView nonce) const {
  const ErrorQueueGuard queue;
  DAYMARK_TRY(const TpmAttest attest, parse_tpm_attest(statement.attest));
  DAYMARK_TRY(const TpmSignature signature, parse_tpm_signature(statement.signature));
  if (!signature_verifies(p256_key(parsed_).get(), tpm_hash(tpm_alg::sha256), statement.attest,
                          ecdsa_sequence(signature.r, signature.s))) {
    return fail(errc::tpm_signature);
  }
  // The signer must be a primary key in the endorsement hierarchy. No other key has this qualified
  // name.
  if (!equal(attest.signer, endorsed_name(parsed_.name))) return fail(errc::tpm_statement);
  if (!equal(attest.extra, nonce)) return fail(errc::tpm_nonce);
  return attest;
}

Result<QuotedPcrs> AttestationKey::verify_quote(const TpmSigned& quote, ByteView nonce,
                                                std::vector<Digest> values) const {
  DAYMARK_TRY(const TpmAttest attest, open(quote, nonce));
  const auto* const info = std::get_if<TpmQuoteInfo>(&attest.info);
  if (info == nullptr) return fail(errc::tpm_statement, field::tpm_quote);
  const bool same = static_cast<std::size_t>(std::popcount(info->pcrs)) == values.size() &&
                    digest_of_values(values) == info->digest;
  if (!same) return fail(errc::tpm_pcrs, field::tpm_quote);
  return QuotedPcrs{info->pcrs, std::move(values), attest.clock, attest.resets};
}

Result<std::uint64_t> AttestationKey::verify_counter(const TpmSigned& certified, ByteView nonce,
                                                     std::uint32_t index) const {
  DAYMARK_TRY(const TpmAttest attest, open(certified, nonce));
  const auto* const info = std::get_if<TpmCounterInfo>(&attest.info);
  if (info == nullptr) return fail(errc::tpm_statement, field::tpm_count);
  if (info->index != counter_name(index)) return fail(errc::tpm_counter_index, field::tpm_count);
  return info->value;
}

}  // namespace daymark::evidence
