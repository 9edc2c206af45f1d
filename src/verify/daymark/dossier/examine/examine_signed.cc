// Examines signed evidence from TPMs, hosts, tokens and governors. No GPU signed it for this
// dossier, so it counts as reported at best.

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/dossier/context_internal.h"
#include "daymark/dossier/errors.h"
#include "daymark/evidence/host_identity.h"
#include "daymark/evidence/models/model_signing.h"
#include "daymark/inventory/stocktake/errors.h"

namespace daymark::dossier::internal {
namespace {

using evidence::EvidenceVerdict;
using evidence::NamedContent;
using evidence::Question;

/// Verifies a file without a key and, if that is undecided, with each trusted key. A key that does
/// not match is no contradiction, because another key may have signed the file.
class KeySearch {
 public:
  using Use = bool (*)(const TrustedKey& key, Question& question);

  KeySearch(const NamedContent& file, const Context& context, Question question)
      : file_(file), context_(context), question_(std::move(question)) {}

  /// Errors: those of the verifier.
  Outcome<EvidenceVerdict> judge(Use use) {
    DAYMARK_TRY(EvidenceVerdict by_itself, judge_once());
    if (by_itself.verdict != evidence::Verdict::undecided) return by_itself;
    for (const TrustedKey& key : context_.options.trust.keys) {
      if (!use(key, question_)) continue;
      auto out = judge_once();
      if (!out || out->verdict != evidence::Verdict::genuine) continue;
      key_ = &key;
      return out;
    }
    return by_itself;
  }

  /// The key that verified the file, or null.
  [[nodiscard]] const TrustedKey* key() const { return key_; }

 private:
  Outcome<EvidenceVerdict> judge_once() {
    DAYMARK_TRY(auto verdicts, context_.verifier.verify(file_, question_));
    return std::move(verdicts.front());
  }

