// Converts the result of a stocktake to findings about each GPU's presence, location and firmware.
#include <algorithm>
#include <map>
#include <tuple>

#include <fmt/format.h>

#include "daymark/base/text.h"
#include "daymark/crypto/key_file.h"
#include "daymark/dossier/context_internal.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/examine/stocktakes_internal.h"
#include "daymark/dossier/phrases_internal.h"
#include "daymark/evidence/cvm/errors.h"
#include "daymark/inventory/firmware/comparison_print.h"
#include "daymark/inventory/firmware/errors.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/image/errors.h"
#include "daymark/inventory/stocktake/result_messages.h"
#include "daymark/inventory/stocktake/totals.h"

namespace daymark::dossier::internal {

stocktake::ReaderChoices reader_choices_of(const ExamineOptions& options) {
  stocktake::ReaderChoices out;
  if (options.place) out.query.zone = options.place->zone;
  out.place_names =
      options.place_names ? options.place_names : std::make_shared<const geo::PlaceNames>();
  for (const TrustedKey& file : options.trust.keys) {
    if (const auto keys = crypto::parse_public_keys(text_of(file.content)))
      out.beacons.push_back(keys->sign);
  }
  out.challenges = options.trust.charters;
  return out;
}

MeasuredPlace measured_place_of(const locate::Location& location) {
  if (!location.has_zone) return {errc::dossier_region_unnamed, location.finding};
  const evidence::Basis basis = basis_of(location);
  const bool is_untrusted = basis.shown() > 0 && !location.observation.is_trusted;
  return {is_untrusted ? errc::dossier_stranger : location.verdict.reason, location.finding, basis};
}

void add_place_findings(const stocktake::StocktakeResult& result, Exhibit& out) {
  const std::vector<std::string> names = stocktake::gpu_names_of(result);
  std::map<std::pair<Errc, Translated>, Finding> findings;
  for (std::size_t i = 0; i < names.size(); ++i) {
    const stocktake::GpuResult& gpu = result.accelerators[i];
    const bool is_collected =
        gpu.is_from_bmc && gpu.timing && gpu.standing != stocktake::GpuStatus::refused;
    const bool missed_audit = result.image && gpu.standing == stocktake::GpuStatus::missing;
    if (!gpu.location && !is_collected && !missed_audit) continue;
    const MeasuredPlace place =
        gpu.location ? measured_place_of(*gpu.location)
                     : MeasuredPlace{is_collected ? errc::dossier_collector : gpu.reason.code, {}};
    Finding& finding =
        findings
            .try_emplace({place.reason, place.sentence},
                         finding_of(Proof::place, Bearing::open, place.reason, Level::host_signed))
            .first->second;
    finding.words = place.sentence;
    support(finding, {names[i]}, place.basis);
  }
  for (auto& [key, finding] : findings)
    out.findings.push_back(std::move(finding));
}

namespace {

using evidence::Basis;
using evidence::Strength;
using stocktake::GpuResult;
using stocktake::GpuStatus;
using stocktake::StocktakeResult;

report::Translated counts_in_words(const StocktakeResult& judgement) {
  report::Translated out;
  for (const GpuStatus standing : stocktake::attention_order) {
    const std::size_t count = stocktake::total_of(judgement, standing);
    if (stocktake::count_of(judgement, standing) == 0) continue;
    for (std::size_t i = 0; i < out.size(); ++i) {
      const auto language = static_cast<Language>(i);
      out.at(i) += fmt::format("{}{}: {}{}", out.at(i).empty() ? "" : "; ",
                               title_of(judgement, standing, language), count,
                               extra_words(judgement, standing, language));
    }
  }
  return out;
}

std::string first_names(const std::vector<std::string>& names) {
  constexpr std::size_t named_max = 8;
  std::string out;
  for (std::size_t i = 0; i < std::min(names.size(), named_max + 1); ++i)
    out += (i == 0 ? "" : ", ") + (i < named_max ? names[i] : "…");
  return sanitise(out);
}

Translated absence_note(const StocktakeResult& judgement, const std::string& file,
                        const std::vector<std::string>& absent) {
  return phrase::missing_note.format_all(evidence::minute_in_words(start_of(judgement)),
                                         absent.size(), judgement.expected, first_names(absent),
                                         sanitise(file));
}

std::vector<Translated> notes_on(const StocktakeResult& judgement, const std::string& file,
                                 const std::vector<std::string>& absent) {
  std::vector<Translated> out;
  for (std::size_t language = 0; language < std::tuple_size_v<Translated>; ++language) {
    constexpr std::size_t hosts_shown_max = 8;
    auto notes = stocktake::signer_notes(judgement, static_cast<Language>(language));
    for (const std::string& text :
         stocktake::caveats_of(judgement, static_cast<Language>(language)))
      notes.push_back(sanitise(file) + ": " + text);
    const auto hosts = stocktake::compute_sentences(judgement, static_cast<Language>(language));
    for (std::size_t i = 0; i < std::min(hosts.size(), hosts_shown_max + 1); ++i)
      notes.push_back(i < hosts_shown_max ? hosts[i] : "…");
    out.resize(notes.size());
    for (std::size_t i = 0; i < notes.size(); ++i)
      out[i].at(language) = notes[i];
  }
  if (!absent.empty()) out.insert(out.begin(), absence_note(judgement, file, absent));
  if (judgement.rehearsal) out.insert(out.begin(), phrase::simulation_note);
  return out;
}

/// An answer that is left over from another stocktake contradicts nothing.
bool is_stale(const Error& reason) {
  return reason.code == errc::stocktake_other_challenge || reason.code == errc::answer_nonce;
}

/// These answers make no false statement, so their GPUs count only as not shown.
bool is_wrong_boot(Errc reason) {
  return reason == errc::image_required || reason == errc::image_not_approved ||
         reason == errc::image_tpm_unlisted;
}

/// Invalid answers get findings of their own, which no explanation of a difference covers.
void add_invalid_answers(const StocktakeResult& judgement, Exhibit& out) {
  std::map<Errc, std::vector<std::string>> files_by_reason;
  for (const GpuResult& one : judgement.accelerators) {
    if (one.standing == GpuStatus::refused && !basis_of(one).is_adverse())
      files_by_reason.try_emplace(one.reason.code);
  }
  for (const stocktake::HostResult& one : judgement.hosts) {
    // Only the auditor can enter one compute challenge for two hosts.
    if ((one.refused && one.reason.code != errc::stocktake_compute_twice) ||
        one.reason.code == errc::stocktake_bad_receipt)
      files_by_reason[one.reason.code].push_back(one.file);
  }
  for (const auto& [reason, files] : files_by_reason) {
    if (is_stale({reason, no_field, 0}) || is_wrong_boot(reason)) continue;
    out.findings.push_back(finding_of(Proof::stocktake, Bearing::denies, reason));
    if (!files.empty())
      out.findings.back().words = phrase::invalid_answers.format_all(first_names(files));
  }
  // A listed GPU that is contradicted has a support that says so, but any other GPU has none.
  const auto contradicted = std::ranges::find_if(judgement.accelerators, [](const GpuResult& one) {
    return one.is_extra && basis_of(one).strength() == Strength::contradicted;
  });
  if (contradicted != judgement.accelerators.end()) {
    out.findings.push_back(
        finding_of(Proof::stocktake, Bearing::denies, contradicted->reason.code));
  }
}

void add_difference(const stocktake::GpuGroup& group, Translated& words) {
  const GpuResult& one = *group.first;
  Translated reason;
  for (std::size_t i = 0; i < words.size(); ++i) {
    reason.at(i) = stocktake::reason_words(one.reason, one.words, static_cast<Language>(i));
    const std::string stop = evidence::full_stop(static_cast<Language>(i));
    if (!words.at(i).ends_with(stop)) words.at(i) += stop;
  }
  words = phrase::differing_group.format_all(
      words, group.serials.size(),
      stocktake::place_words(one.hall, one.host.empty() ? one.chassis : one.host), reason);
}

/// Says how the first few groups of GPUs differ, so that a reader can assess an explanation.
void add_differences(const StocktakeResult& judgement, Translated& words) {
  constexpr std::size_t groups_max = 8;
  std::size_t count = 0;
  for (const GpuStatus standing : stocktake::attention_order) {
    if (standing == GpuStatus::present) continue;
    for (const stocktake::GpuGroup& group : groups_of(judgement, standing)) {
      const GpuResult& one = *group.first;
      if (!basis_of(one).is_adverse() || ++count > groups_max) continue;
      add_difference(group, words);
    }
  }
  for (std::string& text : words)
    text += count > groups_max ? " …" : "";
}

Finding finding_of_count(const StocktakeResult& judgement) {
  const Basis all = basis_of(judgement);
  const auto differs = [](const GpuResult& one) { return basis_of(one).is_adverse(); };
  const auto is_timed = [](const stocktake::ChallengeSummary& one) { return one.beacons > 0; };
  Finding out =
      finding_of(Proof::stocktake, Bearing::open, errc::dossier_stocktake_open, all.level());
  if (std::ranges::any_of(judgement.accelerators, differs)) {
    out.bearing = Bearing::denies;
    out.reason = errc::dossier_stocktake_differs;
  } else if (all.strength() == Strength::proved) {
    out.bearing = Bearing::proves;
    out.reason = std::ranges::all_of(judgement.challenges, is_timed)
                     ? errc::dossier_stocktake
                     : errc::dossier_stocktake_untimed;
  } else if (all.strength() == Strength::reported) {
    out.bearing = Bearing::declares;
    out.reason = errc::dossier_stocktake_word;
  }
  out.words = counts_in_words(judgement);
  add_differences(judgement, out.words);
  out.as_of = all.time();
  return out;
}

/// Merges the GPUs that have the same result into one finding.
class DeviceFindings {
 public:
  void add(const GpuResult& one, const std::string& name, const Equipment& equipment) {
    if (one.standing == GpuStatus::missing || is_stale(one.reason)) return;
    const auto source = one.is_from_bmc ? evidence::Source::bmc : evidence::Source::host;
    if (one.standing == GpuStatus::refused || one.standing == GpuStatus::twice) {
      return put(finding_of(Proof::genuine, Bearing::denies, one.reason.code), one, name,
                 basis_of(one));
    }
    if (one.model != one.chip && equipment.is_other_model(name, one.model)) {
      return put(finding_of(Proof::genuine, Bearing::denies, errc::stocktake_stated_model), one,
                 name, Basis::differs(source, one.time));
    }
    if (!one.proof) {
      Errc reason = one.is_from_bmc ? errc::stocktake_bmc_reported : errc::dossier_host_word;
      if (one.reason.code == errc::image_reported) reason = errc::image_reported;
      return put(finding_of(Proof::genuine, Bearing::declares, reason, one.level), one, name,
                 Basis::reported(source, one.level, one.time));
    }
    if (one.signer == stocktake::Signer::erot) {
      put(finding_of(Proof::genuine, Bearing::declares, errc::dossier_erot, Level::declared), one,
          name, one.proof->with(Basis::reported(source, Level::declared, one.time)));
    } else {
      put(finding_of(Proof::genuine, Bearing::proves, errc::dossier_shows_genuine, one.level), one,
          name, *one.proof);
    }
    const bool was_compared = one.firmware.finding != evidence::Finding::not_judged;
    const Errc reason = was_compared ? one.firmware.reason.code : errc::dossier_no_references;
    put(finding_of(Proof::firmware, bearing_of_known(one.firmware), reason, one.level), one, name,
        firmware_basis_of(one));
  }

