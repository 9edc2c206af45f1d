// The attestation answers of GPU clouds, as evidence for stocktakes and dossiers. Such an answer
// has no serial number, site or time. See docs/spec/inventory.md.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/evidence/basis.h"
#include "daymark/evidence/cvm/answer.h"
#include "daymark/evidence/cvm/find_answer.h"
#include "daymark/inventory/stocktake/compare.h"

namespace daymark::stocktake {

/// A file with a `quote` may also have GPU reports, and its quote may be unreadable.
enum class CloudFile : unsigned char { none, quote, gpu_reports, collateral };

/// Recognises the file without verifying it.
[[nodiscard]] CloudFile cloud_file_of(ByteView content);

/// The device ID in the form of normal_serial. It names a GPU whose serial is unknown.
[[nodiscard]] std::string serial_from_key(const Digest& device);

struct CloudGpu {
  evidence::EvidenceVerdict report;  ///< Its `device` is set.
  evidence::Basis proof;             ///< It is undated.
  std::shared_ptr<const SignedMeasurements> measurements;
};

struct CloudAnswer {
  std::vector<std::string> files;  ///< The first has the quote.
  evidence::cvm::AnswerVerdict verdict;
  std::optional<Digest> nonce;  ///< The expected nonce, if a quote answers it.
  /// The distinct GPUs. It is empty unless the whole answer is genuine and answers that nonce.
  std::vector<CloudGpu> proved;

  [[nodiscard]] bool is_genuine() const { return verdict.verdict == evidence::Verdict::genuine; }
};

/// Collects answers and collateral in any order. It is not thread-safe.
class CloudAnswers {
 public:
  /// The files of one answer. They are valid until the next call of add.
  using Files = std::vector<evidence::NamedContent>;

  /// Uses the verifiers, reference values and revocation responses of `options`.
  explicit CloudAnswers(CompareOptions options) : options_(std::move(options)) {}

  /// Returns false, and ignores the file, if it is CloudFile::none.
  bool add(const std::string& name, ByteView content);

  /// A quote without GPUs is joined by the files of reports in its directory that share its nonce.
  /// Any other file of reports is returned alone, and is never genuine.
  [[nodiscard]] std::vector<Files> answers() const;

  [[nodiscard]] CloudAnswer verify(const Files& files, const std::optional<Digest>& nonce,
                                   UnixMillis as_of);

  /// The nonce is the challenge's `digest`. Collateral can only be fetched after the answer has
  /// arrived, so it may be valid at any time from the window's start until 30 days after `as_of`.
  [[nodiscard]] CloudAnswer verify(const Files& files, const Challenge& challenge,
                                   const Digest& digest, UnixMillis as_of);

 private:
  struct File {
    std::string name;
    std::vector<Byte> content;
    evidence::cvm::FoundAnswer found;
  };

  Outcome<void> verify_into(const Files& files, evidence::Question question, CloudAnswer& out);

  CompareOptions options_;
  std::optional<evidence::cvm::AnswerVerifier> own_verifier_;
  std::vector<File> quotes_;
  std::vector<File> reports_;
  evidence::cvm::Collateral collateral_;
};

/// One paragraph for each answer, with its verdict and unchecked parts, and one with their limits.
[[nodiscard]] std::vector<std::string> cloud_paragraphs(
    std::span<const std::shared_ptr<const CloudAnswer>> answers, Language language);

}  // namespace daymark::stocktake
