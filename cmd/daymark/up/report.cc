#include "up/report.h"

#include <algorithm>

#include "common/home.h"
#include "up/phrases.h"
#include <fmt/format.h>

#include "daymark/authority/service.h"
#include "daymark/base/text_table.h"
#include "daymark/base/time.h"
#include "daymark/node/installation/enforcement.h"
#include "daymark/node/installation/setup.h"

namespace daymark::cli {

namespace {

/// Describes the limits that apply to the GPUs. {0} is the terms file and {1} is when they take
/// effect.
Phrase limits_of(const UpReport& report) {
  if (report.settings.joined) {
    return up_phrase::limits_from_fleet;
  }
  if (!installation::is_enforcing(report.directory)) {
    return up_phrase::observe_only;
  }
  if (report.limited_from.value == 0) {
    return up_phrase::no_licences_yet;
  }
  if (report.limited_from <= report.now) {
    return up_phrase::limits_in_force;
  }
  return up_phrase::limits_announced;
}

Phrase services_of(const installation::Settings& settings) {
  if (!settings.joined) {
    return up_phrase::all_services;
  }
  if (settings.joined->duty == installation::NodeRole::witness) return up_phrase::witness;
  if (settings.joined->duty == installation::NodeRole::beacon) return up_phrase::beacon;
  return up_phrase::gpu_host_service;
}

std::string headline(const UpReport& report) {
  const Language language = report.language;
  const std::vector<installation::GovernedChip>& chips = report.settings.chips;
  if (chips.empty()) {
    return up_phrase::running_as.format(language, services_of(report.settings).format(language));
  }
  const std::string model =
      chips.front().is_simulated() ? up_phrase::simulated.format(language) : chips.front().model;
  return up_phrase::running_with_gpus.format(language, chips.size(), chips.size() == 1 ? "" : "s",
                                             model);
}

/// Explains the limits of a trial charter, and how to end the trial.
std::string charter_note(const UpReport& report) {
  const Language language = report.language;
  if (report.settings.joined) return {};
  if (report.fails_charter_check) {
    return up_phrase::charter_fails_check.format(language, authority::unfair_charter_warning);
  }
  if (!report.context.trial) return {};
  if (installation::holds_parties(report.directory)) {
    return up_phrase::trial_with_all_keys.format(language);
  }
  return up_phrase::trial_on_one_machine.format(language);
}

/// Says what is still waiting for the parties' approval.
std::string waiting_text(const UpReport& report) {
  const auto pending =
      std::ranges::count_if(report.context.chips, &installation::ContextChip::pending);
  if (pending == 0 && !report.settings.chips.empty()) return {};
  const std::string what =
      pending == 0
          ? up_phrase::this_machine_is.format(report.language)
          : up_phrase::gpus_are.format(report.language, pending, pending == 1 ? " is" : "s are");
  return up_phrase::waiting_for_approval.format(report.language, what);
}

}  // namespace

nlohmann::ordered_json report_json(const UpReport& report) {
  nlohmann::ordered_json chips = nlohmann::ordered_json::array();
  for (std::size_t i = 0; i < report.context.chips.size(); ++i) {
    chips.push_back({{"name", report.context.chips[i].name},
                     {"chip", report.context.chips[i].id},
                     {"model", report.settings.chips[i].model},
                     {"pending", report.context.chips[i].pending}});
  }
  nlohmann::ordered_json out{{"folder", report.directory.root()},
                             {"charter", report.context.charter},
                             {"trial", report.context.trial},
                             {"fingerprint", report.context.fingerprint},
                             {"authority", report.context.authority},
                             {"chips", chips},
                             {"limited_from", nullptr}};
  if (report.settings.joined) out["joined"] = name_of(report.settings.joined->duty);
  if (report.limited_from.value != 0) out["limited_from"] = to_rfc3339(report.limited_from);
  return out;
}

std::string report_text(const UpReport& report) {
  const Language language = report.language;
  TextTable table({{Align::left, 11}, {}}, {.indent = 2});
  table.add_row({up_phrase::directory.format(language), report.directory.root()});
  table.add_row({up_phrase::charter.format(language), report.context.charter});
  table.add_row({up_phrase::fingerprint.format(language), report.context.fingerprint});
  table.add_row(
      {up_phrase::services.format(language), services_of(report.settings).format(language)});
  table.add_row({up_phrase::address.format(language), report.context.authority});
  std::string out = headline(report) + table.str();
  out +=
      limits_of(report).format(language, report.directory.terms(), to_rfc3339(report.limited_from));
  out += charter_note(report) + waiting_text(report);
  out += up_phrase::next_steps.format(language);
  // A new terminal may not inherit DAYMARK_HOME.
  if (report.directory.root() != home_folder() || !report.directory.root().ends_with("/.daymark")) {
    out += fmt::format("  export DAYMARK_HOME={}\n", report.directory.root());
  }
  return out + "  daymark console\n  daymark status\n  daymark gate run -- PROGRAM\n";
}

}  // namespace daymark::cli
