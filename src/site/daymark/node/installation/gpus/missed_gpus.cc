#include "daymark/node/installation/gpus/missed_gpus.h"

#include <algorithm>
#include <filesystem>

#include "daymark/base/error_table.h"
#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/device/errors.h"
#include "daymark/node/installation/gpus/gpu_list.h"
#include "daymark/node/installation/gpus/gpu_update.h"
#include "daymark/node/installation/state_files.h"

namespace daymark::installation {

namespace {

std::string missed_gpus_file(const Directory& directory) {
  return directory.root() + "/missed-gpus.json";
}

/// Simulated GPUs match no card, so it is false for a simulation.
bool lists_all_enrolled(const Directory& directory, const Settings& settings,
                        const GpuSurvey& survey) {
  const std::vector<device::EnrolledGpu> enrolled = enrolled_gpus(directory, settings.chips);
  const auto matches = device::match_gpus(enrolled, survey.cards);
  for (std::size_t i = 0; i < matches.size(); ++i)
    if (!matches[i].card && !enrolled[i].retired) return false;
  return true;
}

/// A release of the driver is deliberate, and so may be another vendor's card without a library.
bool is_missed_gpu(const Failure& why, const GpuSurvey& survey) {
  return why.error.code != errc::device_released &&
         (why.error.code != errc::device_unreachable || survey.cards.empty());
}

/// Adds the name of the GPU that was last seen at the address with which the subject starts.
std::string subject_with_name(const Failure& why, const Settings& settings) {
  const auto last = std::ranges::find_if(
      settings.chips.rbegin(), settings.chips.rend(), [&](const GovernedChip& chip) {
        return !chip.pci.empty() && why.subject.starts_with(chip.pci);
      });
  return last == settings.chips.rend() ? why.subject : why.subject + ", " + last->name;
}

Outcome<std::vector<Failure>> parse_missed_gpus(const std::string& file) {
  DAYMARK_TRY(const std::string text, read_text(file, state_file_size_max));
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(text, {file}));
  DAYMARK_TRY(const auto items, document.root().items());
  const auto table = error_table();
  std::vector<Failure> out;
  for (const JsonNode& item : items) {
    DAYMARK_TRY(const std::string name, required_text(item, "name"));
    DAYMARK_TRY(std::string subject, required_text(item, "subject"));
    DAYMARK_TRY(std::string detail, required_text(item, "detail"));
    const auto known = std::ranges::find(table, name, &ErrorEntry::name);
    if (known != table.end()) out.emplace_back(known->code, std::move(subject), std::move(detail));
  }
  return out;
}

}  // namespace

Outcome<void> save_missed_gpus(const Directory& directory, const Settings& settings,
                               const GpuSurvey& survey) {
  const bool do_agents_report = !lists_all_enrolled(directory, settings, survey);
  nlohmann::json items = nlohmann::json::array();
  for (const Failure& why : survey.problems) {
    if (!is_missed_gpu(why, survey)) continue;
    // To its agent, a GPU that the driver omits looks like one that was taken out of the machine.
    if (do_agents_report && why.error.code != errc::device_unlisted) continue;
    items.push_back({{"name", entry_of(why.error.code).name},
                     {"subject", subject_with_name(why, settings)},
                     {"detail", why.detail}});
  }
  if (!items.empty() && awaits_gpus(settings, survey)) {
    return write_text(missed_gpus_file(directory), print_json(items, 2) + "\n");
  }
  std::error_code none;
  std::filesystem::remove(missed_gpus_file(directory), none);
  return {};
}

std::vector<Failure> read_missed_gpus(const Directory& directory) {
  return parse_missed_gpus(missed_gpus_file(directory)).value_or(std::vector<Failure>{});
}

}  // namespace daymark::installation
