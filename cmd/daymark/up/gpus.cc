#include "up/gpus.h"

#include <algorithm>

#include "common/chip_peak.h"
#include "up/phrases.h"
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/text.h"
#include "daymark/device/isolation/isolated_driver.h"
#include "daymark/node/exporter_driver.h"
#include "daymark/node/installation/gpus/gpu_list.h"
#include "daymark/node/installation/gpus/gpu_update.h"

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

}  // namespace

std::function<installation::GpuSurvey()> gpu_surveyor(const installation::Directory& directory,
                                                      const std::string& exporter_url,
                                                      const Session& session) {
  const std::shared_ptr<Clock> clock = session.clock();
  installation::GpuSources sources;
  sources.language = session.language();
  sources.open_vendors = [clock, root = directory.root()] {
    return device::open_isolated_vendors(*clock, {.directory = root});
  };
  if (!exporter_url.empty()) {
    sources.open_exporter = [clock, exporter_url] {
      return node::open_exporter(node::fetch_page_of(exporter_url), *clock);
    };
  }
  return [sources] { return installation::survey_gpus(sources); };
}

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

}  // namespace daymark::cli
