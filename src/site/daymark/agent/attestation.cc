#include "daymark/agent/attestation.h"

#include "daymark/evidence/pki/maker_certificate.h"
#include "daymark/tpm/exchange.h"

namespace daymark::agent {

Outcome<std::vector<Byte>> attest_with_tpm(const governor::Transport& transport,
                                           const Digest& nonce) {
  DAYMARK_TRY(const evidence::TpmAttested attested, tpm::ask_attested(transport, nonce));
  return evidence::print_tpm_attested(attested);
}

Outcome<std::vector<Byte>> attest_with_submodules(const governor::Transport& transport,
                                                  const Digest& nonce,
                                                  evidence::SubmoduleSet submodules,
                                                  const std::string& tpm_name) {
  if (!tpm_name.empty()) {
    // The TPM signs a separate attestation, because its evidence must exist before the final
    // attestation can name it.
    DAYMARK_TRY(const auto bound,
                attest_with_tpm(transport, evidence::submodule_nonce(nonce, tpm_name)));
    DAYMARK_CHECK(about(submodules.add(tpm_name, bound), tpm_name));
  }
  DAYMARK_TRY(const auto attested, governor::Client(transport).attest(nonce, submodules.claim()));
  return submodules.bundle(attested.bytes);
}

Outcome<evidence::TpmVerdict> verify_tpm_binding(const governor::Transport& transport,
                                                 evidence::TpmJudgeOptions trust, Random& random) {
  DAYMARK_TRY(const governor::Identity identity, governor::Client(transport).identify());
  trust.chip = identity.chip;
  const Digest nonce = random.draw<sizeof(Digest)>();
  trust.nonce.emplace(nonce.begin(), nonce.end());
  DAYMARK_TRY(const std::vector<Byte> bound, attest_with_tpm(transport, nonce));
  return evidence::judge_tpm_attested(bound, trust);
}

bool is_certified(const governor::ImageClaim& claim, std::string_view certificate,
                  std::string_view root, UnixMillis now) {
  const auto named = evidence::check_identity_certificate(certificate, root, now);
  return named && *named == evidence::DeviceIdentity{claim.identity, claim.first_stage};
}

}  // namespace daymark::agent
