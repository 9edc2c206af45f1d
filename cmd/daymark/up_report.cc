#include "up_report.h"

#include <algorithm>

#include "home.h"
#include <fmt/format.h>

#include "daymark/authority/service.h"
#include "daymark/base/time.h"
#include "daymark/installation/enforcement.h"
#include "daymark/installation/founding.h"

namespace daymark::cli {

namespace {

/// What holds for the chips.
std::string limits_of(const UpReport& report) {
  if (report.settings.joined) return "The fleet's parties decide what its chips may do.\n";
  if (!installation::is_enforcing(report.folder)) {
    return "Nothing is limited: the chips only observe. daymark up --enforce changes that.\n";
  }
  if (report.limited_from.value == 0) return "Licences are on their way: see daymark status.\n";
  const std::string terms = "the terms of " + report.folder.terms();
  if (report.limited_from <= report.now)
    return "The chips are licensed and limited by " + terms + ".\n";
  return fmt::format(
      "From {} on the chips are limited by {}.\nUntil then they only note what would be refused.\n",
      to_rfc3339(report.limited_from), terms);
}

std::string headline(const UpReport& report) {
  const installation::Settings& settings = report.settings;
  const std::size_t count = settings.chips.size();
  if (count == 0)
    return fmt::format("This machine serves as a {}.", name_of(settings.joined->duty));
  return fmt::format("Daymark governs {} chip{} of this machine: {}.", count, count == 1 ? "" : "s",
                     settings.chips.front().model);
}

std::string parts_of(const installation::Settings& settings) {
  if (!settings.joined) {
    return "authority, witness, two mirrors, beacon; one service for all chips";
  }
  if (settings.joined->duty == installation::Duty::host) return "one service for all chips";
  return std::string(name_of(settings.joined->duty));
}

/// What a trial is worth, and the amendment that ends it.
std::string charter_note(const UpReport& report) {
  if (report.settings.joined) return {};
  if (report.is_unfair) return std::string(authority::unfair_charter_warning) + "\n";
  if (!report.context.trial) return {};
  if (installation::holds_parties(report.folder)) {
    return "You hold all keys: this proves nothing to others yet.\n";
  }
  return "The charter is a trial, because the witness and the beacon run on this machine.\n"
         "Once other operators' witnesses and beacons are admitted, end the trial with\n"
         "daymark charter amend --trial no --faults 1.\n";
}

/// What somebody has to sign before this machine counts.
std::string waiting_text(const UpReport& report) {
  const auto pending =
      std::ranges::count_if(report.context.chips, &installation::ContextChip::pending);
  const bool helps = report.settings.chips.empty();
  if (pending == 0 && !helps) return {};
  return fmt::format(
      "  daymark admit      where the parties' keys are: {} pending until they sign\n",
      helps ? "it is" : fmt::format("{} chip{}", pending, pending == 1 ? " is" : "s are"));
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
  nlohmann::ordered_json out{{"folder", report.folder.root()},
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
  std::string next = waiting_text(report);
  // Other commands look in the default folder.
  if (report.folder.root() != home_folder()) {
    next += fmt::format("  export DAYMARK_HOME={}\n", report.folder.root());
  }
  return fmt::format(
      "{}\n"
      "  folder       {}\n"
      "  charter      {}\n"
      "  fingerprint  {}\n"
      "  parts        {}\n"
      "  address      {}\n"
      "{}{}"
      "Next, in another terminal:\n"
      "{}"
      "  daymark console\n"
      "  daymark status\n"
      "  daymark gate run -- PROGRAM\n",
      headline(report), report.folder.root(), report.context.charter, report.context.fingerprint,
      parts_of(report.settings), report.context.authority, limits_of(report), charter_note(report),
      next);
}

}  // namespace daymark::cli
