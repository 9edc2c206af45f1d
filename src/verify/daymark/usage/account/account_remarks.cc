#include <algorithm>
#include <cmath>
#include <map>

#include <fmt/format.h>

#include "daymark/base/text.h"
#include "daymark/usage/account/account_remarks_internal.h"
#include "daymark/usage/account/chip_meter_internal.h"
#include "daymark/usage/account/recording_phrases_internal.h"

namespace daymark::usage::internal {

namespace {

/// Returns a remark on one GPU, without its name, or an empty text.
using GpuRemark = std::string (*)(const ChipAccount&, const AccountOptions&);

std::string remark_on_millijoules(const ChipAccount& chip, const AccountOptions&) {
  if (!chip.counter_in_millijoules) return {};
  return "the power readings show that the energy counter is in millijoules, so it was converted.";
}

std::string remark_on_gaps(const ChipAccount& chip, const AccountOptions&) {
  if (chip.unknown < seconds(1)) return {};
  return fmt::format(
      "there is no usable data for {:.1f} s, because samples are missing or sensors contradict "
      "each other. The GPU may have run at peak performance in that time.",
      seconds_of(chip.unknown));
}

std::string remark_on_slow_samples(const ChipAccount& chip, const AccountOptions& options) {
  if (chip.samples <= 2 || chip.usual_step <= options.gap) return {};
  return fmt::format(
      "most of its samples are {:g} s apart, and any interval over {:.0f} s counts as a gap. Use "
      "--gap-seconds to change this limit.",
      seconds_of(chip.usual_step), seconds_of(options.gap));
}

std::string remark_on_missing_power(const ChipAccount& chip, const AccountOptions&) {
  if (chip.energy_unknown == Millis{}) return {};
  return fmt::format(
      "neither power nor energy was recorded for {:.1f} s, so no energy is counted for that time.",
      seconds_of(chip.energy_unknown));
}

std::string remark_on_counter(const ChipAccount& chip, const AccountOptions&) {
  constexpr double least_joules = 100;
  constexpr double tolerance = 0.1;
  if (!chip.counter_joules || chip.integrated_joules < least_joules) return {};
  if (std::abs(*chip.counter_joules / chip.integrated_joules - 1) <= tolerance) return {};
  return fmt::format(
      "the energy counter shows {:.0f} J, but the power readings add up to {:.0f} J. One of them "
      "is wrong.",
      *chip.counter_joules, chip.integrated_joules);
}

void add_gpu_remarks(const Account& account, GpuRemark remark, std::vector<std::string>& out) {
  constexpr std::size_t named_max = 8;
  std::size_t count = 0;
  for (const ChipAccount& chip : account.chips) {
    const std::string text = remark(chip, account.options);
    if (!text.empty() && ++count <= named_max)
      out.push_back(fmt::format("{}: {}", gpu_name_of(chip), text));
  }
  if (count > named_max)
    out.push_back(fmt::format("Other GPUs with the same problem: {}.", count - named_max));
}

void add_model_remarks(const Account& account, std::vector<std::string>& out) {
  std::map<std::string, ChipPeak> peaks;
  for (const ChipAccount& chip : account.chips)
    peaks.try_emplace(sanitise(chip.model), chip.peak);
  for (const auto& [model, peak] : peaks) {
    if (peak.is_upper_bound && !model.empty()) {
      out.push_back(fmt::format(
          "The catalogue has no peak performance for {}, so the lower bound is 0 and the upper "
          "bound assumes at most {} tera-operations per second. Use --peak-tera-ops to give the "
          "true peak.",
          model, peak.tera_ops));
    } else if (model.empty() && peak.is_upper_bound) {
      out.push_back(fmt::format(
          "Where the recording names no GPU model, the lower bound is 0 and the upper bound "
          "assumes "
          "at most {} tera-operations per second. Use --chip or --peak-tera-ops to narrow them.",
          peak.tera_ops));
    } else if (model.empty() && account.options.peak_of) {
      out.push_back(fmt::format(
          "Where the recording names no GPU model, the bounds assume a peak of {} tera-operations "
          "per second. Use --chip or --peak-tera-ops if that is wrong.",
          peak.tera_ops));
    }
  }
  peaks.erase("");
  if (peaks.size() > 1 && !account.options.peak_of) {
    out.push_back(fmt::format(
        "The recording has {} GPU models, but one peak was given for all of them, so the bounds "
        "may be wrong. Leave out --chip and --peak-tera-ops to use the peak of each model.",
        peaks.size()));
  }
}

}  // namespace

std::string gpu_name_of(const ChipAccount& chip) {
  return chip.name.empty() ? fmt::format("GPU {}", chip.gpu) : chip.name;
}

std::optional<InputNote> note_on_gaps(const Account& account) {
  constexpr double warning_percent = 10;
  GapEstimate all;
  GapEstimate in_long;
  for (const ChipAccount& chip : account.chips) {
    all.add(chip.in_gaps);
    in_long.add(chip.in_long_gaps);
  }
  if (all.time == Millis{}) return std::nullopt;
  const auto percent = [](double part, std::uint64_t whole) {
    return std::min(100.0, 100 * part / std::max(1.0, static_cast<double>(whole)));
  };
  const auto of_time = [&](const GapEstimate& part) {
    return percent(static_cast<double>(part.time.value), account.total.chip_millis.value);
  };
  const auto of_energy = [&](const GapEstimate& part) {
    return percent(part.joules, account.total.joules.value);
  };
  const bool is_warning = std::max(of_time(in_long), of_energy(in_long)) >= warning_percent;
  const Phrase& phrase = is_warning ? recording_phrase::long_gaps : recording_phrase::gaps;
  return InputNote{
      "gaps",
      phrase.format_all(fmt::format("{:.1f}", seconds_of(all.time)),
                        fmt::format("{:.1f}", of_time(all)), fmt::format("{:.0f}", all.joules),
                        fmt::format("{:.1f}", of_energy(all))),
      is_warning};
}

std::vector<std::string> remarks_on(const Account& account) {
  std::vector<std::string> out;
  for (const GpuRemark remark : {remark_on_millijoules, remark_on_gaps, remark_on_slow_samples,
                                 remark_on_missing_power, remark_on_counter}) {
    add_gpu_remarks(account, remark, out);
  }
  add_model_remarks(account, out);
  const TelemetryNotes& notes = account.notes;
  if (notes.missing > 0) out.push_back(fmt::format("Cells without a value: {}.", notes.missing));
  if (notes.impossible > 0) {
    out.push_back(
        fmt::format("Cells with an impossible value, treated as empty: {}.", notes.impossible));
  }
  if (notes.assumed_seconds) {
    out.emplace_back(
        "The recording has no timestamps, so each round of samples counts as one second. Use "
        "--sample-interval if it was recorded at another rate.");
  }
  return out;
}

}  // namespace daymark::usage::internal
