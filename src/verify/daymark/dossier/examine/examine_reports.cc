// Examines GPU reports, using the chains, reference values and OCSP responses in the evidence.
#include <algorithm>

#include "daymark/base/time.h"
#include "daymark/dossier/context_internal.h"
#include "daymark/dossier/errors.h"
#include "daymark/evidence/basis.h"
#include "daymark/evidence/errors.h"

namespace daymark::dossier::internal {

using evidence::EvidenceVerdict;

namespace {

/// A valid report does not count on its own, because nothing shows whose it is or how old it is.
Finding finding_of_report(Proof proof, Bearing bearing, Errc reason, Level level) {
  if (bearing == Bearing::proves)
    return finding_of(proof, Bearing::open, errc::dossier_unbound, level);
  return finding_of(proof, bearing, reason, level);
}

Bearing bearing_of(evidence::Finding finding) {
  if (finding == evidence::Finding::held) return Bearing::proves;
  return finding == evidence::Finding::failed ? Bearing::denies : Bearing::open;
}

}  // namespace

Bearing bearing_of_known(const evidence::Answer& known) {
  if (known.finding == evidence::Finding::held) return Bearing::proves;
  return evidence::contradicts_references(known) ? Bearing::denies : Bearing::open;
}

std::string words_of(const EvidenceVerdict& verdict) {
  if (!verdict.device) return {};
  std::string out = verdict.device->certified.model;
  if (!verdict.device->driver.empty()) out += ", driver " + verdict.device->driver;
  if (!verdict.device->vbios.empty()) out += ", VBIOS " + verdict.device->vbios;
  return out;
}

void add_device_findings(const EvidenceVerdict& verdict, FindingMerger& merger) {
  const std::string what = words_of(verdict);
  const Errc reason =
      verdict.genuine.reason.code == Errc{} ? verdict.reason.code : verdict.genuine.reason.code;
  // The report was malformed, so its signature was never checked.
  const bool unread = verdict.genuine.finding == evidence::Finding::not_judged;
  const Bearing genuine = unread ? Bearing::denies : bearing_of(verdict.genuine.finding);
  merger.add(finding_of_report(Proof::genuine, genuine, reason, verdict.level), what);
  if (genuine != Bearing::proves) return;
  const bool asked = verdict.known.finding != evidence::Finding::not_judged;
  const Errc known = asked ? verdict.known.reason.code : errc::dossier_no_references;
  merger.add(
      finding_of_report(Proof::firmware, bearing_of_known(verdict.known), known, verdict.level),
      what);
}

namespace {

using evidence::NamedContent;
using evidence::Question;

using Verdicts = std::vector<EvidenceVerdict>;

/// The most chains that are tried if the one beside a report does not match it.
constexpr std::size_t chains_tried = 64;
/// With more OCSP responses than this, most belong to other devices, so the command names none.
constexpr std::size_t answers_named_most = 16;

bool lacks_chain(const Verdicts& verdicts) {
  return std::ranges::any_of(verdicts, [](const EvidenceVerdict& one) {
    return one.reason.code == errc::evidence_chain_missing;
  });
}

bool all_held(const Verdicts& verdicts) {
  return std::ranges::all_of(verdicts, [](const EvidenceVerdict& one) {
    return one.genuine.finding == evidence::Finding::held;
  });
}

/// If the OCSP responses are inconclusive, the report is verified without them, with a remark.
bool is_open_on_revocation(const Verdicts& verdicts) {
  return std::ranges::any_of(verdicts, [](const EvidenceVerdict& one) {
    return one.genuine.finding == evidence::Finding::unknown && !one.revocation.empty();
  });
}

class ReportExaminer {
 public:
  ReportExaminer(const NamedContent& file, const Context& context)
      : file_(file), context_(context) {
    question_.as_of = context.options.as_of;
    question_.references = context.references;
    if (!context.answers.empty()) question_.answers = &context.answers;
  }

  Outcome<Verdicts> judge() {
    DAYMARK_TRY(Verdicts out, context_.verifier.verify(file_, question_));
    if (lacks_chain(out)) {
      DAYMARK_TRY(out, verify_with_chains(std::move(out)));
    }
    if (!is_open_on_revocation(out)) return out;
    for (const EvidenceVerdict& verdict : out) {
      if (verdict.genuine.finding == evidence::Finding::unknown)
        open_ = verdict.genuine.reason.code;
    }
    question_.answers = nullptr;
    return context_.verifier.verify(file_, question_);
  }

  static void name_references(const EvidenceVerdict& verdict, Exhibit& out) {
    for (const evidence::UsedReference& used : verdict.references) {
      const bool is_named = std::ranges::find(out.beside, used.file) != out.beside.end();
      if (!is_named) name_file(out, "--rim", used.file);
    }
  }

  void add_command(const Verdicts& verdicts, Exhibit& out) const {
    out.command = "daymark verify evidence " + shell_word(file_.name);
    if (chain_ != nullptr) name_file(out, "--chain", chain_->name);
    for (const EvidenceVerdict& verdict : verdicts)
      name_references(verdict, out);
    const SupportingFiles& answers = context_.all(FileKind::revocation);
    if (question_.answers != nullptr && answers.size() <= answers_named_most) {
      for (const SupportingFile& answer : answers)
        name_file(out, "--ocsp", answer.name);
    }
    out.command += " --as-of " + to_rfc3339(context_.options.as_of);
  }

  /// Why the OCSP responses are inconclusive; 0 if they are conclusive or there are none.
  [[nodiscard]] Errc open_revocation() const { return open_; }

 private:
  Outcome<Verdicts> with_chain(const SupportingFile& chain) {
    question_.chain = std::string(text_of(chain.content));
    return context_.verifier.verify(file_, question_);
  }

  bool fits(const Verdicts& verdicts) const {
    return all_held(verdicts) || is_open_on_revocation(verdicts);
  }

  /// Tries the chain beside the report, then the others. If none matches, returns the first result.
  Outcome<Verdicts> verify_with_chains(Verdicts without) {
    const SupportingFile* const meant = context_.beside(file_.name, FileKind::certificates);
    chain_ = meant;
    if (meant != nullptr) {
      DAYMARK_TRY(without, with_chain(*meant));
      if (fits(without)) return without;
    }
    const SupportingFiles& chains = context_.all(FileKind::certificates);
    for (const SupportingFile& chain :
         std::span(chains).first(std::min(chains.size(), chains_tried))) {
      DAYMARK_TRY(Verdicts out, with_chain(chain));
      if (!fits(out)) continue;
      chain_ = &chain;
      return out;
    }
    question_.chain = meant == nullptr ? "" : std::string(text_of(meant->content));
    return without;
  }

  const NamedContent& file_;
  const Context& context_;
  Question question_;
  const SupportingFile* chain_ = nullptr;
  Errc open_{};
};

}  // namespace

void examine_reports(const NamedContent& file, const Context& context, Exhibit& out) {
  ReportExaminer examiner(file, context);
  const auto verdicts = examiner.judge();
  if (!verdicts) {
    out.problem = verdicts.error().error.code;
    return;
  }
  FindingMerger merger;
  for (const EvidenceVerdict& verdict : *verdicts)
    add_device_findings(verdict, merger);
  if (const Errc open = examiner.open_revocation(); open != Errc{}) {
    merger.add(finding_of(Proof::genuine, Bearing::open, open), "");
  }
  out.findings = std::move(merger).finish();
  examiner.add_command(*verdicts, out);
}

}  // namespace daymark::dossier::internal
