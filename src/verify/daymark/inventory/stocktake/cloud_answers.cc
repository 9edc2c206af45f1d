#include "daymark/inventory/stocktake/cloud_answers.h"

#include <algorithm>
#include <functional>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/evidence/cvm/errors.h"
#include "daymark/evidence/nvidia/spdm_report.h"
#include "daymark/inventory/stocktake/phrases_internal.h"
#include "daymark/inventory/stocktake/signed_measurements.h"

namespace daymark::stocktake {

namespace {

namespace cvm = evidence::cvm;

/// Returns the GPU reports that can be parsed.
std::vector<evidence::NvidiaEvidence> gpu_reports_in(const cvm::FoundAnswer& found) {
  std::vector<evidence::NvidiaEvidence> out;
  for (const cvm::EvidenceGroup& group : found.groups) {
    for (const cvm::DeviceReport& device : group.devices)
      if (device.item && evidence::parse_report(device.item->report)) out.push_back(*device.item);
  }
  return out;
}

bool has_unreadable_quote(const Result<cvm::FoundAnswer>& found, ByteView content) {
  // A field that is just called "quote" may be a quotation, or a TPM quote.
  const auto is_claimed = [](const cvm::EvidenceGroup& one) {
    return !one.quote_path.empty() && (!one.devices.empty() || !one.quote_path.ends_with(".quote"));
  };
  constexpr auto nvidia = evidence::EvidenceKind::nvidia;
  return (found ? std::ranges::any_of(found->groups, is_claimed)
                : text_of(content).contains("_quote\"")) &&
         evidence::kind_of(content).value_or(nvidia) == nvidia;
}

CloudFile evidence_kind_of(const Result<cvm::FoundAnswer>& found, ByteView content) {
  if ((found && found->has_quote()) || has_unreadable_quote(found, content))
    return CloudFile::quote;
  return found && !gpu_reports_in(*found).empty() ? CloudFile::gpu_reports : CloudFile::none;
}

bool shares_nonce(const cvm::FoundAnswer& quote, const cvm::FoundAnswer& reports) {
  if (quote.groups.size() != 1 || !quote.groups.front().devices.empty()) return false;
  return std::ranges::any_of(gpu_reports_in(reports), [&](const evidence::NvidiaEvidence& one) {
    const auto nonce = evidence::parse_report(one.report)->requester_nonce;
    return nonce != evidence::SpdmNonce{} &&
           text_of(quote.groups.front().quote).contains(text_of(nonce));
  });
}

std::string_view directory_part(std::string_view name) {
  return name.substr(0, name.rfind('/') + 1);
}

/// NVIDIA's files may be meant for other GPUs of the same audit. Returns whether it removed any.
bool remove_unrelated(const cvm::AnswerVerdict& verdict, evidence::Question& question,
                      cvm::Collateral& collateral) {
  using enum evidence::Finding;
  bool is_open = false;
  bool has_unusable_references = false;
  for (const evidence::EvidenceVerdict& one : verdict.items) {
    if (!one.device) continue;
    if (evidence::contradicts_references(one.known)) return false;
    is_open |= one.genuine.finding == unknown || one.known.finding == unknown;
    has_unusable_references |= one.known.finding == failed || one.known.finding == unknown;
  }
  if (is_open && verdict.verdict == evidence::Verdict::undecided &&
      (question.answers != nullptr || !collateral.nvidia_ocsp.empty())) {
    question.answers = nullptr;
    collateral.nvidia_ocsp.clear();
    return true;
  }
  if (!has_unusable_references ||
      (question.references.empty() && collateral.nvidia_references.empty()))
    return false;
  question.references = {};
  collateral.nvidia_references.clear();
  return true;
}

Digest signer_of_item(const evidence::EvidenceVerdict& item) {
  return item.device ? item.device->certified.device : Digest{};
}

/// Only check_report can construct a proof. The verdict has already bound each report's own nonce,
/// which some clouds derive, to the expected one.
Result<std::vector<CloudGpu>> prove_gpus(const CloudAnswers::Files& files,
                                         const cvm::AnswerVerdict& verdict,
                                         const evidence::NvidiaVerifier& verifier) {
  std::vector<CloudGpu> out;
  std::set<Digest> left = verdict.gpus;
  for (const evidence::NamedContent& file : files) {
    DAYMARK_TRY(const cvm::FoundAnswer found, cvm::find_answer(file.name, file.content));
    for (const evidence::NvidiaEvidence& one : gpu_reports_in(found)) {
      DAYMARK_TRY(const evidence::SpdmReport report, evidence::parse_report(one.report));
      const auto nonce = report.requester_nonce;
      const evidence::CheckedReport checked = check_report(verifier, one, {nonce, verdict.as_of});
      if (checked.basis.shown() == 0) return fail(checked.verdict.reason);
      const evidence::GenuineDevice& device = *checked.verdict.device;
      if (left.erase(device.certified.device) == 0) continue;
      const auto item = std::ranges::find(verdict.items, device.certified.device, signer_of_item);
      out.push_back({*item, checked.basis,
                     std::make_shared<const SignedMeasurements>(measurements_of(device, report))});
    }
  }
  return out;
}

bool lacks_current_collateral(const CloudAnswer& answer) {
  return answer.verdict.reason.code == errc::collateral_not_current;
}

std::string cloud_paragraph(const CloudAnswer& answer, Language language) {
  constexpr std::size_t paths_max = 32;
  constexpr std::array headlines{phrase::cloud_genuine, phrase::cloud_refused,
                                 phrase::cloud_undecided};
  const cvm::AnswerVerdict& verdict = answer.verdict;
  std::string out = headlines.at(static_cast<std::size_t>(verdict.verdict))
                        .format(language, fmt::format("{}", fmt::join(answer.files, ", ")),
                                evidence::minute_in_words(verdict.as_of));
  out += phrase::next_sentence.format(language, sentence(verdict.reason.code, language));
  out += phrase::next_sentence.format(language, cvm::summary_of(verdict, language));
  std::vector<std::string> paths = verdict.unchecked;
  if (paths.size() > paths_max) {
    paths.resize(paths_max);
    paths.back() = "…";
  }
  if (!paths.empty())
    out += phrase::cloud_unchecked.format(language, fmt::format("{}", fmt::join(paths, ", ")));
  return sanitise(out);
}

}  // namespace

CloudFile cloud_file_of(ByteView content) {
  if (content.empty() || content.size() > evidence::evidence_file_max) return CloudFile::none;
  const CloudFile kind = evidence_kind_of(cvm::find_answer("file", content), content);
  return kind == CloudFile::none && cvm::Collateral().add({}, content) ? CloudFile::collateral
                                                                       : kind;
}

std::string serial_from_key(const Digest& device) {
  return normal_serial(to_hex(device));
}

bool CloudAnswers::add(const std::string& name, ByteView content) {
  const Result<cvm::FoundAnswer> found = cvm::find_answer(name, content);
  const CloudFile kind = evidence_kind_of(found, content);
  if (kind == CloudFile::none)
    return collateral_.add(name, content, cvm::CollateralSource::collection).has_value();
  (kind == CloudFile::quote ? quotes_ : reports_)
      .push_back({name, {content.begin(), content.end()}, found.value_or(cvm::FoundAnswer())});
  return true;
}

std::vector<CloudAnswers::Files> CloudAnswers::answers() const {
  std::vector<Files> out;
  std::set<const File*> joined;
  for (const File& quote : quotes_) {
    Files& files = out.emplace_back();
    files.push_back({quote.name, quote.content});
    std::set<std::string_view> contents;
    for (const File& one : reports_) {
      if (directory_part(one.name) != directory_part(quote.name) ||
          !shares_nonce(quote.found, one.found))
        continue;
      joined.insert(&one);
      // A copy of a file must not look like a GPU that is presented twice.
      if (contents.insert(text_of(one.content)).second) files.push_back({one.name, one.content});
    }
  }
  for (const File& one : reports_)
    if (!joined.contains(&one)) out.emplace_back().push_back({one.name, one.content});
  std::ranges::stable_sort(out, {}, [](const Files& one) { return one.front().name; });
  return out;
}

Outcome<void> CloudAnswers::verify_into(const Files& files, evidence::Question question,
                                        CloudAnswer& out) {
  if (options_.cloud_verifier == nullptr && !own_verifier_) {
    DAYMARK_TRY(own_verifier_, cvm::AnswerVerifier::create());
  }
  const cvm::AnswerVerifier& verifier = own_verifier_ ? *own_verifier_ : *options_.cloud_verifier;
  cvm::Collateral collateral = collateral_;
  for (bool is_open = true; is_open;
       is_open = remove_unrelated(out.verdict, question, collateral)) {
    DAYMARK_TRY(out.verdict, verifier.verify(files, question, collateral));
  }
  if (out.verdict.vms.empty()) return refuse(errc::note_no_vm, {});
  if (!question.challenge) return {};
  const std::vector<Byte>& nonce = question.challenge->bytes();
  if (out.is_genuine() || std::ranges::count(out.verdict.vms, nonce, &cvm::VmVerdict::nonce) > 0)
    out.nonce = array_of<sizeof(Digest)>(nonce);
  if (!out.is_genuine()) return {};
  DAYMARK_TRY(const evidence::NvidiaVerifier built_in, evidence::NvidiaVerifier::create());
  const bool is_test_root = options_.cloud_verifier != nullptr && options_.reports != nullptr;
  DAYMARK_TRY(out.proved,
              prove_gpus(files, out.verdict, is_test_root ? *options_.reports : built_in));
  return {};
}

CloudAnswer CloudAnswers::verify(const Files& files, const std::optional<Digest>& nonce,
                                 UnixMillis as_of) {
  evidence::Question question;
  question.as_of = as_of;
  question.references = options_.references;
  question.answers = options_.revocation;
  if (nonce) question.challenge = *evidence::Challenge::of(*nonce);
  CloudAnswer out;
  out.verdict.as_of = as_of;
  for (const evidence::NamedContent& file : files)
    out.files.push_back(file.name);
  if (const auto done = verify_into(files, std::move(question), out); !done)
    out.verdict.weigh(evidence::Verdict::undecided, done.error().error);
  return out;
}

CloudAnswer CloudAnswers::verify(const Files& files, const Challenge& challenge,
                                 const Digest& digest, UnixMillis as_of) {
  constexpr std::size_t times_max = 32;
  CloudAnswer out = verify(files, digest, as_of);
  if (!lacks_current_collateral(out) || as_of > challenge.until) return out;
  // The newest collateral comes first, because it knows of the most vulnerabilities.
  std::set<UnixMillis, std::greater<>> times;
  const auto add_time = [&](const auto& document) {
    if (document.valid_from <= as_of + hours(std::int64_t{24} * 30))
      times.insert(std::max(document.valid_from, challenge.from));
    if (times.size() > times_max) times.erase(std::prev(times.end()));
  };
  std::ranges::for_each(collateral_.platforms, add_time);
  std::ranges::for_each(collateral_.enclaves, add_time);
  std::ranges::for_each(collateral_.revocation_lists, add_time);
  for (const UnixMillis time : times) {
    CloudAnswer other = verify(files, digest, time);
    if (!lacks_current_collateral(other)) return other;
  }
  return out;
}

std::vector<std::string> cloud_paragraphs(
    std::span<const std::shared_ptr<const CloudAnswer>> answers, Language language) {
  std::vector<std::string> out;
  std::set<Errc> notes;
  for (const auto& one : answers) {
    out.push_back(cloud_paragraph(*one, language));
    if (one->verdict.verdict != evidence::Verdict::refused)
      notes.insert(one->verdict.notes.begin(), one->verdict.notes.end());
  }
  if (!notes.empty()) out.push_back(phrase::cloud_limits.format(language));
  for (const Errc note : notes)
    out.back() += phrase::next_sentence.format(language, sentence(note, language));
  return out;
}

}  // namespace daymark::stocktake
