// Loads the files that a user supplies for verifying evidence. An empty path means "not given".
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/evidence/models/model_signing.h"
#include "daymark/evidence/nvidia/rim.h"
#include "daymark/evidence/question.h"
#include "daymark/evidence/verify.h"

namespace daymark::evidence {

/// Reads a public key in PEM or JWK format. Errors: those of read_text and VerifyingKey::from_text.
[[nodiscard]] Outcome<std::optional<VerifyingKey>> read_verifying_key(const std::string& path);

/// Reference values, each with the result of verifying its signature.
struct ReferenceSet {
  std::vector<ReferenceFile> references;
  std::vector<CorimReference> corims;
  std::vector<DeviceReference> device_corims;
};

/// Reads SWID XML files and signed CoRIMs. A file with an invalid signature, or a CoRIM without
/// `corim_key`, is returned with its error. Errors: those of read_file.
[[nodiscard]] Outcome<ReferenceSet> read_references(std::span<const std::string> files,
                                                    const RimVerifier& verifier,
                                                    const std::optional<VerifyingKey>& corim_key);

/// The separate files that accompany a TPM statement or a host description.
struct TpmFiles {
  std::string signature;
  std::string key;
  std::string pcrs;
  std::string event_log;
  std::string endorsement;
  std::string authorities;
  std::string enrolment;
  std::string maker;
  std::string activation;
  std::string challenger;
  std::string reference;
  std::string quote;
};

/// Stores the files' content in `question`. Errors: errc::tpm_part_empty, those of reading them.
[[nodiscard]] Outcome<void> read_tpm_files(const TpmFiles& files, Question& question);

/// Reads Sigstore's trusted_root.json and adds further log keys and a timestamp authority to it.
/// Errors: those of reading and parsing the files.
[[nodiscard]] Outcome<TrustedRoot> read_trusted_root(const std::string& root_file,
                                                     std::span<const std::string> log_keys,
                                                     const std::string& timestamp_authority);

}  // namespace daymark::evidence
