#include "daymark/dossier/examination.h"

#include <algorithm>

#include "daymark/base/errors.h"
#include "daymark/crypto/ports.h"
#include "daymark/dossier/context_internal.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/examine/stocktakes_internal.h"
#include "daymark/dossier/exhibit.h"
#include "daymark/dossier/phrases_internal.h"
#include "daymark/dossier/subject_internal.h"
#include "daymark/evidence/device_history.h"
#include "daymark/inventory/stocktake/errors.h"

namespace daymark::dossier {
namespace {

using evidence::DeviceClaim;

bool is_history(const evidence::DeviceHistory& history, const std::string& file, Proof proof,
                const Support& one) {
  // The declared location is that of today, and a GPU may have been moved there.
  if (proof == Proof::place) return history.is_superseded(one.serial, DeviceClaim::place, file);
  if (one.basis->strength() == evidence::Strength::contradicted) return false;
  if (proof == Proof::firmware)
    return history.is_superseded(one.serial, DeviceClaim::firmware, file);
  // A device stays genuine, but a later answer can settle a difference about it.
  const bool can_change =
      proof == Proof::stocktake || (proof == Proof::genuine && one.basis->is_adverse());
  return can_change && history.is_superseded(one.serial, DeviceClaim::identity, file);
}

template <class Predicate>
void withdraw_supports(Finding& finding, Errc reason, const Predicate& is_withdrawn) {
  const auto is_adverse = [](const Support& one) { return one.basis->is_adverse(); };
  const bool is_invalid =
      finding.bearing == Bearing::denies && std::ranges::none_of(finding.supports, is_adverse);
  if (std::erase_if(finding.supports, is_withdrawn) == 0) return;
  if (is_invalid || std::ranges::any_of(finding.supports, is_adverse)) return;
  finding.bearing = Bearing::open;
  finding.reason = reason;
}

/// A measurement that ruled out the declared location stays on the cover after it is cleared.
void note_cleared_place(const evidence::DeviceHistory& history, const Finding& finding,
                        Exhibit& exhibit) {
  const auto count = std::ranges::count_if(finding.supports, [&](const Support& one) {
    return one.basis->is_adverse() && is_history(history, exhibit.name, Proof::place, one);
  });
  if (count == 0) return;
  exhibit.notes.push_back(phrase::cleared_place_note.format_all(
      evidence::minute_in_words(finding.as_of), count, finding.words, count == 1 ? "" : "s",
      count == 1 ? "was" : "were"));
}

void add_replaced_keys(const evidence::DeviceHistory& history, Exhibit& exhibit) {
  Finding replaced = finding_of(Proof::stocktake, Bearing::denies, errc::stocktake_replaced);
  for (const Finding& finding : exhibit.findings) {
    if (finding.proof != Proof::stocktake) continue;
    for (const Support& one : finding.supports) {
      if (!history.has_unreported_key(one.serial, exhibit.name)) continue;
      internal::support(replaced, {one.serial},
                        evidence::Basis::differs(evidence::Source::host, one.basis->time()));
    }
  }
  if (!replaced.supports.empty()) exhibit.findings.push_back(std::move(replaced));
}

/// Turns the contradictions that precede a declared move into differences.
void add_declared_moves(const evidence::DeviceHistory& history, Exhibit& exhibit) {
  std::vector<Finding> moves;
  for (Finding& finding : exhibit.findings) {
    if (finding.proof != Proof::place) continue;
    Finding moved = finding_of(Proof::place, Bearing::denies, errc::dossier_declared_move);
    moved.words = finding.words;
    withdraw_supports(finding, errc::dossier_superseded, [&](const Support& one) {
      if (!one.basis->is_adverse() || !history.has_declared_move(one.serial, exhibit.name))
        return false;
      internal::support(moved, {one.serial},
                        evidence::Basis::differs(evidence::Source::host, one.basis->time()));
      return true;
    });
    if (!moved.supports.empty()) moves.push_back(std::move(moved));
  }
  exhibit.findings.insert(exhibit.findings.end(), moves.begin(), moves.end());
}

/// An answer with the wrong time is probably due to a wrong clock, so repeating the whole stocktake
/// clears it.
void settle_mistimed_answers(Exhibit& exhibit) {
  const auto count = std::ranges::find(exhibit.findings, Proof::stocktake, &Finding::proof);
  if (count == exhibit.findings.end() || count->reason != errc::dossier_superseded ||
      !count->supports.empty())
    return;
  for (Finding& one : exhibit.findings) {
    if (one.reason == errc::stocktake_early || one.reason == errc::stocktake_late)
      one.bearing = Bearing::open;
  }
}

/// If a device's key later signs for a new serial, an adverse location applies to that serial too.
void follow_relabelled_keys(const evidence::DeviceHistory& history, Exhibit& exhibit) {
  for (Finding& finding : exhibit.findings) {
    if (finding.proof != Proof::place) continue;
    std::vector<Support> moved;
    for (const Support& one : finding.supports) {
      const std::string* const later = history.later_serial(one.serial, exhibit.name);
      if (later != nullptr && one.basis->is_adverse() &&
          !is_history(history, exhibit.name, Proof::place, one))
        moved.push_back({*later, one.basis});
    }
    finding.supports.insert(finding.supports.end(), moved.begin(), moved.end());
  }
}

/// A finding stays listed when it no longer counts, and its reason says why.
void apply_history(const evidence::DeviceHistory& history, Exhibit& exhibit) {
  Finding relabelled = finding_of(Proof::stocktake, Bearing::denies, errc::dossier_other_serial);
  for (Finding& finding : exhibit.findings) {
    if (finding.proof == Proof::place) note_cleared_place(history, finding, exhibit);
    withdraw_supports(finding, errc::dossier_superseded, [&](const Support& one) {
      return is_history(history, exhibit.name, finding.proof, one);
    });
    withdraw_supports(finding, errc::dossier_other_serial, [&](const Support& one) {
      if (one.basis->shown() == 0 || !history.is_relabelled(one.serial, exhibit.name)) return false;
      const auto differs = evidence::Basis::differs(evidence::Source::host, one.basis->time());
      if (finding.proof == Proof::stocktake) internal::support(relabelled, {one.serial}, differs);
      return true;
    });
  }
  settle_mistimed_answers(exhibit);
  add_replaced_keys(history, exhibit);
  add_declared_moves(history, exhibit);
  if (relabelled.supports.empty()) return;
  std::erase_if(exhibit.findings, [&](const Finding& one) {
    return one.proof == relabelled.proof && one.reason == relabelled.reason && one.supports.empty();
  });
  exhibit.findings.push_back(std::move(relabelled));
}

using evidence::NamedContent;
using internal::Context;

/// Small files that stay in memory, because they are needed to verify others.
constexpr std::array<FileKind, 10> supporting_kinds{
    FileKind::references,    FileKind::certificates,        FileKind::revocation,
    FileKind::tpm_statement, FileKind::tpm_signature,       FileKind::tpm_values,
    FileKind::boot_log,      FileKind::stocktake_challenge, FileKind::stocktake_list,
    FileKind::collateral};

Outcome<internal::ParsedOptionFiles> parse_option_files(const OptionFiles& files) {
  internal::ParsedOptionFiles out;
  if (const auto& root = files.simulation_root) {
    DAYMARK_TRY(auto chains,
                about(evidence::ChainVerifier::create(text_of(root->content)), root->file));
    out.simulation.emplace(std::move(chains));
  }
  if (const auto& root = files.ascend_root) {
    DAYMARK_TRY(out.ascend_roots, about(evidence::AscendRoots::parse(root->content), root->file));
  }
  if (const auto& list = files.allow) {
    DAYMARK_TRY(out.allowed,
                egress::parse_allow_list(std::string(text_of(list->content)), list->file));
  }
  return out;
}

/// A stocktake of some of the dossier's GPUs needs no remarks about its other GPUs.
void drop_other_gpus(std::vector<Finding>& findings) {
  const auto is_other = [](const Finding& one) { return one.reason == errc::dossier_other_chips; };
  const auto count = std::ranges::find(findings, Proof::stocktake, &Finding::proof);
  if (count != findings.end() && !is_other(*count)) std::erase_if(findings, is_other);
}

class Examination {
 public:
  Examination(const Folder& folder, const ExamineOptions& options,
              const evidence::Verifier& verifier, const internal::ParsedOptionFiles& given)
      : folder_(folder),
        context_{options,
                 verifier,
                 {},
                 {},
                 {},
                 options.trust.chips,
                 {},
                 internal::Equipment(options),
                 internal::FirmwareFindings(options),
                 given,
                 evidence::DeviceHistory(options.as_of),
                 internal::reader_choices_of(options)} {}

