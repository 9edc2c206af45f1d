// The summary that `daymark up` prints once everything is running.
#include <algorithm>
#include <set>

#include "common/chip_peak.h"
#include "common/home.h"
#include "common/localised.h"
#include "console/console.h"
#include "up/up.h"
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/authority/protocol/batch_terms.h"
#include "daymark/authority/service.h"
#include "daymark/base/file.h"
#include "daymark/base/text.h"
#include "daymark/base/text_table.h"
#include "daymark/base/time.h"
#include "daymark/node/installation/enforcement.h"
#include "daymark/node/installation/gpus/gpu_list.h"
#include "daymark/node/installation/gpus/gpu_update.h"
#include "daymark/node/installation/production/local_roles.h"
#include "daymark/order/charter_arithmetic.h"

namespace daymark::cli {

namespace {

using installation::GovernedChip;

std::string simulation_notice(const installation::Started& started, Language language) {
  if (std::ranges::none_of(started.settings.chips, &GovernedChip::is_simulated)) return {};
  if (installation::is_simulated_by_choice(started.settings)) {
    return started.survey.cards.empty()
               ? ""
               : up_phrase::real_gpus_ignored.format(language, started.survey.cards.size());
  }
  return started.survey.is_empty() ? up_phrase::simulating_without_gpus.format(language)
                                   : up_phrase::simulating_until_driver.format(language);
}

std::string adoption_notice(const UpReport& report) {
  if (!report.started.has_adopted) return {};
  std::vector<std::string> names;
  names.reserve(report.started.settings.former_chips.size());
  for (const GovernedChip& chip : report.started.settings.former_chips)
    names.push_back(installation::host_name() + "/" + chip.name);
  return up_phrase::real_gpus_adopted.format(report.language, report.directory.part("chips"),
                                             fmt::to_string(fmt::join(names, " ")));
}

std::string extra_entries_notice(const UpReport& report) {
  std::vector<std::string> names;
  for (const GovernedChip& chip : report.started.settings.chips) {
    if (chip.part_of.empty() || installation::is_retired(report.directory, chip.name)) continue;
    names.push_back(installation::host_name() + "/" + chip.name);
  }
  if (names.empty()) return {};
  return up_phrase::extra_entries.format(report.language, fmt::to_string(fmt::join(names, " ")));
}

/// Whole lines about simulated, missing and unreachable GPUs, and about extra entries of a card.
std::string gpu_notices(const UpReport& report) {
  const installation::Started& started = report.started;
  std::string out = simulation_notice(started, report.language);
  if (installation::is_gpu_host(started.settings) && started.settings.chips.empty()) {
    out += up_phrase::waiting_for_gpus.format(report.language);
  }
  for (const Failure& why : started.survey.problems) {
    out += up_phrase::gpu_problem.format(report.language, sanitise(describe(why, report.language)));
  }
  const Outcome<GpuPeaks> peaks = GpuPeaks::load(report.directory);
  if (peaks) out += peaks->notices(started.settings.chips, report.language);
  return out + adoption_notice(report) + extra_entries_notice(report);
}

bool is_running_service(const UpReport& report, std::string_view name) {
  return std::ranges::find(report.started.services, name) != report.started.services.end();
}

bool is_absent_gpu(const UpReport& report, const std::string& name) {
  return std::ranges::find(report.started.absent_gpus, name) != report.started.absent_gpus.end();
}

const installation::GovernedChip& governed_gpu(const UpReport& report, const std::string& name) {
  return *std::ranges::find(report.started.settings.chips, name, &installation::GovernedChip::name);
}

/// Describes the limits that apply to the GPUs. {0} is the terms file and {1} is when they take
/// effect.
Phrase limits_of(const UpReport& report) {
  if (report.started.settings.joined) return up_phrase::limits_from_fleet;
  if (!installation::is_enforcing(report.directory)) return up_phrase::observe_only;
  if (report.started.limited_from.value == 0) return up_phrase::no_licences_yet;
  if (report.started.limited_from <= report.now) return up_phrase::limits_in_force;
  return up_phrase::limits_announced;
}

/// The terms of new licences. There are none if the file is invalid, which the authority reports.
std::optional<authority::LicenceTerms> licence_terms_of(const UpReport& report) {
  const Outcome<std::string> text = read_text(report.directory.terms());
  if (!text) return std::nullopt;
  const Outcome<authority::BatchTerms> terms = authority::parse_terms(*text, report.charter);
  return terms ? std::optional(terms->common) : std::nullopt;
}

/// States the terms, what happens when licences stop, and who signs them.
std::string licensing_text(const UpReport& report) {
  const Language language = report.language;
  if (!installation::is_enforcing(report.directory)) return {};
  std::string out;
  const bool signs = is_running_service(report, "signer");
  const std::string rules = signs ? report.directory.rules() : "rules.json";
  if (const auto terms = licence_terms_of(report)) {
    out += up_phrase::licence_terms.format(language, localised_duration(language, terms->validity),
                                           terms->cluster_max, report.directory.terms(), rules);
  }
  const order::Silence& silence = report.charter.silence;
  out += silence.action == order::OnSilence::observe
             ? up_phrase::silence_observes.format(language)
             : up_phrase::silence_stops.format(
                   language, localised_duration(language, silence.lapsed_longest));
  if (signs) return out;
  return out + up_phrase::no_local_signer.format(language, report.directory.rules());
}

std::string services_text(const UpReport& report) {
  std::vector<std::string> names;
  const auto add = [&](bool is_running, const Phrase& name) {
    if (is_running) names.push_back(name.format(report.language));
  };
  const auto mirrors = std::ranges::count_if(
      report.started.services, [](const std::string& name) { return name.starts_with("mirror"); });
  add(is_running_service(report, "authority"), up_phrase::authority_service);
  add(is_running_service(report, "witness"), up_phrase::witness);
  add(mirrors > 0, mirrors == 1 ? up_phrase::mirror : up_phrase::two_mirrors);
  add(is_running_service(report, "beacon"), up_phrase::beacon);
  add(!report.started.settings.chips.empty(), up_phrase::gpu_host_service);
  add(is_running_service(report, "signer"), up_phrase::licence_signer);
  return fmt::to_string(fmt::join(names, up_phrase::service_separator.in(report.language)));
}

std::string headline(const UpReport& report) {
  const Language language = report.language;
  std::vector<installation::ContextChip> chips = report.started.context.chips;
  std::erase_if(chips, [&](const auto& chip) {
    return is_absent_gpu(report, chip.name) || !governed_gpu(report, chip.name).part_of.empty();
  });
  if (!installation::is_gpu_host(report.started.settings)) {
    return up_phrase::running_as.format(language, services_text(report));
  }
  if (report.started.settings.chips.empty()) return up_phrase::running_with_no_gpu.format(language);
  if (chips.empty()) return up_phrase::running_without_gpus.format(language);
  std::set<std::string> models;
  for (const installation::ContextChip& chip : chips) {
    const installation::GovernedChip& gpu = governed_gpu(report, chip.name);
    models.insert(gpu.is_simulated() ? up_phrase::simulated.format(language) : sanitise(gpu.model));
  }
  const std::string model = fmt::to_string(fmt::join(models, ", "));
  return up_phrase::running_with_gpus.format(language, chips.size(), chips.size() == 1 ? "" : "s",
                                             model);
}

/// Says which parties' keys are on this machine, and explains the limits of a trial charter.
std::string charter_note(const UpReport& report) {
  const Language language = report.language;
  if (order::is_metering_only(report.charter)) return up_phrase::metering_only.format(language);
  if (report.started.settings.joined) return {};
  const auto held = installation::held_parties(report.directory, report.charter);
  if (report.charter.trial && held.size() == report.charter.party_count) {
    return up_phrase::trial_with_all_keys.format(language);
  }
  std::string out =
      held.empty() ? up_phrase::no_party_keys.format(language)
                   : up_phrase::party_keys.format(language, fmt::to_string(fmt::join(held, ", ")));
  if (report.started.fails_charter_check) {
    out += up_phrase::charter_fails_check.format(language, authority::unfair_charter_warning);
  }
  if (report.charter.trial) out += up_phrase::trial_on_one_machine.format(language);
  return out;
}

/// True if this machine joined as a witness, mirror or beacon that the charter does not list yet.
bool awaits_admission(const UpReport& report) {
  const auto& joined = report.started.settings.joined;
  return report.started.is_authority_reachable && joined &&
         joined->duty != installation::NodeRole::host &&
         !installation::is_key_in_use(report.directory, std::string(name_of(joined->duty)),
                                      report.charter);
}

/// Says what is still waiting for the parties' approval.
std::string waiting_text(const UpReport& report) {
  const auto pending =
      std::ranges::count_if(report.started.context.chips, &installation::ContextChip::pending);
  if (pending == 0 && !awaits_admission(report)) return {};
  const std::string what =
      pending == 0
          ? up_phrase::this_machine_is.format(report.language)
          : up_phrase::gpus_are.format(report.language, pending, pending == 1 ? " is" : "s are");
  const Phrase advice = pending == 0 ? up_phrase::waiting_for_approval : up_phrase::gpus_waiting;
  return advice.format(report.language, what);
}

std::string up_problems_text(const UpReport& report) {
  std::string out = gpu_notices(report);
  for (const std::string& name : report.started.absent_gpus)
    out += up_phrase::gpu_absent.format(report.language, name);
  for (const std::string& file :
       installation::missing_service_keys(report.directory, report.charter)) {
    out += up_phrase::service_key_missing.format(report.language, file);
  }
  for (const authority::Problem& problem : report.started.problems)
    out += up_phrase::authority_problem.format(report.language, problem.message, problem.fix);
  return out;
}

std::string public_address(const UpReport& report) {
  const installation::Settings& settings = report.started.settings;
  return settings.joined ? settings.authority() : settings.public_url();
}

std::string next_steps_text(const UpReport& report) {
  std::string out = up_phrase::next_steps.format(report.language);
  // A new terminal may not inherit DAYMARK_HOME.
  if (report.directory.root() != home_folder() || !report.directory.root().ends_with("/.daymark")) {
    out += fmt::format("  export DAYMARK_HOME={}\n", report.directory.root());
  }
  if (!report.started.settings.joined && has_console()) out += "  daymark console\n";
  if (report.started.context.chips.empty()) return out + "  daymark doctor\n";
  return out + "  daymark status\n  daymark gate run -- PROGRAM\n";
}

}  // namespace

nlohmann::ordered_json report_json(const UpReport& report) {
  using Json = nlohmann::ordered_json;
  const installation::Started& started = report.started;
  Json chips = Json::array();
  for (const installation::ContextChip& chip : started.context.chips) {
    chips.push_back({{"name", chip.name},
                     {"chip", chip.id},
                     {"model", governed_gpu(report, chip.name).model},
                     {"pending", chip.pending},
                     {"absent", is_absent_gpu(report, chip.name)},
                     {"simulated", governed_gpu(report, chip.name).is_simulated()}});
    const std::string& card = governed_gpu(report, chip.name).part_of;
    if (!card.empty()) chips.back()["part_of"] = card;
  }
  Json problems = Json::array();
  for (const authority::Problem& problem : started.problems) {
    problems.push_back({{"code", problem.code}, {"text", problem.message}, {"fix", problem.fix}});
  }
  const bool observes = report.charter.silence.action == order::OnSilence::observe;
  Json out{{"folder", report.directory.root()},
           {"charter", started.context.charter},
           {"trial", started.context.trial},
           {"fingerprint", started.context.fingerprint},
           {"authority", started.context.authority},
           {"chips", chips},
           {"limited_from", nullptr},
           {"services", started.services},
           {"party_keys", installation::held_parties(report.directory, report.charter)},
           {"missing_keys", installation::missing_service_keys(report.directory, report.charter)},
           {"stops_without_licence", !observes},
           {"terms", nullptr},
           {"problems", problems}};
  out["url"] = public_address(report);
  out["metering_only"] = order::is_metering_only(report.charter);
  out["gpu_problems"] = Json::array();
  for (const Failure& why : started.survey.problems) {
    out["gpu_problems"].push_back(
        {{"code", entry_of(why.error.code).name}, {"text", describe(why, report.language)}});
  }
  if (started.settings.joined) out["joined"] = name_of(started.settings.joined->duty);
  if (started.limited_from.value != 0) out["limited_from"] = to_rfc3339(started.limited_from);
  if (const auto terms = licence_terms_of(report)) {
    out["terms"] = {{"validity_s", terms->validity.value / 1000},
                    {"cluster_max", terms->cluster_max}};
  }
  return out;
}

std::string report_text(const UpReport& report) {
  const Language language = report.language;
  const installation::Context& context = report.started.context;
  TextTable table({{Align::left, 11}, {}}, {.indent = 2});
  table.add_row({up_phrase::directory.format(language), report.directory.root()});
  table.add_row({up_phrase::charter.format(language), context.charter});
  table.add_row({up_phrase::fingerprint.format(language), context.fingerprint});
  table.add_row({up_phrase::services.format(language), services_text(report)});
  table.add_row({up_phrase::address.format(language), public_address(report)});
  std::string out = headline(report) + table.str();
  if (!report.started.settings.chips.empty() && !order::is_metering_only(report.charter)) {
    out += limits_of(report).format(language, report.directory.terms(),
                                    to_rfc3339(report.started.limited_from));
  }
  return out + licensing_text(report) + charter_note(report) + waiting_text(report) +
         up_problems_text(report) + next_steps_text(report);
}

}  // namespace daymark::cli
