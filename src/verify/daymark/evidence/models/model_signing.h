// Signs and verifies whole models (OpenSSF model signing 1.0).
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/units.h"
#include "daymark/evidence/models/model_bundle.h"
#include "daymark/evidence/models/model_files.h"
#include "daymark/evidence/models/model_proof.h"
#include "daymark/evidence/tokens/cose_key.h"
#include "daymark/evidence/verdict.h"

namespace daymark::evidence {

/// The maximum size of ModelTrust::authorities.
inline constexpr std::size_t model_authorities_max = 1UL << 20;

/// The key or certificates that the caller trusts. The trust root's certificates are used only if
/// `key` and `authorities` are both empty.
struct ModelTrust {
  std::optional<VerifyingKey> key;
  /// Certificates (PEM, at most 1 MiB): roots, and issuers below them.
  std::string authorities;
  /// The time at which the signer's certificates must be valid, if no log or timestamp gives the
  /// signing time.
  UnixMillis as_of;
  /// The trusted logs and timestamp authorities. If it is empty, those parts are not checked.
  TrustedRoot root = {};  // NOLINT(readability-redundant-member-init)
  /// The identity and issuer that a Sigstore certificate must have. Empty values are not checked.
  std::string identity = {};  // NOLINT(readability-redundant-member-init)
  std::string issuer = {};    // NOLINT(readability-redundant-member-init)
  /// Paths that may contain unsigned files, besides usual_ignored_paths (model_ignored.h). Signed
  /// files are verified even there.
  std::vector<std::string> ignored = {};  // NOLINT(readability-redundant-member-init)

  /// Whether certificates are judged by the authorities of the root.
  [[nodiscard]] bool by_root() const {
    return !key && authorities.empty() && !root.authorities.empty();
  }
};

struct ModelVerdict {
  Verdict verdict = Verdict::refused;
  /// errc::model_good, or the rule that failed.
  Error reason;
  /// The file that failed, or empty.
  std::string file;
  /// SHA-256 of the signer's key.
  std::string signer;
  /// Subject of the signer's certificate; empty if a key was given.
  std::string certificate;
  std::string name;
  std::string digest;
  std::size_t files = 0;
  std::uint64_t bytes = 0;
  /// What the signer left out: nothing is said about these.
  std::vector<std::string> ignored;
  /// Whom the certificate names and who vouches for it; empty for keys and other certificates.
  std::string identity;
  std::string issuer;
  /// What else the bundle proves, and what of it is not judged.
  ModelProof proof;
  /// The caller's and the usual ignored paths that contain unsigned files.
  std::vector<std::string> left_out;
  /// Detail about a failure, such as a size or a certificate's validity. It may be empty.
  std::string detail;
  /// The SHA-256 of the signed statement, which has the files' names and digests and the ignored
  /// paths. A list of approved programs identifies a model by it.
  std::string statement = {};  // NOLINT(readability-redundant-member-init)
};

/// A statement with a valid signature. Only verify_model_bundle constructs one.
class VerifiedStatement {
 public:
  [[nodiscard]] const ModelStatement& statement() const { return statement_; }

  /// SHA-256 of the statement as it was signed.
  [[nodiscard]] const Digest& statement_digest() const { return statement_digest_; }

  [[nodiscard]] const VerifyingKey& signer() const { return signer_; }

  [[nodiscard]] const std::string& certificate() const { return certificate_; }

  [[nodiscard]] const std::string& identity() const { return identity_; }

  [[nodiscard]] const std::string& issuer() const { return issuer_; }

  [[nodiscard]] const ModelProof& proof() const { return proof_; }

 private:
  friend Result<VerifiedStatement> verify_model_bundle(std::string_view json,
                                                       const ModelTrust& trust);

  VerifiedStatement(ModelStatement statement, VerifyingKey signer)
      : statement_(std::move(statement)), signer_(std::move(signer)) {}

  ModelStatement statement_;
  Digest statement_digest_{};
  VerifyingKey signer_;
  std::string certificate_;
  std::string identity_;
  std::string issuer_;
  ModelProof proof_;
};

/// Verifies the format, the key, the signature, the digests and the proofs (model_proof.h). A
/// certificate must be valid at every attested signing time. One that chains to the trust root
/// needs such a time, and must be in one of the root's certificate logs if there are any. Errors:
/// errc::model_*; errc::model_key if the bundle and the trust are of different kinds or the hint
/// names another key; errc::model_certificate; those of judge_proof; errc::sigstore_time_unproven,
/// errc::sigstore_certificate_log, errc::sigstore_identity, errc::sigstore_issuer.
[[nodiscard]] Result<VerifiedStatement> verify_model_bundle(std::string_view json,
                                                            const ModelTrust& trust);

struct ModelPlace {
  std::string folder;
  /// The bundle's file: it is no part of the model, wherever it lies.
  std::string bundle;
};

/// Reads the bundle and every file in the directory. Each listed file must match, and any other
/// file must be ignored by the statement or the caller. The verdict is undecided if the certificate
/// rests only on a trust root and no identity was required, because such roots certify anybody.
[[nodiscard]] ModelVerdict verify_model(const ModelPlace& place, const ModelTrust& trust,
                                        const HashOptions& options);

/// A file that somebody else hashed.
struct HashedFile {
  ModelFile file;
  Digest digest{};
};

/// The same for files that the caller hashed. It opens nothing. A name that is not plain gives
/// errc::model_path, and a duplicate gives errc::model_unlisted.
[[nodiscard]] ModelVerdict verify_hashed_model(std::string_view bundle, const ModelTrust& trust,
                                               std::vector<HashedFile> files);

/// One JSON object.
[[nodiscard]] std::string to_json(const ModelVerdict& verdict);

struct ModelSigning {
  /// PKCS#8 PEM, unencrypted: P-256, P-384, P-521 or Ed25519.
  std::string private_pem;
  /// Names to leave out, beside the bundle itself.
  std::vector<std::string> ignored;
};

/// Hashes the directory and gives the bundle as JSON. Errors: errc::key_invalid; those of
/// list_model and hash_model; errc::model_empty for a directory without files.
[[nodiscard]] Outcome<std::string> sign_model(const ModelPlace& place, const ModelSigning& signing,
                                              const HashOptions& options);

}  // namespace daymark::evidence
