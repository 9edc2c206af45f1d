// daymark gpu attest, daymark verify tpm: requests and verifies attestations that are bound to a
// TPM.
#pragma once

#include "common/commands.h"

#include "daymark/evidence/tpm/tpm_verdict.h"

namespace daymark::cli {

/// The files that a verifier of TPM statements trusts.
struct TpmTrust {
  std::string enrolment;    ///< The maker's record of the TPM.
  std::string maker;        ///< The maker's public key.
  std::string authorities;  ///< CA certificates for endorsement certificates (PEM).
};

/// Adds --tpm-document, --maker and --tpm-authorities. Returns --tpm-document.
CLI::Option* add_tpm_trust(CLI::App& command, TpmTrust& trust);

/// Reads the files. Errors: those of read_file and read_public_keys.
[[nodiscard]] Outcome<evidence::TpmJudgeOptions> tpm_judge_options(const TpmTrust& trust);

/// Requests an attestation with a fresh nonce from the governor at `socket`, and verifies it.
[[nodiscard]] Outcome<evidence::TpmVerdict> fetch_tpm_verdict(const std::string& socket,
                                                              const TpmTrust& trust,
                                                              UnixMillis as_of);

}  // namespace daymark::cli
