// The verdict on a governor's attestation with the evidence that it names (governor_eat.h): who
// signed it, for which question and when, and then every submodule by the verifier of its kind.
//
// The governor binds what its host handed it to its nonce and time; it judges none of it. What the
// evidence of a submodule is worth, that evidence shows by itself.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "daymark/base/ids.h"
#include "daymark/evidence/governor/governor_eat.h"
#include "daymark/evidence/nvidia/nvidia.h"
#include "daymark/evidence/tokens/token_verdict.h"
#include "daymark/evidence/tpm/tpm_quote.h"

namespace daymark::evidence {

/// An attestation with a valid signature, whose members match the digests in it. Only
/// verify_governor_eat constructs one.
class VerifiedGovernorEat {
 public:
  [[nodiscard]] const governor::Attestation& claims() const { return claims_; }

  /// The members, sorted by name.
  [[nodiscard]] const std::vector<DetachedSubmodule>& members() const { return members_; }

  /// Submodules whose evidence was not given; only where the attestation came alone.
  [[nodiscard]] const std::vector<std::string>& elsewhere() const { return elsewhere_; }

 private:
  friend Result<VerifiedGovernorEat> verify_governor_eat(const GovernorEat& eat,
                                                         const crypto::PublicKey& chip);

  VerifiedGovernorEat() = default;

  governor::Attestation claims_;
  std::vector<DetachedSubmodule> members_;
  std::vector<std::string> elsewhere_;
};

/// Verifies the signature by `chip` and the claims. A bundle must contain exactly the submodules
/// that the attestation names, with those digests. The result points into the same bytes as `eat`.
/// Errors: those of governor::verify_attestation; errc::submodule_missing, errc::submodule_unnamed,
/// errc::submodule_digest, with the number of the submodule.
[[nodiscard]] Result<VerifiedGovernorEat> verify_governor_eat(const GovernorEat& eat,
                                                              const crypto::PublicKey& chip);

/// The key that an attestation states for itself; nothing is verified. Errors: those of parsing.
[[nodiscard]] Result<crypto::PublicKey> stated_chip(const GovernorEat& eat);

/// Options for verifying submodules. Nonces in the nested options are ignored in favour of
/// `nonces`.
struct SubmoduleOptions {
  VerifyOptions report;
  std::string chain;  ///< for NVIDIA reports that bring none, PEM
  TokenOptions token;
  /// Also for statements that came with an attestation of their own: enrolment, maker, authorities.
  TpmQuoteOptions quote;
  /// The separate parts of a raw TPM statement.
  std::vector<Byte> quote_signature;
  std::vector<Byte> quote_pcrs;
  std::vector<Byte> event_log;
  /// Challenges that the caller gave for single submodules, in place of submodule_nonce.
  std::map<std::string, std::vector<Byte>, NameOrder> nonces;
};

struct GovernorOptions {
  /// The expected GPU, by key or by ID. A TPM enrolment that its maker signed (submodules.quote)
  /// also identifies it. Without any of these, the verdict is `undecided`.
  std::optional<crypto::PublicKey> key;
  std::optional<ChipId> chip;
  /// The challenge that the caller drew; without it freshness is not judged.
  std::optional<std::vector<Byte>> nonce;
  /// The maximum age of the attestation by its own clock. Without it, the age is not checked.
  std::optional<Millis> age_most;
  UnixMillis as_of;
  SubmoduleOptions submodules;
};

/// Returns a verdict of kind "governor", with one for each submodule. The overall verdict is the
/// worst of them, at the lowest level. The governor itself is L1, because nothing shows where its
/// key is kept. If a nonce is given, each submodule must contain its submodule_nonce, or its entry
/// in `nonces`. Otherwise the verdict only reports whether a submodule matches the attestation's
/// nonce.
[[nodiscard]] EvidenceVerdict verify_governor(const std::string& file, ByteView content,
                                              const GovernorOptions& options);

}  // namespace daymark::evidence
