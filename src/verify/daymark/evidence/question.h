// The inputs for verifying evidence: the time, the nonce, and what is trusted.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/evidence/governor/governor_verdict.h"
#include "daymark/evidence/nvidia/nvidia.h"
#include "daymark/evidence/tokens/token_verdict.h"
#include "daymark/evidence/tpm/tpm_quote.h"

namespace daymark::evidence {

/// A random nonce of 8 to 64 bytes from the caller. Evidence that contains it was made afterwards.
class Challenge {
 public:
  static constexpr std::size_t least = 8;
  static constexpr std::size_t most = 64;

  /// Errors: errc::challenge_size.
  [[nodiscard]] static Result<Challenge> of(ByteView bytes);
  /// Errors: errc::challenge_size, errc::hex_malformed.
  [[nodiscard]] static Result<Challenge> from_text(std::string_view hexadecimal);

  [[nodiscard]] const std::vector<Byte>& bytes() const { return bytes_; }

 private:
  explicit Challenge(std::vector<Byte> bytes) : bytes_(std::move(bytes)) {}

  std::vector<Byte> bytes_;
};

/// The separate files that accompany a raw TPM statement or a host description.
struct TpmParts {
  std::vector<Byte> signature;
  std::vector<Byte> pcrs;                  ///< any form of parse_pcr_values
  std::optional<std::vector<Byte>> log;    ///< of the boot; may be empty
  std::optional<std::vector<Byte>> quote;  ///< over a host's description
};

/// Options that apply only to a governor's attestation.
struct GovernorQuestion {
  std::optional<ChipId> chip;                 ///< whom the caller means, in place of a key
  std::optional<Millis> age_most;             ///< by its own clock
  std::optional<VerifyingKey> submodule_key;  ///< who signed tokens among the submodules
  std::map<std::string, Challenge> submodule_challenges;  ///< in place of those that follow
};

/// Empty fields are not checked. Verdicts do not refer to the question.
struct Question {
  UnixMillis as_of;
  std::optional<Challenge> challenge;
  const EvidencePolicy* policy = nullptr;
  std::optional<VerifyingKey> key;  ///< who signed a token, or a governor's attestation
  std::string chain;                ///< for reports that bring none, PEM
  std::span<const ReferenceFile> references;
  std::span<const CorimReference> corims;          ///< about what tokens describe
  std::span<const DeviceReference> device_corims;  ///< about devices whose reports have a manifest
  const StapledAnswers* answers = nullptr;
  std::optional<std::vector<Byte>> answers_nonce;  ///< that was sent to the responders
  /// Keys and reference values for TPMs. Its time, challenge and policy are those above.
  TpmQuoteOptions tpm;
  TpmParts tpm_parts;
  GovernorQuestion governor;
};

}  // namespace daymark::evidence