  const NamedContent& file_;
  const Context& context_;
  Question question_;
  const TrustedKey* key_ = nullptr;
};

bool use_tpm_key(const TrustedKey& key, Question& question) {
  question.tpm.key = key.content;
  return true;
}

bool use_verifying_key(const TrustedKey& key, Question& question) {
  const auto read = evidence::VerifyingKey::from_text(text_of(key.content));
  if (read) question.key = *read;
  return read.has_value();
}

Question question_at(const Context& context) {
  Question out;
  out.as_of = context.options.as_of;
  return out;
}

Bearing bearing_of_signed(evidence::Verdict verdict) {
  if (verdict == evidence::Verdict::genuine) return Bearing::declares;
  return verdict == evidence::Verdict::refused ? Bearing::denies : Bearing::open;
}

/// Adds the signature, PCR values and event log that are beside a raw statement.
void add_tpm_parts(const std::string& name, const Context& context, Question& question,
                   Exhibit& out) {
  const auto take = [&](FileKind kind, std::string_view option, auto& target) {
    const SupportingFile* const part = context.beside(name, kind);
    if (part == nullptr) return;
    target = part->content;
    name_file(out, option, part->name);
  };
  take(FileKind::tpm_signature, "--signature", question.tpm_parts.signature);
  take(FileKind::tpm_values, "--pcrs", question.tpm_parts.pcrs);
  take(FileKind::boot_log, "--event-log", question.tpm_parts.log);
}

void finish(const Outcome<EvidenceVerdict>& verdict, Proof proof, const KeySearch& trial,
            const Serials& serials, Exhibit& out) {
  if (!verdict) {
    out.problem = verdict.error().error.code;
    return;
  }
  Finding finding =
      finding_of(proof, bearing_of_signed(verdict->verdict), verdict->reason.code, verdict->level);
  finding.words = in_every_language(words_of(*verdict));
  if (finding.bearing == Bearing::declares) {
    const auto source =
        proof == Proof::host ? evidence::Source::host : evidence::Source::third_party;
    support(finding, serials, evidence::Basis::reported(source, verdict->level, {}));
    if (trial.key() != nullptr) finding.by = trial.key()->file;
  }
  out.findings.push_back(std::move(finding));
  if (trial.key() == nullptr) return;
  name_file(out, proof == Proof::host ? "--ak" : "--signer", trial.key()->file);
}

std::string described(const evidence::HostDescription& host) {
  WordCount products;
  for (const evidence::ReportedDevice& device : host.devices)
    products.add(device.product);
  return (host.host.empty() ? "" : host.host + ": ") + products.text() + ", driver " + host.driver;
}

/// Returns the GPUs whose reported model agrees with the submitter's list.
Serials add_described(const evidence::HostDescription& host, Equipment& equipment, Exhibit& out) {
  Serials all;
  Serials matching;
  for (const evidence::ReportedDevice& device : host.devices) {
    const std::string& name = *all.insert(name_of_accelerator(device.serial, device.uuid)).first;
    if (!equipment.is_other_model(name, device.product)) matching.insert(name);
  }
  equipment.add_host(host.host, all);
  if (matching.size() < all.size()) {
    out.findings.push_back(
        finding_of(Proof::genuine, Bearing::denies, errc::stocktake_stated_model));
    out.findings.back().words = in_every_language(described(host));
  }
  return matching;
}

}  // namespace

void examine_tpm(const NamedContent& file, const Context& context, Exhibit& out) {
  out.command = "daymark verify evidence " + shell_word(file.name);
  Question question = question_at(context);
  add_tpm_parts(file.name, context, question, out);
  KeySearch trial(file, context, std::move(question));
  const auto verdict = trial.judge(use_tpm_key);
  finish(verdict, Proof::host, trial, context.equipment.in_host(""), out);
}

void examine_host_description(const NamedContent& file, Context& context, Exhibit& out) {
  out.command = "daymark verify evidence " + shell_word(file.name);
  Question question = question_at(context);
  if (const SupportingFile* const quote = context.beside(file.name, FileKind::tpm_statement)) {
    question.tpm_parts.quote = quote->content;
    name_file(out, "--quote", quote->name);
    add_tpm_parts(quote->name, context, question, out);
  }
  KeySearch trial(file, context, std::move(question));
  const auto verdict = trial.judge(use_tpm_key);
  if (!verdict) {
    out.problem = verdict.error().error.code;
    return;
  }
  // A GPU never signs a host description, so it proves nothing.
  const bool refused = verdict->verdict == evidence::Verdict::refused;
  Finding finding = finding_of(Proof::genuine, refused ? Bearing::denies : Bearing::declares,
                               verdict->reason.code, verdict->level);
  if (const auto host = evidence::parse_host_description(file.content)) {
    const Serials serials = add_described(*host, context.equipment, out);
    finding.words = in_every_language(described(*host));
    finding.by = host->host;
    const auto basis = evidence::Basis::reported(evidence::Source::host, verdict->level, {});
    if (!refused) support(finding, serials, basis);
  }
  out.findings.push_back(std::move(finding));
  if (trial.key() != nullptr) name_file(out, "--ak", trial.key()->file);
}

void examine_token(const NamedContent& file, const Context& context, Exhibit& out) {
  out.command = "daymark verify evidence " + shell_word(file.name);
  KeySearch trial(file, context, question_at(context));
  const auto verdict = trial.judge(use_verifying_key);
  // A CoRIM contains reference values, not evidence.
  if (verdict && verdict->kind == "corim") return;
  // A token contains no serial.
  finish(verdict, Proof::genuine, trial, {unnamed_accelerator}, out);
}

void examine_governor(const NamedContent& file, const Context& context, Exhibit& out) {
  out.command = "daymark verify evidence " + shell_word(file.name);
  Question question = question_at(context);
  question.references = context.references;
  Outcome<std::vector<EvidenceVerdict>> verdicts = context.verifier.verify(file, question);
  for (const ChipId& chip : context.chips) {
    question.governor.chip = chip;
    auto known = context.verifier.verify(file, question);
    if (!known || known->front().genuine.finding != evidence::Finding::held) continue;
    verdicts = std::move(known);
    out.command += " --gpu " + to_hex(chip.view());
    break;
  }
  if (!verdicts) {
    out.problem = verdicts.error().error.code;
    return;
  }
  const EvidenceVerdict& whole = verdicts->front();
  if (whole.genuine.finding == evidence::Finding::failed) out.problem = whole.reason.code;
  FindingMerger merger;
  for (const EvidenceVerdict& part : whole.submodules) {
    if (part.kind == "nvidia-spdm") add_device_findings(part, merger);
  }
  out.findings = std::move(merger).finish();
}

void examine_model(const evidence::NamedContent& file, const Context& context, Exhibit& out) {
  for (const TrustedKey& key : context.options.trust.keys) {
    const auto read = evidence::VerifyingKey::from_text(text_of(key.content));
    if (!read) continue;
    evidence::ModelTrust trust;
    trust.key = *read;
    trust.as_of = context.options.as_of;
    const auto signed_model = evidence::verify_model_bundle(text_of(file.content), trust);
    if (!signed_model) continue;
    const evidence::ModelStatement& model = signed_model->statement();
    Finding finding =
        finding_of(Proof::model, Bearing::declares, errc::dossier_model, Level::host_signed);
    finding.words = in_every_language(fmt::format("{}: {}, SHA-256 {}", model.name,
                                                  model.resources.size(), to_hex(model.digest)));
    support(finding, context.equipment.subject(),
            evidence::Basis::reported(evidence::Source::third_party, Level::host_signed, {}));
    out.findings.push_back(std::move(finding));
    out.command = "daymark verify model MODEL --model-signature " + shell_word(file.name);
    name_file(out, "--signer", key.file);
    return;
  }
  out.findings.push_back(finding_of(Proof::model, Bearing::open, errc::dossier_unchecked));
}

}  // namespace daymark::dossier::internal
