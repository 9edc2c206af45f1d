// The account as JSON and as text.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "daymark/base/text_table.h"
#include "daymark/usage/account.h"
#include "daymark/usage/chip_meter_internal.h"

namespace daymark::usage {

namespace {

using nlohmann::ordered_json;

constexpr std::uint64_t exact_in_json = 1ULL << 53;

ordered_json number(std::uint64_t value) {
  if (value > exact_in_json) return std::to_string(value);
  return value;
}

std::string_view name_of(Basis basis) {
  switch (basis) {
    case Basis::tensor_activity: return "tensor activity";
    case Basis::utilisation: return "utilisation";
    case Basis::nothing: break;
  }
  return "nothing";
}

std::string_view explanation_of(Basis basis) {
  switch (basis) {
    case Basis::tensor_activity:
      return "Operations are calculated as tensor activity times peak performance, at the recorded "
             "clock speed or, if none was recorded, at any speed in the stated range.";
    case Basis::utilisation:
      return "Tensor activity was not recorded, so the lower bound is 0 and the upper bound "
             "assumes peak performance whenever a program was running.";
    case Basis::nothing: break;
  }
  return "Some periods were not recorded. For those, the lower bound is 0 and the upper bound "
         "assumes peak performance.";
}

Basis weakest(const Account& account) {
  Basis out = Basis::tensor_activity;
  for (const ChipAccount& chip : account.chips)
    out = std::max(out, chip.basis);
  return out;
}

ordered_json json_of(const ledger::Sums& use) {
  return {{"chip_ms", number(use.chip_millis.value)},
          {"joules", number(use.joules.value)},
          {"tera_ops_low", number(use.ops_low.value)},
          {"tera_ops_high", number(use.ops_high.value)}};
}

constexpr double tera = 1e12;

/// The counter's word where it has one: it misses nothing between two samples.
double joules_of(const ChipAccount& chip) {
  return chip.counter_joules.value_or(chip.integrated_joules);
}

/// Whether counter and power over time tell of different energies.
bool contradicts(const ChipAccount& chip) {
  constexpr double least = 100;
  constexpr double most_apart = 0.1;
  if (!chip.counter_joules || chip.integrated_joules < least) return false;
  return std::abs(*chip.counter_joules / chip.integrated_joules - 1) > most_apart;
}

void add_operations(const ledger::Sums& use, ordered_json& out) {
  const double low = static_cast<double>(use.ops_low.value) * tera;
  const double high = static_cast<double>(use.ops_high.value) * tera;
  out["flop"] = (low + high) / 2;
  out["flop_low"] = low;
  out["flop_high"] = high;
}

ordered_json gaps_of(const ChipAccount& chip) {
  ordered_json out = ordered_json::array();
  for (const UnknownSpan& span : chip.unknown_spans) {
    out.push_back(
        {{"gpu", chip.gpu}, {"start_s", seconds_of(span.start)}, {"end_s", seconds_of(span.end)}});
  }
  return out;
}

ordered_json total_of(const Account& account) {
  ordered_json out = json_of(account.total);
  double seconds = 0;
  double integrated = 0;
  ordered_json gaps = ordered_json::array();
  for (const ChipAccount& chip : account.chips) {
    seconds += seconds_of(chip.span);
    integrated += chip.integrated_joules;
    for (ordered_json& gap : gaps_of(chip))
      gaps.push_back(std::move(gap));
  }
  out["chip_seconds"] = seconds;
  out["joules_integrated"] = integrated;
  add_operations(account.total, out);
  out["gaps"] = std::move(gaps);
  return out;
}

/// Mean seconds between two samples.
double rhythm_of(const ChipAccount& chip) {
  return seconds_of(chip.span) / static_cast<double>(std::max<std::uint64_t>(chip.samples, 2) - 1);
}

/// Then hardly anything is known, and the recorder is not to blame.
bool is_slower_than_gap(const ChipAccount& chip, const AccountOptions& options) {
  return chip.samples > 2 && rhythm_of(chip) > seconds_of(options.gap);
}

/// What a reader should know before believing the figures, a sentence each.
std::vector<std::string> remarks_on(const Account& account) {
  std::vector<std::string> out;
  for (const ChipAccount& chip : account.chips) {
    if (chip.counter_in_millijoules) {
      out.push_back(
          fmt::format("GPU {}: the power readings show that the energy counter is in millijoules, "
                      "so it was converted.",
                      chip.gpu));
    }
    if (chip.unknown >= seconds(1)) {
      out.push_back(fmt::format(
          "GPU {}: there is no usable data for {:.1f} s, because samples are missing or sensors "
          "contradict each other. The GPU may have run at peak performance in that time.",
          chip.gpu, seconds_of(chip.unknown)));
    }
    if (is_slower_than_gap(chip, account.options)) {
      out.push_back(
          fmt::format("GPU {}: its samples are {:.0f} s apart, and any interval over {:.0f} s "
                      "counts as a gap. Use --gap-seconds to change this limit.",
                      chip.gpu, rhythm_of(chip), seconds_of(account.options.gap)));
    }
    if (chip.energy_unknown > Millis{}) {
      out.push_back(
          fmt::format("GPU {}: neither power nor energy was recorded for {:.1f} s, so no energy is "
                      "counted for that time.",
                      chip.gpu, seconds_of(chip.energy_unknown)));
    }
    if (contradicts(chip)) {
      out.push_back(
          fmt::format("GPU {}: the energy counter shows {:.0f} J, but the power readings add up to "
                      "{:.0f} J. One of them is wrong.",
                      chip.gpu, *chip.counter_joules, chip.integrated_joules));
    }
  }
  const TelemetryNotes& notes = account.notes;
  if (notes.missing > 0) out.push_back(fmt::format("Cells without a value: {}.", notes.missing));
  if (notes.impossible > 0) {
    out.push_back(
        fmt::format("Cells with an impossible value, treated as empty: {}.", notes.impossible));
  }
  if (notes.assumed_seconds) {
    out.emplace_back(
        "The recording has no timestamps, so each round of samples counts as one second.");
  }
  return out;
}

ordered_json json_of(const ChipAccount& chip) {
  ordered_json out{{"gpu", chip.gpu},
                   {"samples", chip.samples},
                   {"chip_seconds", seconds_of(chip.span)},
                   {"busy_seconds", seconds_of(chip.busy)},
                   {"unknown_seconds", seconds_of(chip.unknown)},
                   {"energy_unknown_seconds", seconds_of(chip.energy_unknown)},
                   {"use", json_of(chip.use)},
                   {"basis", name_of(chip.basis)},
                   {"joules_from_power", chip.integrated_joules}};
  out["joules_from_counter"] =
      chip.counter_joules ? ordered_json(*chip.counter_joules) : ordered_json(nullptr);
  out["counter_resets"] = chip.counter_resets;
  out["joules"] = joules_of(chip);
  out["joules_integrated"] = chip.integrated_joules;
  add_operations(chip.use, out);
  out["gaps"] = gaps_of(chip);
  out["model"] = chip.model.empty() ? ordered_json(nullptr) : ordered_json(chip.model);
  out["peak_tera_ops"] = chip.peak.tera_ops;
  out["peak_clock_mhz"] =
      chip.peak.clock_mhz > 0 ? ordered_json(chip.peak.clock_mhz) : ordered_json(nullptr);
  return out;
}

ordered_json json_of(const UsageInterval& interval) {
  return {{"gpu", interval.gpu},
          {"start_s", seconds_of(interval.start)},
          {"end_s", seconds_of(interval.end)},
          {"use", json_of(interval.use)},
          {"basis", name_of(interval.basis)}};
}

template <class Items>
ordered_json list_of(const Items& items) {
  ordered_json out = ordered_json::array();
  for (const auto& item : items)
    out.push_back(json_of(item));
  return out;
}

ordered_json json_of(const AccountOptions& options) {
  return {{"peak_tera_ops", options.peak_tera_ops},
          {"clock_lowest", options.clock.lowest},
          {"clock_highest", options.clock.highest},
          {"interval_s", seconds_of(options.interval)},
          {"gap_s", seconds_of(options.gap)}};
}

}  // namespace

std::string to_json(const Account& account, const std::string& file) {
  const ordered_json out{
      {"file", file},
      {"level", "L0"},
      {"basis", name_of(weakest(account))},
      {"explanation", explanation_of(weakest(account))},
      {"assumptions", json_of(account.options)},
      {"total", total_of(account)},
      {"remarks", remarks_on(account)},
      {"chips", list_of(account.chips)},
      {"intervals", list_of(account.intervals)},
  };
  return out.dump(2, ' ', false, ordered_json::error_handler_t::replace);
}

std::string to_text(const Account& account, const std::string& file) {
  const ledger::Sums& total = account.total;
  std::string out = fmt::format(
      "{}: {} GPU{}, {:.1f} GPU-hours, {:.3f} kWh, {} to {} tera-operations (L0: self-reported by "
      "the host)\n",
      file, account.chips.size(), account.chips.size() == 1 ? "" : "s",
      static_cast<double>(total.chip_millis.value) / 3.6e6,
      static_cast<double>(total.joules.value) / 3.6e6, total.ops_low.value, total.ops_high.value);
  out += fmt::format("  {}\n", explanation_of(weakest(account)));
  for (const std::string& remark : remarks_on(account))
    out += fmt::format("  {}\n", remark);
  const TextColumn narrow{Align::right, 9};
  const TextColumn wide{Align::right, 13};
  TextTable table({{Align::right, 4}, narrow, narrow, narrow, wide, wide}, {.indent = 2});
  table.add_row({"gpu", "seconds", "busy s", "joules", "tera-ops low", "high"});
  for (const ChipAccount& chip : account.chips) {
    table.add_row({std::to_string(chip.gpu), fmt::format("{:.1f}", seconds_of(chip.span)),
                   fmt::format("{:.1f}", seconds_of(chip.busy)),
                   std::to_string(chip.use.joules.value), std::to_string(chip.use.ops_low.value),
                   std::to_string(chip.use.ops_high.value)});
  }
  return out + table.str();
}

}  // namespace daymark::usage
