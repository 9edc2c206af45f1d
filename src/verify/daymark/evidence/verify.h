// One entry point for evidence of every kind: what a file is, and what it proves.
//
//   Question question;
//   question.as_of = now;
//   DAYMARK_TRY(const auto verdicts, verify({"report.json", content}, question));
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/evidence/evidence_file.h"
#include "daymark/evidence/nvidia/rim.h"
#include "daymark/evidence/question.h"

namespace daymark::evidence {

/// The source of a file of evidence.
enum class EvidenceKind : unsigned char {
  nvidia,      ///< accelerators and switches: reports, alone or in JSON
  references,  ///< their maker, of measurements: SWID
  tpm,         ///< a statement
  host,        ///< a description of accelerators that sign nothing
  activation,  ///< a challenger, of a TPM
  token,       ///< COSE, JWT, EAR, CoRIM
  governor,    ///< an attestation, alone or with submodules
};

/// Detects the kind from the start of a file, or returns nothing. It verifies nothing.
[[nodiscard]] std::optional<EvidenceKind> kind_of(ByteView content);

/// The bytes of a statement, token or CoRIM that somebody saved as hexadecimal or base64; any other
/// content as it is.
[[nodiscard]] std::vector<Byte> unwrapped(std::vector<Byte> content);

struct NamedContent {
  std::string name;  ///< printed in the verdict
  ByteView content;
  std::optional<EvidenceKind> kind = std::nullopt;  ///< whoever knows it; else by kind_of
};

/// Holds the built-in roots, and remembers verified chains. Thread-safe.
class Verifier {
 public:
  /// Errors: errc::chain_* if OpenSSL lacks a required algorithm.
  [[nodiscard]] static Result<Verifier> create();

  /// Returns one verdict for each device in the file, or one refusal if the file is malformed.
  /// Errors, if the question does not suit this kind of evidence: errc::challenge_report,
  /// errc::verifying_key, and those of the TPM's parts.
  [[nodiscard]] Outcome<std::vector<EvidenceVerdict>> verify(const NamedContent& file,
                                                             const Question& question) const;

  [[nodiscard]] const RimVerifier& references() const { return references_; }

 private:
  Verifier(NvidiaVerifier reports, RimVerifier references)
      : reports_(std::move(reports)), references_(std::move(references)) {}

  [[nodiscard]] Outcome<std::vector<EvidenceVerdict>> judge_references(
      const NamedContent& file, const Question& question) const;
  [[nodiscard]] Outcome<std::vector<EvidenceVerdict>> judge_reports(const NamedContent& file,
                                                                    const Question& question) const;

  NvidiaVerifier reports_;
  RimVerifier references_;
};

/// One file judged by itself. Errors: those of Verifier.
[[nodiscard]] Outcome<std::vector<EvidenceVerdict>> verify(const NamedContent& file,
                                                           const Question& question);

}  // namespace daymark::evidence
