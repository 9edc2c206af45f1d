// Applies the TPM clauses of a policy.
#pragma once

#include "daymark/evidence/policy.h"
#include "daymark/evidence/tpm/ek_certificate.h"
#include "daymark/evidence/tpm/tpm_quote.h"

namespace daymark::evidence {

/// Whether the policy says anything about TPMs.
[[nodiscard]] bool concerns_tpms(const EvidencePolicy& policy);

/// The parts of a verified statement that a policy can restrict.
struct TpmPolicySubject {
  const TpmsAttest& attest;
  const PcrBanks& pcrs;
  /// Null unless the certificate's issuer was verified.
  const EkCertificate* issued;
  std::span<const Ground> grounds;
};

/// Errors: errc::policy_pcr with the number of the PCR, errc::policy_tpm_firmware,
/// errc::policy_ek_issuer, errc::policy_demand.
[[nodiscard]] Result<void> check_tpm_policy(const EvidencePolicy& policy,
                                            const TpmPolicySubject& subject);

}  // namespace daymark::evidence