  internal::Examined run() {
    // The page must be the same whether or not the files of options are in the directory.
    std::vector<std::string> names = folder_.files;
    for (const auto& [option, given] : context_.options.files.by_option())
      std::erase(names, given.file);
    for (const std::string& name : names)
      out_.push_back(identify(name));
    read_supporting_files();
    // These files name the GPUs and their hosts. Bundles also determine which GPUs are trusted.
    examine_all(FileKind::bundle, internal::examine_bundle);
    examine_all(FileKind::host_description, internal::examine_host_description);
    examine_stocktakes_and_clouds();
    each(FileKind::measurement_list, [&](const NamedContent& file, Exhibit& out) {
      context_.firmware.add_list(file.content, out);
    });
    context_.firmware.finish();
    examine_all(FileKind::host_audit, internal::examine_host_audit);
    // These files apply to the GPUs that the files above have named.
    examine_all(FileKind::usage, internal::examine_usage);
    examine_all(FileKind::device_evidence, internal::examine_reports);
    examine_all(FileKind::tpm_statement, internal::examine_tpm);
    each(FileKind::cloud_answer,
         [&](const NamedContent& file, Exhibit& out) { examine_virtual_tpm(file, out); });
    examine_all(FileKind::token, internal::examine_token);
    examine_all(FileKind::governor, internal::examine_governor);
    examine_all(FileKind::outflow, internal::examine_egress);
    examine_all(FileKind::model_signature, internal::examine_model);
    examine_all(FileKind::charter, internal::examine_charter);
    internal::Serials subject = context_.equipment.subject();
    for (Exhibit& exhibit : out_) {
      follow_relabelled_keys(context_.history, exhibit);
      for (Finding& finding : exhibit.findings)
        internal::restrict_to_dossier(finding, subject, context_.options);
      drop_other_gpus(exhibit.findings);
      apply_history(context_.history, exhibit);
    }
    return {std::move(out_), std::move(subject)};
  }

