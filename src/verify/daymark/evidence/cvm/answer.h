// One verdict on an answer to a request for attestation: its confidential VMs, its GPUs, and what
// binds them to each other and to the nonce. The weakest part decides.
#pragma once

#include <set>
#include <span>
#include <string>
#include <vector>

#include "daymark/evidence/cvm/quote_verdict.h"
#include "daymark/evidence/verify.h"

namespace daymark::evidence::cvm {

/// How a quote is linked to the reports of its GPUs.
enum class GpuLink : unsigned char {
  none,
  shared_nonce,  ///< Both answer one nonce. The GPUs could be in another machine.
  covered,       ///< The report data commits to the reports themselves.
};

struct VmVerdict {
  /// These cover the VM together with its GPUs.
  Verdict verdict = Verdict::refused;
  Error reason;
  QuoteVerdict quote;
  std::optional<EvidenceVerdict> tpm;  ///< The quote of Azure's virtual TPM.
  std::string_view layout;             ///< As in Binding.
  std::vector<Byte> nonce;             ///< It is empty if no known layout reveals it.
  std::vector<Fact> keys;              ///< The stated keys to which the quote commits.
  std::set<Digest> gpus;               ///< As in AnswerVerdict.
  GpuLink link = GpuLink::none;
};

struct AnswerVerdict {
  Verdict verdict = Verdict::genuine;
  Error reason;
  UnixMillis as_of;
  bool has_challenge = false;  ///< Otherwise, a genuine answer may be old.
  /// One for each device. A file without devices has one for each quote, or for itself.
  std::vector<EvidenceVerdict> items;
  std::vector<VmVerdict> vms;
  /// CertifiedDevice::device of each GPU that signed a report which was not refused.
  std::set<Digest> gpus;
  std::size_t device_reports = 0;
  std::vector<std::string> unchecked;  ///< Paths, as in EvidenceGroup::quote_path.
  std::set<Errc> notes;                ///< What the evidence does not show.

  /// The first of the worst findings gives the reason.
  void weigh(Verdict finding, Error cause);
  void add(EvidenceVerdict item);
  void add(AnswerVerdict other);
  /// If there are quotes, a report that belongs to none of them leaves the answer undecided.
  void require_quotes_for_all();
};

/// Thread-safe. It never uses the network.
class AnswerVerifier {
 public:
  /// Trusts the built-in roots. Errors: those of Verifier::create.
  [[nodiscard]] static Result<AnswerVerifier> create();

  /// For tests, which have their own roots.
  AnswerVerifier(Verifier others, NvidiaVerifier devices, VendorRoots roots)
      : others_(std::move(others)), devices_(std::move(devices)), roots_(std::move(roots)) {}

  /// `files` are one answer. If it has only one quote, and that has no GPUs, the reports in the
  /// other files belong to it. Evidence of any other kind is passed to Verifier.
  /// Errors: those of Verifier::verify.
  [[nodiscard]] Outcome<AnswerVerdict> verify(std::span<const NamedContent> files,
                                              const Question& question,
                                              const Collateral& collateral) const;

  [[nodiscard]] const Verifier& others() const { return others_; }

 private:
  Verifier others_;
  NvidiaVerifier devices_;
  VendorRoots roots_;
};

/// The items as in evidence::to_json, with the answer's "verdict" and "reason", and with "answer"
/// if it has VMs or devices. Without items, only those three members are printed.
[[nodiscard]] std::string to_json(const AnswerVerdict& answer);

/// One sentence that counts the VMs and GPUs, and says how they are linked.
[[nodiscard]] std::string summary_of(const AnswerVerdict& answer, Language language);

/// The verdict on the whole answer, if it says more than a single item, and then each part.
[[nodiscard]] std::string to_text(const AnswerVerdict& answer, Language language);

/// The items, the quotes, and the whole answer if no part explains its verdict. This is for to_ear.
[[nodiscard]] std::vector<EvidenceVerdict> parts_of(const AnswerVerdict& answer);

}  // namespace daymark::evidence::cvm
