// What a file of the folder turned out to be, and what it says to which question.
#pragma once

#include <cstdint>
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

/// Told by the content alone.
enum class FileKind : unsigned char {
  device_evidence,  ///< reports of accelerators
  references,       ///< a maker's reference values
  certificates,     ///< PEM
  revocation,       ///< OCSP answers
  tpm_statement,
  tpm_signature,
  tpm_values,  ///< of PCRs
  boot_log,
  host_description,
  activation,  ///< of a TPM's credential
  token,       ///< COSE, JWT, EAR, CoRIM
  governor,    ///< an attestation
  bundle,
  usage,
  model_signature,
  host_audit,
  outflow,  ///< a record of what left a machine
  stocktake_challenge,
  stocktake_list,
  stocktake_answer,
  stocktake_record,
  answers,  ///< that people wrote
  attachment,
  public_key,
  secret_key,
  other,
};

[[nodiscard]] const report::Translated& title_of(FileKind kind);

/// Proves nothing.
[[nodiscard]] FileKind recognise(ByteView content);

/// What a file does to a question. One that is `open` was meant to answer it and does not; one that
/// `denies` is invalid, or answers no.
enum class Bearing : unsigned char { proves, declares, open, denies };

/// What a finding says about one accelerator.
struct Support {
  std::string serial;
  std::shared_ptr<const evidence::Basis> basis;
};

struct Finding {
  Proof proof = Proof::genuine;
  Bearing bearing = Bearing::open;
  Errc reason{};             ///< its sentence
  report::Translated words;  ///< names and figures, or what somebody wrote; may be empty
  Level level = Level::declared;
  UnixMillis as_of;                ///< 0 where no time belongs to it
  std::string by;                  ///< who says so, where nothing proves it
  std::string clause;              ///< the only one that it answers; empty: all
  std::vector<std::string> files;  ///< that go with it
  /// The accelerators that it counts for. A finding without any counts for nothing.
  std::vector<Support> supports;
};

[[nodiscard]] Finding finding_of(Proof proof, Bearing bearing, Errc reason,
                                 Level level = Level::declared);

/// A version with known vulnerabilities that a host's audit found.
struct KnownVulnerability {
  std::string component;
  std::string version;
  std::vector<std::string> ids;  ///< CVE
  std::string fixed_in;
  std::string source;

  friend auto operator<=>(const KnownVulnerability&, const KnownVulnerability&) = default;
};

struct Exhibit {
  std::string name;  ///< within the folder
  Digest sha256{};
  std::uint64_t size = 0;
  FileKind kind = FileKind::other;
  Errc problem{};             ///< why it counts for nothing; 0 where it does, or is for no question
  std::string problem_words;  ///< what the problem is about; may be empty
  std::vector<Finding> findings;
  std::string command;              ///< checks it offline, in the folder; may be empty
  std::vector<std::string> beside;  ///< files that the command names
  std::vector<KnownVulnerability> vulnerabilities;
  /// Of a bundle: who can suspend and locate the chip under its charter.
  report::Translated powers;
};

/// One word for every language.
[[nodiscard]] report::Translated in_every_language(const std::string& text);

/// A word for a shell, whatever is in it.
[[nodiscard]] std::string shell_word(const std::string& text);

}  // namespace daymark::dossier
