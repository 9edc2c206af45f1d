#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/crypto/key_file.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/examine/stocktakes_internal.h"
#include "daymark/dossier/phrases_internal.h"
#include "daymark/evidence/pki/pem.h"
#include "daymark/evidence/tpm/tpm_key.h"
#include "daymark/inventory/stocktake/answer.h"
#include "daymark/inventory/stocktake/compute_result.h"
#include "daymark/inventory/stocktake/image/messages.h"
#include "daymark/inventory/stocktake/record.h"
#include "daymark/inventory/stocktake/result_print.h"

namespace daymark::dossier::internal {
namespace {

/// Returns the machines whose verdicts do not count, each with the reason.
std::map<const stocktake::MachineResult*, Errc> outdated_machines(
    const stocktake::StocktakeResult& result, const std::string& file, const Context& context) {
  using enum evidence::DeviceClaim;
  const std::vector<std::string> names = gpu_names_of(result);
  const auto is_superseded = [&](std::size_t gpu) {
    return context.history.is_superseded(names[gpu], identity, file);
  };
  // A contradiction does not expire, so a verdict that contains one gets no remark.
  const auto is_contradicted = [&](std::size_t gpu) {
    constexpr auto contradicted = evidence::Strength::contradicted;
    const stocktake::GpuResult& one = result.accelerators[gpu];
    return basis_of(one).strength() == contradicted ||
           (zone_basis_of(one).strength() == contradicted &&
            !context.history.is_superseded(names[gpu], place, file));
  };
  std::map<const stocktake::MachineResult*, Errc> out;
  const UnixMillis start = start_of(result);
  for (const stocktake::MachineResult& machine : result.image->machines) {
    const UnixMillis time = machine.host.time.value_or(start);
    if (time > context.options.as_of) {
      out[&machine] = errc::dossier_later;
    } else if (std::ranges::any_of(machine.gpu_indices, is_contradicted)) {
      continue;
    } else if (context.options.as_of - time > context.options.max_age) {
      out[&machine] = errc::dossier_too_old;
    } else if (!machine.gpu_indices.empty() &&
               std::ranges::all_of(machine.gpu_indices, is_superseded)) {
      out[&machine] = errc::dossier_superseded;
    }
  }
  return out;
}

}  // namespace

void add_machine_notes(const stocktake::StocktakeResult& result, const Context& context,
                       Exhibit& out) {
  if (!result.image) return;
  const auto outdated = outdated_machines(result, out.name, context);
  add_notes(out, [&](Language language) {
    std::vector<std::string> notes = image_paragraphs(result, language, outdated);
    notes.insert(notes.begin(), fmt::format("{} ({}): {}", sanitise(out.name),
                                            evidence::minute_in_words(start_of(result)),
                                            trim(image_summary(result, language))));
    return notes;
  });
}

namespace {

using evidence::NamedContent;
using stocktake::StocktakeResult;

/// With more answers than this, the command names their directory.
constexpr std::size_t answers_named_max = 4;

bool is_tpm_authority(const TrustedKey& key) {
  return evidence::parse_pem_authorities(text_of(key.content)).has_value();
}

/// Certificates must have been valid when the answers were made.
stocktake::CompareOptions comparison_options(const stocktake::Challenge& challenge,
                                             const Context& context) {
  stocktake::CompareOptions out;
  out.as_of = std::min(context.options.as_of, challenge.until);
  for (const TrustedKey& key : context.options.trust.keys) {
    if (evidence::TpmKey::parse(key.content)) out.tpm_keys.push_back(key.content);
    if (is_tpm_authority(key)) out.tpm_authorities.append(text_of(key.content)).append("\n");
  }
  out.reports = context.given.simulation ? &*context.given.simulation : context.options.reports;
  out.rehearsal = context.given.simulation.has_value();
  if (context.given.ascend_roots) out.ascend_roots = &*context.given.ascend_roots;
  out.references = context.references;
  out.cloud_verifier = context.options.cloud_verifier;
  out.reader = &context.reader;
  if (!context.answers.empty()) out.revocation = &context.answers;
  return out;
}

bool is_beacon_of(const StocktakeResult& result, const TrustedKey& file) {
  const auto keys = crypto::parse_public_keys(text_of(file.content));
  return keys &&
         std::ranges::any_of(result.challenges, [&](const stocktake::ChallengeSummary& one) {
           return std::ranges::count(one.beacon_list, keys->sign,
                                     &stocktake::ListeningBeacon::key) > 0;
         });
}

void name_trusted_files(const StocktakeResult& result, const Context& context, Exhibit& out) {
  const OptionFiles& files = context.options.files;
  if (files.simulation_root) name_file(out, "--simulation-root", files.simulation_root->file);
  if (files.ascend_root) name_file(out, "--ascend-root", files.ascend_root->file);
  for (const TrustedKey& key : context.options.trust.keys) {
    if (evidence::TpmKey::parse(key.content)) name_file(out, "--tpm-key", key.file);
    if (is_tpm_authority(key)) name_file(out, "--tpm-authorities", key.file);
    if (is_beacon_of(result, key)) name_file(out, "--trust", key.file);
  }
  for (const stocktake::ChallengeSummary& one : result.challenges) {
    if (std::ranges::count(context.reader.challenges, one.digest) > 0)
      out.command += " --trust " + to_hex(one.digest);
  }
}

/// Finds the list from which the challenge was made.
const SupportingFile* list_of(const stocktake::Challenge& challenge, const Context& context,
                              stocktake::ExpectedList& out) {
  for (const SupportingFile& part : context.all(FileKind::stocktake_list)) {
    auto list = stocktake::parse_expected(part.content);
    if (!list || !stocktake::check_list(challenge, *list)) continue;
    out = *std::move(list);
    return &part;
  }
  return nullptr;
}

Result<Digest> challenge_answered_by(ByteView file) {
  if (stocktake::is_compute_result_file(file)) {
    DAYMARK_TRY(const stocktake::ComputeResult result, stocktake::parse_compute_result(file));
    return result.challenge;
  }
  DAYMARK_TRY(const auto answer, stocktake::parse_answer(file));
  return answer.statement.challenge;
}

/// Errors: those of the parsers and of Judge::add.
Result<StocktakeResult> compare_record(const stocktake::Record& record, const Context& context) {
  std::optional<StocktakeResult> before;
  if (!record.head.before.empty()) {
    DAYMARK_TRY(before, stocktake::parse_judgement(record.head.before));
  }
  std::optional<stocktake::InventoryComparison> judge;
  for (const stocktake::ChallengeFiles& files : record.head.challenges) {
    DAYMARK_TRY(const stocktake::Challenge challenge, stocktake::parse_challenge(files.challenge));
    DAYMARK_TRY(const stocktake::ExpectedList list, stocktake::parse_expected(files.list));
    DAYMARK_CHECK(stocktake::check_list(challenge, list));
    const Digest digest = stocktake::digest_of_challenge(files.challenge);
    if (judge) {
      DAYMARK_CHECK(judge->add(challenge, digest, list));
    } else {
      stocktake::CompareOptions options = comparison_options(challenge, context);
      options.before = before ? &*before : nullptr;
      judge.emplace(challenge, digest, list, options);
    }
  }
  if (!judge) return fail(errc::dossier_list_missing);
  for (const auto& [name, answer] : record.answers)
    judge->take(name, answer);
  return (*std::move(judge)).finish();
}

void add_or_postpone(const StocktakeResult& result, Context& context, Exhibit& out) {
  for (const stocktake::ChallengeSummary& one : result.challenges)
    context.challenges.insert(one.digest);
  context.servers.add(result);
  context.machine_firmware.add(result);
  if (!result.image && result.cloud_answers.empty() &&
      std::ranges::none_of(result.accelerators, stocktake::is_unnamed))
    return add_stocktake(result, context, out);
  context.postponed_stocktakes.emplace_back(result, &out);
}

}  // namespace

Stocktakes::Stocktakes(Context& context) : context_(context) {
  for (const SupportingFile& part : context.all(FileKind::stocktake_challenge)) {
    const auto challenge = stocktake::parse_challenge(part.content);
    if (!challenge) continue;
    const Digest digest = stocktake::digest_of_challenge(part.content);
    Stocktake& one = by_challenge_[digest];
    one.challenge = part.name;
    one.window.from = challenge->from;
    one.window.until = challenge->until;
    context.challenges.insert(digest);
    stocktake::ExpectedList expected;
    const SupportingFile* const list = list_of(*challenge, context, expected);
    if (list == nullptr) continue;
    one.list = list->name;
    one.judge.emplace(*challenge, digest, expected, comparison_options(*challenge, context));
  }
}

void Stocktakes::take(const NamedContent& answer, Exhibit& out) {
  const auto read = challenge_answered_by(answer.content);
  if (!read) {
    out.findings.push_back(finding_of(Proof::stocktake, Bearing::denies, read.error().code));
    return;
  }
  const auto found = by_challenge_.find(*read);
  if (found == by_challenge_.end()) return;
  found->second.answers.push_back(answer.name);
  if (found->second.judge) found->second.judge->take(answer.name, answer.content);
}

std::optional<stocktake::CloudAnswer> Stocktakes::take(const stocktake::CloudAnswers::Files& files,
                                                       stocktake::CloudAnswers& cloud) {
  for (auto& [digest, one] : by_challenge_) {
    if (!one.judge) continue;
    stocktake::CloudAnswer out =
        cloud.verify(files, one.window, digest, std::min(context_.options.as_of, one.window.until));
    if (!out.nonce) continue;
    stocktake::CloudAnswers::Files all = files;
    for (const FileKind kind : collateral_kinds) {
      if (one.has_collateral) break;
      for (const SupportingFile& file : context_.all(kind))
        all.push_back({file.name, file.content});
    }
    one.has_collateral = true;
    for (const NamedContent& file : all) {
      if (stocktake::cloud_file_of(file.content) == stocktake::CloudFile::none) continue;
      one.answers.push_back(file.name);
      one.judge->take(file.name, file.content);
    }
    return out;
  }
  return std::nullopt;
}

void Stocktakes::finish_one(Stocktake& stocktake, Exhibit& out) const {
  if (stocktake.answers.empty() || !stocktake.judge) {
    const Errc why =
        stocktake.answers.empty() ? errc::dossier_answers_missing : errc::dossier_list_missing;
    out.findings.push_back(finding_of(Proof::stocktake, Bearing::open, why));
    return;
  }
  const StocktakeResult result = (*std::move(stocktake.judge)).finish();
  add_or_postpone(result, context_, out);
  out.command = "daymark audit compare " + shell_word(out.name);
  if (stocktake.answers.size() > answers_named_max) stocktake.answers = {"."};
  for (const std::string& answer : stocktake.answers)
    out.command += " " + shell_word(answer);
  name_file(out, "--list", stocktake.list);
  name_trusted_files(result, context_, out);
}

void Stocktakes::finish(std::vector<Exhibit>& exhibits) && {
  for (auto& [digest, stocktake] : by_challenge_) {
    const auto found = std::ranges::find(exhibits, stocktake.challenge, &Exhibit::name);
    if (found != exhibits.end()) finish_one(stocktake, *found);
  }
}

void add_postponed_stocktakes(Context& context) {
  std::ranges::stable_sort(context.postponed_stocktakes, {},
                           [](const auto& one) { return start_of(one.first); });
  for (auto& [result, exhibit] : context.postponed_stocktakes) {
    const std::size_t changed = context.machine_firmware.compare(result);
    const stocktake::ServerMatches matches = context.servers.name_gpus(result);
    add_departures(matches, exhibit->name, context.history);
    add_stocktake(result, context, *exhibit);
    const std::string file = sanitise(exhibit->name);
    if (changed > 0)
      exhibit->notes.push_back(phrase::firmware_between_records.format_all(file, changed));
    if (matches.named > 0)
      exhibit->notes.push_back(phrase::named_by_server.format_all(file, matches.named));
    if (!matches.departed.empty())
      exhibit->notes.push_back(phrase::departed_note.format_all(file, matches.departed.size()));
  }
  for (const auto& [result, exhibit] : context.postponed_stocktakes)
    add_machine_notes(result, context, *exhibit);
}

void exclude_later_stocktakes(const Context& context) {
  for (Exhibit* const exhibit : context.later_stocktakes) {
    for (Finding& one : exhibit->findings) {
      if (one.supports.empty()) continue;
      one.supports.clear();
      one.words = {};
      one.bearing = Bearing::open;
      one.reason = errc::dossier_later;
    }
    exhibit->notes = {
        phrase::file_note.format_all(sanitise(exhibit->name), sentences_of(errc::dossier_later))};
  }
}

void examine_stocktake_record(const NamedContent& file, Context& context, Exhibit& out) {
  out.command = "daymark audit compare " + shell_word(file.name);
  const auto record = stocktake::parse_record(file.content);
  if (record && record->head.rehearsal && !context.given.simulation) {
    out.findings.push_back(finding_of(Proof::stocktake, Bearing::open, errc::dossier_rehearsal));
    out.notes.push_back(phrase::simulation_note);
    return;
  }
  const Result<StocktakeResult> judgement =
      record ? compare_record(*record, context) : Result<StocktakeResult>(fail(record.error()));
  if (judgement) {
    add_or_postpone(*judgement, context, out);
    name_trusted_files(*judgement, context, out);
  } else {
    out.findings.push_back(finding_of(Proof::stocktake, Bearing::denies, judgement.error().code));
  }
}

}  // namespace daymark::dossier::internal
