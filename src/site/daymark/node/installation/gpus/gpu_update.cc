#include "daymark/node/installation/gpus/gpu_update.h"

#include <algorithm>
#include <chrono>
#include <thread>

#include <fmt/format.h>

#include "daymark/device/errors.h"
#include "daymark/device/matching.h"
#include "daymark/node/installation/gpu_discovery.h"
#include "daymark/node/installation/gpus/gpu_list.h"

namespace daymark::installation {

namespace {

using Cards = std::vector<device::Identity>;

bool has_simulated_gpus(const Settings& settings) {
  return std::ranges::any_of(settings.chips, &GovernedChip::is_simulated);
}

/// An exporter knows less than a library, so an empty value replaces nothing.
void complete_entry(GovernedChip& chip, const device::Identity& card) {
  const auto take = [](std::string& stored, const std::string& seen) {
    if (!seen.empty()) stored = seen;
  };
  take(chip.uuid, card.uuid);
  take(chip.pci, device::canonical_pci_address(card.pci));
  take(chip.pci_id, card.pci_id);
  if (card.vendor == "exporter" && !chip.model.empty()) return;
  take(chip.model, card.model);
  chip.devices = std::max(1U, static_cast<unsigned>(card.parts.size()));
  chip.aliases = card.device_files;
  for (const device::Part& part : card.parts) {
    for (const std::string& alias : {part.uuid, device::canonical_pci_address(part.pci)})
      if (!alias.empty() && alias != chip.uuid && alias != chip.pci) chip.aliases.push_back(alias);
  }
}

/// GPUs on the same board share its serial number, and are enrolled under their UUIDs.
std::string enrolment_identifier(const device::Identity& card, const Cards& cards,
                                 const std::vector<GovernedChip>& chips) {
  for (const auto member : {&device::Identity::serial, &device::Identity::uuid}) {
    const std::string& value = card.*member;
    const bool is_unique = std::ranges::count(cards, value, member) == 1 &&
                           std::ranges::count(chips, value, &GovernedChip::serial) == 0;
    if (!value.empty() && is_unique) return value;
  }
  return device::canonical_pci_address(card.pci);
}

std::string unused_gpu_name(const Settings& settings) {
  for (std::size_t number = settings.former_chips.size() + settings.chips.size();; ++number) {
    std::string name = fmt::format("gpu{}", number);
    const auto has = [&](const auto& chips) {
      return std::ranges::count(chips, name, &GovernedChip::name) != 0;
    };
    if (!has(settings.chips) && !has(settings.former_chips)) return name;
  }
}

/// A card without a serial number, as from an exporter, could be any GPU of which an earlier
/// release stored only the serial number. Enrolling it again would lift that GPU's restrictions.
bool may_have_entry(const device::Identity& card, const std::vector<GovernedChip>& chips,
                    const std::vector<device::GpuMatch>& matches, const Directory& directory) {
  for (std::size_t i = 0; card.serial.empty() && i < matches.size(); ++i) {
    const bool is_incomplete = chips[i].uuid.empty() && chips[i].pci.empty();
    const bool is_released = read_saved_gpu(directory, chips[i].name).state == "released";
    if (!matches[i].card && is_incomplete && !is_released) return true;
  }
  return false;
}

void add_new_cards(const Directory& directory, Settings& settings, GpuSurvey& survey) {
  const auto match = [&] {
    return device::match_gpus(enrolled_gpus(directory, settings.chips), survey.cards);
  };
  const std::vector<device::GpuMatch> known = match();
  for (std::size_t i = 0; i < survey.cards.size(); ++i) {
    const device::Identity& card = survey.cards[i];
    if (std::ranges::count(known, std::optional(i), &device::GpuMatch::card) != 0) continue;
    if (may_have_entry(card, settings.chips, known, directory)) {
      survey.problems.emplace_back(errc::device_uncertain, card.uuid);
      continue;
    }
    GovernedChip chip;
    chip.name = unused_gpu_name(settings);
    chip.serial = enrolment_identifier(card, survey.cards, settings.chips);
    complete_entry(chip, card);
    settings.chips.push_back(chip);
    if (!chip.serial.empty() && match().back().card == i) continue;
    settings.chips.pop_back();
    survey.problems.emplace_back(errc::device_anonymous, fmt::format("{} ({})", card.model, i));
  }
}

void complete_entries(const Directory& directory, std::vector<GovernedChip>& chips,
                      const Cards& cards) {
  const auto matches = device::match_gpus(enrolled_gpus(directory, chips), cards);
  for (std::size_t i = 0; i < chips.size(); ++i) {
    const std::optional<std::size_t> card = matches[i].card;
    if (!card) continue;
    complete_entry(chips[i], cards[*card]);
    const auto meter = std::ranges::find(matches, device::GpuMatch{card, true}) - matches.begin();
    chips[i].part_of = matches[i].meters ? "" : chips[static_cast<std::size_t>(meter)].name;
  }
}

}  // namespace

bool is_gpu_host(const Settings& settings) {
  return !settings.joined || settings.joined->duty == NodeRole::host;
}

bool is_simulated_by_choice(const Settings& settings) {
  if (!has_simulated_gpus(settings) || settings.simulation == Simulation::fallback) return false;
  return settings.simulation == Simulation::requested || settings.chips != fallback_chips();
}

void update_gpus(const Directory& directory, Settings& settings, GpuSurvey& survey) {
  if (!is_gpu_host(settings) || is_simulated_by_choice(settings)) return;
  Settings next = settings;
  if (has_simulated_gpus(next)) {
    next.former_chips.insert(next.former_chips.end(), next.chips.begin(), next.chips.end());
    next.chips.clear();
    next.simulation = Simulation::unrecorded;
  }
  complete_entries(directory, next.chips, survey.cards);
  add_new_cards(directory, next, survey);
  if (!next.chips.empty()) settings = std::move(next);
}

bool awaits_gpus(const Settings& settings, const GpuSurvey& survey) {
  return is_gpu_host(settings) && !is_simulated_by_choice(settings) && !survey.is_complete();
}

std::vector<std::string> absent_gpus(const Directory& directory, const Settings& settings,
                                     const GpuSurvey& survey) {
  std::vector<std::string> out;
  if (!survey.is_complete() || has_simulated_gpus(settings)) return out;
  const auto matches = device::match_gpus(enrolled_gpus(directory, settings.chips), survey.cards);
  for (std::size_t i = 0; i < matches.size(); ++i)
    if (!matches[i].card) out.push_back(settings.chips[i].name);
  return out;
}

GpuWatcher::GpuWatcher(std::function<GpuSurvey()> survey, TickMillis now)
    : survey_(std::move(survey)), due_(now + pause_) {}

GpuWatcher::~GpuWatcher() {
  if (running_.valid()) running_.wait_for(std::chrono::seconds(3));
}

std::optional<GpuSurvey> GpuWatcher::poll(TickMillis now) {
  if (!running_.valid()) {
    if (now < due_) return std::nullopt;
    std::packaged_task<GpuSurvey()> task(survey_);
    running_ = task.get_future();
    std::thread(std::move(task)).detach();
    return std::nullopt;
  }
  if (running_.wait_for(std::chrono::seconds(0)) != std::future_status::ready) return std::nullopt;
  GpuSurvey out = running_.get();
  // Each attempt on a hanging GPU can leave a process that is stuck in the kernel.
  const bool hangs = std::ranges::any_of(
      out.problems, [](const Failure& why) { return why.error.code == errc::device_hanging; });
  pause_ = std::min(pause_ + pause_, minutes(hangs ? 10 : 1));
  due_ = now + pause_;
  return out;
}

}  // namespace daymark::installation
