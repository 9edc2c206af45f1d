#include "daymark/node/installation/gpu_discovery.h"

#include <algorithm>
#include <charconv>
#include <filesystem>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/time.h"
#include "daymark/node/installation/gpus/gpu_update.h"
#include "daymark/usage/account/account.h"

namespace daymark::installation {

namespace {

constexpr unsigned recorded_chips = 8;  // In the bundled recording.
constexpr unsigned simulated_max = 64;  // chips_usage also states this limit.
constexpr std::string_view simulated = "simulated:";
constexpr std::string_view replay = "replay:";

std::vector<GovernedChip> simulated_chips(unsigned count) {
  std::vector<GovernedChip> out;
  out.reserve(count);
  for (unsigned i = 0; i < count; ++i) {
    out.push_back({fmt::format("gpu{}", i), "simulated H100 (recorded telemetry)",
                   fmt::format("simulated-{}", i), std::string(shipped_recording),
                   i % recorded_chips});
  }
  return out;
}

Outcome<std::vector<GovernedChip>> count_of(std::string_view text) {
  unsigned count = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), count);
  const bool whole = error == std::errc{} && end == text.data() + text.size();
  if (!whole || count == 0 || count > simulated_max) {
    return refuse(errc::usage_wrong, {}, std::string(chips_usage));
  }
  return simulated_chips(count);
}

Outcome<std::vector<GovernedChip>> chips_in(const std::string& file) {
  usage::AccountOptions how;
  how.peak_tera_ops = 1;
  DAYMARK_TRY(const usage::Account account, usage::account_file(file, how));
  std::error_code none;
  const std::string path = std::filesystem::absolute(file, none).string();
  std::vector<GovernedChip> out;
  out.reserve(account.chips.size());
  for (const usage::ChipAccount& chip : account.chips) {
    out.push_back({fmt::format("gpu{}", chip.gpu), "simulated (recorded telemetry)",
                   fmt::format("recorded-{}", chip.gpu), path, chip.gpu});
  }
  return out;
}

}  // namespace

std::vector<GovernedChip> fallback_chips() {
  return simulated_chips(recorded_chips);
}

Outcome<std::vector<GovernedChip>> choose_chips(const std::string& choice,
                                                const device::VendorLibraries& libraries) {
  if (choice == "detect") {
    DAYMARK_TRY(std::vector<GovernedChip> found, find_new_chips({}, libraries));
    return found.empty() ? fallback_chips() : std::move(found);
  }
  if (choice.starts_with(simulated))
    return count_of(std::string_view(choice).substr(simulated.size()));
  if (choice.starts_with(replay)) return chips_in(choice.substr(replay.size()));
  return refuse(errc::usage_wrong, {}, std::string(chips_usage));
}

Outcome<std::vector<GovernedChip>> find_new_chips(const std::vector<GovernedChip>& chips,
                                                  const device::VendorLibraries& libraries) {
  if (std::ranges::any_of(chips, &GovernedChip::is_simulated)) return std::vector<GovernedChip>{};
  SystemClock clock;
  GpuSurvey survey = survey_gpus({[&] { return device::open_vendors(clock, libraries); }});
  if (survey.cards.empty() && !survey.is_empty()) return std::unexpected(survey.problems.front());
  Settings settings;
  settings.chips = chips;
  // No file can be below this directory, so no GPU counts as released.
  update_gpus(Directory("/dev/null"), settings, survey);
  return std::vector(settings.chips.begin() + std::ssize(chips), settings.chips.end());
}

}  // namespace daymark::installation