 private:
  void examine_stocktakes_and_clouds() {
    examine_all(FileKind::stocktake_record, internal::examine_stocktake_record);
    internal::Stocktakes stocktakes(context_);
    each(FileKind::stocktake_answer,
         [&](const NamedContent& file, Exhibit& out) { stocktakes.take(file, out); });
    internal::CloudExaminer cloud(context_);
    if (std::ranges::count(out_, FileKind::cloud_answer, &Exhibit::kind) > 0) {
      for (const FileKind kind : {FileKind::cloud_answer, FileKind::device_evidence})
        each(kind, [&](const NamedContent& file, Exhibit& out) { cloud.take(file, out); });
      cloud.verify(stocktakes);
    }
    std::move(stocktakes).finish(out_);
    cloud.name_gpus();
    add_postponed_stocktakes(context_);
    cloud.finish();
    exclude_later_stocktakes(context_);
  }

  /// Azure's answer is also a TPM's statement about the boot.
  void examine_virtual_tpm(const NamedContent& file, Exhibit& out) const {
    if (evidence::kind_of(file.content) != evidence::EvidenceKind::tpm) return;
    Exhibit tpm;
    tpm.name = out.name;
    internal::examine_tpm(file, context_, tpm);
    out.findings.insert(out.findings.end(), tpm.findings.begin(), tpm.findings.end());
  }

  Exhibit identify(const std::string& name) {
    Exhibit out;
    out.name = name;
    auto content = folder_.read(name);
    if (!content) {
      out.problem = content.error().error.code;
      return out;
    }
    out.sha256 = crypto::sha256(*content);
    out.size = content->size();
    out.kind = recognise(*content);
    if (content->empty()) {
      out.problem = errc::dossier_file_empty;
      // A record that cannot be read must be reported, or older evidence would count unnoticed.
      if (name.ends_with(".record")) out.kind = FileKind::stocktake_record;
      if (name.ends_with(".bundle")) out.kind = FileKind::bundle;
    }
    if (out.kind == FileKind::secret_key) out.problem = errc::dossier_secret;
    if (std::ranges::find(supporting_kinds, out.kind) != supporting_kinds.end()) {
      context_.parts[out.kind].emplace_back(name, *std::move(content));
    }
    return out;
  }

  void read_supporting_files() {
    for (const internal::SupportingFile& one : context_.all(FileKind::references)) {
      auto rim = context_.verifier.references().verify(one.content);
      if (!rim) exhibit(one.name).problem = rim.error().code;
      context_.references.push_back({one.name, std::move(rim)});
    }
    for (const internal::SupportingFile& one : context_.all(FileKind::revocation)) {
      const auto added = context_.answers.add(one.content);
      if (!added) exhibit(one.name).problem = added.error().code;
    }
  }

  Exhibit& exhibit(const std::string& name) {
    return *std::ranges::find(out_, name, &Exhibit::name);
  }

  template <class Examiner>
  void examine_all(FileKind kind, Examiner examiner) {
    each(kind, [&](const NamedContent& file, Exhibit& out) { examiner(file, context_, out); });
  }

  template <class Work>
  void each(FileKind kind, Work work) {
    for (Exhibit& one : out_) {
      if (one.kind != kind) continue;
      const auto content = folder_.read(one.name);
      // The file may have changed since it was hashed, and the page must match what was verified.
      if (content && crypto::sha256(*content) == one.sha256) {
        work(NamedContent{one.name, *content, std::nullopt}, one);
      } else {
        one.problem = errc::file_not_read;
      }
    }
  }

  const Folder& folder_;
  Context context_;
  std::vector<Exhibit> out_;
};

}  // namespace

std::map<std::string, TrustedKey> OptionFiles::by_option() const {
  std::map<std::string, TrustedKey> out;
  if (simulation_root) out["--simulation-root"] = *simulation_root;
  if (ascend_root) out["--ascend-root"] = *ascend_root;
  if (allow) out["--allow"] = *allow;
  return out;
}

Outcome<internal::Examined> internal::examine_with_subject(const Folder& folder,
                                                           const ExamineOptions& options) {
  if (folder.files.size() > files_max) return refuse(errc::dossier_size, "");
  DAYMARK_TRY(const evidence::Verifier verifier, evidence::Verifier::create());
  DAYMARK_TRY(const ParsedOptionFiles given, parse_option_files(options.files));
  return Examination(folder, options, verifier, given).run();
}

Outcome<std::vector<Exhibit>> examine(const Folder& folder, const ExamineOptions& options) {
  DAYMARK_TRY(internal::Examined out, internal::examine_with_subject(folder, options));
  return std::move(out.exhibits);
}

}  // namespace daymark::dossier
