// An exhibit is one file of the evidence directory, with its type and its findings.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/error.h"
#include "daymark/base/level.h"
#include "daymark/base/units.h"
#include "daymark/dossier/proof.h"

namespace daymark::evidence {
class Basis;
}  // namespace daymark::evidence

namespace daymark::dossier {

/// The type of a file, recognised from its content alone.
enum class FileKind : unsigned char {
  device_evidence,  ///< GPU attestation reports.
  references,       ///< A maker's reference values.
  certificates,     ///< PEM
  revocation,       ///< OCSP responses.
  tpm_statement,
  tpm_signature,
  tpm_values,  ///< PCR values.
  boot_log,
  host_description,
  activation,  ///< The activation of a TPM credential.
  token,       ///< COSE, JWT, EAR, CoRIM
  governor,    ///< A governor's attestation.
  bundle,
  usage,
  model_signature,
  host_audit,
  outflow,  ///< A record of a machine's outbound traffic.
  stocktake_challenge,
  stocktake_list,
  stocktake_answer,
  stocktake_record,
  answers,  ///< Written answers.
  attachment,
  public_key,
  secret_key,
  other,
  charter,
  measurement_list,  ///< Another party's firmware measurements.
  cloud_answer,      ///< The quote of a confidential VM, with or without GPU reports.
  collateral,        ///< Intel's or AMD's data for verifying quotes.
};

[[nodiscard]] const report::Translated& title_of(FileKind kind);

/// Recognises the type without verifying the file.
[[nodiscard]] FileKind recognise(ByteView content);

/// How a file affects a check. `declares` means that it reports the answer without proof, `open`
/// that it was meant to answer the check but does not, and `denies` that it is invalid or
/// contradicts the check.
enum class Bearing : unsigned char { proves, declares, open, denies };

/// The evidence that a finding gives for one GPU.
struct Support {
  std::string serial;
  std::shared_ptr<const evidence::Basis> basis;
};

struct Finding {
  Proof proof = Proof::genuine;
  Bearing bearing = Bearing::open;
  Errc reason{};             ///< Selects the sentence that explains the finding.
  report::Translated words;  ///< Details, or the text of a written answer. May be empty.
  Level level = Level::declared;
  UnixMillis as_of;                ///< 0 if the finding is undated.
  std::string by;                  ///< Who reported it, if it is not proved.
  std::string clause;              ///< The only clause that it answers, or empty for all clauses.
  std::vector<std::string> files;  ///< Attachments.
  /// The GPUs that the finding applies to. Without any, it does not count.
  std::vector<Support> supports;
};

[[nodiscard]] Finding finding_of(Proof proof, Bearing bearing, Errc reason,
                                 Level level = Level::declared);

/// A software version with known vulnerabilities, found by a host audit.
struct KnownVulnerability {
  std::string component;
  std::string version;
  std::vector<std::string> ids;  ///< CVE IDs.
  std::string fixed_in;
  std::string source;

  friend auto operator<=>(const KnownVulnerability&, const KnownVulnerability&) = default;
};

struct Exhibit {
  std::string name;  ///< Relative to the evidence directory.
  Digest sha256{};
  std::uint64_t size = 0;
  FileKind kind = FileKind::other;
  Errc problem{};             ///< Why the file does not count; 0 if it counts or is unused.
  std::string problem_words;  ///< Details of the problem. May be empty.
  std::vector<Finding> findings;
  /// Verifies the file offline, in the evidence directory. May be empty.
  std::string command;
  std::vector<std::string> beside;  ///< The other files that the command needs.
  std::vector<KnownVulnerability> vulnerabilities;
  /// For a bundle, who can suspend and locate the GPU under its charter.
  report::Translated powers;
  // NOLINTBEGIN(readability-redundant-member-init)
  /// For a bundle or charter, who besides the owner has control. The first paragraph is a summary.
  std::vector<report::Translated> outside_control = {};
  /// Limits that must be stated wherever the dossier relies on this file.
  std::vector<report::Translated> notes = {};
  // NOLINTEND(readability-redundant-member-init)
  /// For a stocktake, true unless the reader trusts its challenge or a beacon that saw each answer.
  bool is_date_reported = false;
  /// For written answers, the problems beside `problem`, with their details.
  std::map<Errc, std::string> other_problems = {};  // NOLINT(readability-redundant-member-init)
  /// For a cloud's answer, "genuine", "refused" or "undecided".
  std::string verdict = {};  // NOLINT(readability-redundant-member-init)
};

/// Uses the same text for all three languages.
[[nodiscard]] report::Translated in_every_language(const std::string& text);

/// Quotes any text as one shell word.
[[nodiscard]] std::string shell_word(const std::string& text);

}  // namespace daymark::dossier