  void finish(std::vector<Finding>& out) && {
    for (auto& [key, group] : groups_) {
      group.finding.words = in_every_language(group.models.text());
      out.push_back(std::move(group.finding));
    }
  }

 private:
  struct Group {
    Finding finding;
    WordCount models;
  };

  void put(const Finding& finding, const GpuResult& one, const std::string& name,
           const Basis& basis) {
    const auto key = std::tuple(finding.proof, finding.reason, finding.level);
    Group& group = groups_.try_emplace(key, finding).first->second;
    support(group.finding, {name}, basis);
    group.models.add(one.model);
  }

  std::map<std::tuple<Proof, Errc, Level>, Group> groups_;
};

/// The dossier's list can name another model than the stocktake's own list did.
GpuResult against_dossier_list(GpuResult one, const std::string& name, const Equipment& equipment) {
  if (one.proof && equipment.is_other_chip(name, one.chip)) {
    one.standing = GpuStatus::refused;
    one.reason = {errc::stocktake_other_model, no_field, 0};
  }
  return one;
}

/// A stocktake whose window is open has found nothing until the first host answers.
bool began_after(const StocktakeResult& result, UnixMillis time) {
  const auto is_earlier = [&](const GpuResult& one) {
    return one.time.value != 0 && one.time <= time;
  };
  const auto is_later = [&](const GpuResult& one) { return one.is_date_proved && one.time > time; };
  return start_of(result) > time || (std::ranges::none_of(result.accelerators, is_earlier) &&
                                     std::ranges::any_of(result.accelerators, is_later));
}

}  // namespace

void add_stocktake_findings(const StocktakeResult& judgement, Equipment& equipment,
                            FirmwareFindings& comparison, Exhibit& out) {
  const std::vector<std::string> names = gpu_names_of(judgement);
  Finding count = finding_of_count(judgement);
  DeviceFindings devices;
  std::map<std::string, Serials> hosts;
  std::vector<std::string> absent;
  // If a serial is listed twice, both rows must be satisfied.
  std::map<std::string, Basis> rows;
  for (std::size_t i = 0; i < names.size(); ++i) {
    const GpuResult& one = judgement.accelerators[i];
    comparison.add_gpu(one, names[i], out);
    if (one.is_extra) continue;
    const auto [row, is_new] = rows.try_emplace(names[i], basis_of(one));
    if (!is_new) row->second = row->second.with(basis_of(one));
    if (basis_of(one).shown() == 0 && !basis_of(one).is_adverse()) absent.push_back(names[i]);
    devices.add(against_dossier_list(one, names[i], equipment), names[i], equipment);
    equipment.add({names[i]});
    if (!one.host.empty()) hosts[one.host].insert(names[i]);
  }
  out.notes = notes_on(judgement, out.name, absent);
  for (const auto& [name, basis] : rows)
    count.supports.push_back({name, std::make_shared<const Basis>(basis)});
  for (const auto& [host, serials] : hosts)
    equipment.add_host(host, serials);
  out.findings.push_back(std::move(count));
  add_invalid_answers(judgement, out);
  std::move(devices).finish(out.findings);
}

void add_stocktake(const StocktakeResult& judgement, Context& context, Exhibit& out) {
  add_stocktake_findings(judgement, context.equipment, context.firmware, out);
  add_place_findings(judgement, out);
  add_to_history(judgement, out.name, context.history);
  if (began_after(judgement, context.options.as_of)) context.later_stocktakes.push_back(&out);
  out.is_date_reported = std::ranges::any_of(judgement.accelerators, [](const GpuResult& one) {
    return !one.is_extra && !one.is_date_proved;
  });
}

namespace {

/// `daymark audit firmware` names all of them.
constexpr std::size_t odd_gpus_shown_max = 16;

void name_odd_gpu(const measurements::Member& member, Finding& finding) {
  const std::size_t count = finding.supports.size();
  if (count == 1) add_line(finding.words, sentences_of(errc::measurements_cause));
  if (count <= odd_gpus_shown_max) add_line(finding.words, describe(member));
  if (count == odd_gpus_shown_max + 1) add_line(finding.words, in_every_language("…"));
}

}  // namespace

void FirmwareFindings::add_gpu(const stocktake::GpuResult& gpu, const std::string& name,
                               Exhibit& stocktake) {
  if (!gpu.measurements || !gpu.proof || gpu.time > options_.as_of) return;
  reports_.emplace_back(measurements::report_of(gpu, name, stocktake.name)).measurements =
      pool_.share(gpu.measurements);
  stocktakes_[stocktake.name] = &stocktake;
}

Exhibit& FirmwareFindings::exhibit_of(const measurements::Report& report) const {
  return *stocktakes_.at(report.file);
}

void FirmwareFindings::add_list(ByteView content, Exhibit& out) {
  const auto list =
      measurements::parse_list(content, out.name, options_.files.simulation_root.has_value());
  if (!list) {
    out.problem = list.error().error.code;
    out.problem_words = list.error().detail;
    return;
  }
  list_.insert(list_.end(), list->begin(), list->end());
  list_files_.push_back(out.name);
}

void FirmwareFindings::add_findings(const measurements::Group& group) const {
  std::map<std::pair<Exhibit*, Errc>, Finding> findings;
  for (const measurements::Member& member : group.members) {
    for (const measurements::Report* report : member.reports) {
      const Basis basis = basis_of(group, member, *report);
      Finding& finding = findings[{&exhibit_of(*report), member.reason}];
      if (finding.supports.empty())
        finding = finding_of(Proof::same_firmware, Bearing::open, member.reason, basis.level());
      support(finding, {report->name}, basis);
      if (member.match() == measurements::Match::different) name_odd_gpu(member, finding);
    }
  }
  for (auto& [key, finding] : findings) {
    add_line(finding.words, phrase::in_group.format_all(finding.supports.size(), describe(group)));
    if (list_.empty()) add_line(finding.words, phrase::no_list_text);
    finding.files = list_files_;
    key.first->findings.push_back(std::move(finding));
  }
}

void FirmwareFindings::finish() const {
  const std::vector<measurements::Group> groups = measurements::compare(reports_, list_);
  std::size_t unlike_list = 0;
  std::set<Exhibit*> with_unlike_list;
  std::set<Exhibit*> with_changes;
  for (const measurements::Group& group : groups) {
    add_findings(group);
    for (const measurements::Member& member : group.members) {
      Exhibit* const exhibit = &exhibit_of(*member.reports.front());
      if (member.has_changed || member.differed_before) with_changes.insert(exhibit);
      if (member.unlike_list.empty()) continue;
      ++unlike_list;
      with_unlike_list.insert(exhibit);
    }
  }
  // Such a difference only makes the check "not shown", which a reader could take for missing
  // evidence.
  for (Exhibit* exhibit : with_unlike_list)
    exhibit->notes.push_back(phrase::unlike_list_note.format_all(unlike_list));
  for (Exhibit* exhibit : with_changes)
    exhibit->notes.push_back(describe_changes(groups));
}

}  // namespace daymark::dossier::internal
