// Judges statements of TPMs of other hosts: quotes over PCRs, certified NV contents, certified
// objects. No state.
//
// "Genuine" means: the key that the caller named signed this, and it signs nothing but what its TPM
// made. "Known" compares the quoted PCRs with the caller's reference values. What the TPM is comes
// from its endorsement certificate; without one nobody says whether it is hardware.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "daymark/crypto/signer.h"
#include "daymark/evidence/policy.h"
#include "daymark/evidence/tpm/tpm_attest.h"
#include "daymark/evidence/tpm/tpm_event_log.h"
#include "daymark/evidence/tpm/tpm_key.h"
#include "daymark/evidence/verdict.h"

namespace daymark::evidence {

/// PCR values by TPM_ALG_ID of their bank.
using PcrBanks = std::map<std::uint16_t, PcrValues>;

/// A statement and the data that came with it. Missing parts are empty.
struct TpmQuoteEvidence {
  std::vector<Byte> attest;     ///< TPMS_ATTEST
  std::vector<Byte> signature;  ///< any form of TpmKey::verify
  std::vector<Byte> key;        ///< any form of TpmKey::parse
  PcrBanks pcrs;
  std::vector<Byte> event_log;
  /// A log was given, though it may be empty: some clouds' kernels show one of no bytes.
  bool has_log = false;
};

/// Relaxations for comparing with third-party test vectors. Real verdicts never use them.
struct TpmQuoteExceptions {
  bool sha1 = false;
  bool empty_nonce = false;
};

struct TpmQuoteOptions {
  /// The challenge that the caller drew; without it freshness is not judged.
  std::optional<std::vector<Byte>> nonce;
  /// The attestation key that the caller trusts, any form of TpmKey::parse.
  std::optional<std::vector<Byte>> key;
  /// A maker's signed enrolment in its place (tpm_binding.h), which also shows the TPM.
  std::optional<std::vector<Byte>> enrolment;
  crypto::PublicKey maker;
  /// Or the transcript of an activation by a challenger whom the caller trusts (tpm_activation.h).
  std::optional<std::vector<Byte>> activation;
  crypto::PublicKey challenger;
  /// The endorsement certificate of the TPM, DER, where no enrolment names it. Nothing but the
  /// caller's own activation of a credential links it to the key.
  std::optional<std::vector<Byte>> endorsement;
  /// Authorities for endorsement certificates, PEM; without it the issuer is not judged.
  std::string authorities;
  /// Reference values of PCRs; without it nothing is known.
  std::optional<PcrBanks> reference;
  /// The caller's policy. It is not checked if it is null or has no TPM clauses.
  const EvidencePolicy* policy = nullptr;
  UnixMillis as_of;
  TpmQuoteExceptions exceptions;
};

/// Returns a verdict of kind "tpm-quote". It is L2 if the caller's key signed and its attributes
/// are known. It is L1 if they are unknown, or if the caller gave no key (which is `undecided`),
/// and otherwise L0. A valid quote keeps its level but is `undecided` if the log is empty, or if an
/// issuer check was requested and the endorsement certificate is unreadable.
[[nodiscard]] EvidenceVerdict verify_tpm_quote(const TpmQuoteEvidence& evidence,
                                               const TpmQuoteOptions& options);

/// The digest over the values of all PCRs of a selection, by the hash of the signature.
/// Errors: errc::quote_values_missing with the number of the PCR.
[[nodiscard]] Result<std::vector<Byte>> digest_of_selection(const TpmsQuote& quote,
                                                            const PcrBanks& values,
                                                            std::uint16_t hash);

}  // namespace daymark::evidence
