// Converts the result of a stocktake to findings for each GPU.
#include <algorithm>
#include <map>
#include <tuple>

#include <fmt/format.h>

#include "daymark/base/text.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/examine/places_internal.h"
#include "daymark/dossier/examine/stocktakes_internal.h"
#include "daymark/dossier/examine/verdicts_internal.h"
#include "daymark/dossier/phrases_internal.h"
#include "daymark/evidence/cvm/errors.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/image/errors.h"
#include "daymark/inventory/stocktake/result_messages.h"
#include "daymark/inventory/stocktake/totals.h"

namespace daymark::dossier::internal {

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

/// These answers are honest about themselves, and their GPUs are simply not shown.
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

}  // namespace daymark::dossier::internal
