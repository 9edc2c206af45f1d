// Examines the answers of GPU clouds, with the collateral in the evidence.
#include <algorithm>

#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/dossier/context_internal.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/examine/stocktakes_internal.h"
#include "daymark/dossier/phrases_internal.h"
#include "daymark/inventory/stocktake/errors.h"

namespace daymark::dossier::internal {

namespace {

using stocktake::CloudAnswer;

stocktake::CompareOptions cloud_options(const Context& context) {
  stocktake::CompareOptions out;
  out.reports = context.options.reports;
  out.cloud_verifier = context.options.cloud_verifier;
  out.references = context.references;
  if (!context.answers.empty()) out.revocation = &context.answers;
  return out;
}

/// Returns the serial that the key signed for, unless the dossier lists the GPU only by its key.
std::string name_of_key(const Digest& device, const evidence::DeviceHistory& history,
                        const Equipment& equipment) {
  const std::string key = stocktake::serial_from_key(device);
  const std::string* const serial = history.serial_of(device);
  return serial == nullptr || (equipment.is_asked(key) && !equipment.is_asked(*serial)) ? key
                                                                                        : *serial;
}

/// A missing GPU has signed nothing, so the key is taken from its name.
void replace_key_by_serial(stocktake::GpuResult& gpu, const evidence::DeviceHistory& history,
                           const Equipment& equipment) {
  constexpr std::size_t digits = 2 * sizeof(Digest);
  if (gpu.serial.empty() || gpu.serial.size() > digits) return;
  const auto key = from_hex_fixed<sizeof(Digest)>(std::string(digits - gpu.serial.size(), '0') +
                                                  ascii_lower(gpu.serial));
  if (key) gpu.serial = name_of_key(*key, history, equipment);
}

void add_cloud_notes(std::span<const std::shared_ptr<const CloudAnswer>> answers, Exhibit& out) {
  add_notes(out, [&](Language language) { return stocktake::cloud_paragraphs(answers, language); });
}

void add_proved_gpu(const stocktake::CloudGpu& gpu, const Context& context, Exhibit& out) {
  const evidence::CertifiedDevice& device = gpu.report.device->certified;
  const std::string name = name_of_key(device.device, context.history, context.equipment);
  const auto add = [&](Proof proof, Errc reason, const evidence::Basis& basis) {
    auto found = std::ranges::find(out.findings, reason, &Finding::reason);
    if (found == out.findings.end()) {
      found =
          out.findings.insert(found, finding_of(proof, Bearing::open, reason, gpu.report.level));
    }
    support(*found, {name}, basis);
  };
  if (context.equipment.is_other_chip(name, device.model.substr(0, device.model.find(' ')))) {
    return add(Proof::genuine, errc::stocktake_other_model,
               evidence::Basis::contradicted(evidence::Source::chip, {}));
  }
  add(Proof::genuine, gpu.report.genuine.reason.code, gpu.proof);
  const bool is_known = gpu.report.known.finding == evidence::Finding::held;
  add(Proof::firmware, is_known ? gpu.report.known.reason.code : errc::dossier_no_references,
      is_known ? gpu.proof : evidence::Basis::not_shown());
}

void add_cloud_findings(const CloudAnswer& answer, Context& context, Exhibit& out) {
  const evidence::cvm::AnswerVerdict& verdict = answer.verdict;
  if (verdict.verdict == evidence::Verdict::refused) {
    out.findings.push_back(finding_of(Proof::genuine, Bearing::denies, verdict.reason.code));
    return;
  }
  for (const Digest& gpu : verdict.gpus)
    context.equipment.add({name_of_key(gpu, context.history, context.equipment)});
  for (const stocktake::CloudGpu& gpu : answer.proved)
    add_proved_gpu(gpu, context, out);
  if (answer.is_genuine() && answer.nonce) {
    out.notes.push_back(
        phrase::trusted_nonce_note.format_all(sanitise(out.name), to_hex(*answer.nonce)));
  }
  if (!answer.proved.empty()) return;
  const Errc unused = verdict.gpus.empty() ? errc::dossier_other_chips : errc::dossier_unbound;
  out.findings.push_back(finding_of(Proof::genuine, Bearing::open,
                                    answer.is_genuine() ? unused : verdict.reason.code));
}

std::string cloud_command(const CloudAnswer& answer) {
  std::string out = "daymark verify evidence";
  for (const std::string& file : answer.files)
    out += " " + shell_word(file);
  if (answer.nonce) out += " --nonce " + to_hex(*answer.nonce);
  return out + " --collateral . --as-of " + to_rfc3339(answer.verdict.as_of);
}

}  // namespace

CloudExaminer::CloudExaminer(Context& context)
    : context_(context), cloud_(cloud_options(context)) {}

void CloudExaminer::take(const evidence::NamedContent& file, Exhibit& out) {
  if (cloud_.add(file.name, file.content)) exhibits_[file.name] = &out;
}

CloudAnswer CloudExaminer::verify_alone(const stocktake::CloudAnswers::Files& files) {
  for (const Digest& nonce : context_.reader.challenges) {
    // Otherwise, an answer would count without the date of its stocktake.
    if (context_.challenges.contains(nonce)) continue;
    CloudAnswer out = cloud_.verify(files, nonce, context_.options.as_of);
    if (out.nonce) return out;
  }
  return cloud_.verify(files, std::nullopt, context_.options.as_of);
}

void CloudExaminer::verify(Stocktakes& stocktakes) {
  for (const FileKind kind : collateral_kinds) {
    for (const SupportingFile& file : context_.all(kind))
      cloud_.add(file.name, file.content);
  }
  for (const stocktake::CloudAnswers::Files& files : cloud_.answers()) {
    const auto is_exhibit = [&](const auto& file) { return exhibits_.contains(file.name); };
    if (!std::ranges::all_of(files, is_exhibit)) continue;
    Exhibit& first = *exhibits_.at(files.front().name);
    if (first.kind != FileKind::cloud_answer) continue;
    const std::optional<CloudAnswer> taken = stocktakes.take(files, cloud_);
    const auto answer = std::make_shared<const CloudAnswer>(taken ? *taken : verify_alone(files));
    if (!taken) outside_stocktakes_.push_back(answer);
    first.command = cloud_command(*answer);
    for (const std::string& name : answer->files) {
      exhibits_.at(name)->kind = FileKind::cloud_answer;
      exhibits_.at(name)->verdict = evidence::name_of(answer->verdict.verdict);
    }
  }
}

void CloudExaminer::name_gpus() {
  // The hosts in one postponed stocktake can name the GPUs of a cloud in another.
  std::optional<evidence::DeviceHistory> keys;
  for (const auto& [result, exhibit] : context_.postponed_stocktakes)
    add_to_history(result, exhibit->name, keys ? *keys : keys.emplace(context_.history));
  for (auto& [result, exhibit] : context_.postponed_stocktakes) {
    for (stocktake::GpuResult& gpu : result.accelerators)
      replace_key_by_serial(gpu, *keys, context_.equipment);
  }
}

void CloudExaminer::finish() {
  for (const auto& [result, exhibit] : context_.postponed_stocktakes)
    add_cloud_notes(result.cloud_answers, *exhibit);
  for (const auto& answer : outside_stocktakes_) {
    Exhibit& exhibit = *exhibits_.at(answer->files.front());
    add_cloud_notes({&answer, 1}, exhibit);
    add_cloud_findings(*answer, context_, exhibit);
  }
}

}  // namespace daymark::dossier::internal
