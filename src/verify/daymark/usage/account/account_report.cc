// Prints an account as JSON and as text, with the remarks that a reader needs in order to rely on
// it.
#include <algorithm>
#include <cmath>
#include <map>
#include <sstream>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "daymark/base/json.h"
#include "daymark/base/seconds.h"
#include "daymark/base/text.h"
#include "daymark/base/text_table.h"
#include "daymark/usage/account/account.h"
#include "daymark/usage/account/chip_meter_internal.h"
#include "daymark/usage/account/recording_phrases_internal.h"

namespace daymark::usage {

namespace {

/// A name that is safe to print, such as "GPU 3" or "node2 GPU 3".
std::string gpu_name_of(const ChipAccount& chip) {
  return chip.name.empty() ? fmt::format("GPU {}", chip.gpu) : chip.name;
}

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
      seconds_in(chip.unknown));
}

std::string remark_on_slow_samples(const ChipAccount& chip, const AccountOptions& options) {
  if (chip.samples <= 2 || chip.usual_step <= options.gap) return {};
  return fmt::format(
      "most of its samples are {:g} s apart, and any interval over {:.0f} s counts as a gap. Use "
      "--gap-seconds to change this limit.",
      seconds_in(chip.usual_step), seconds_in(options.gap));
}

std::string remark_on_missing_power(const ChipAccount& chip, const AccountOptions&) {
  if (chip.energy_unknown == Millis{}) return {};
  return fmt::format(
      "neither power nor energy was recorded for {:.1f} s, so no energy is counted for that time.",
      seconds_in(chip.energy_unknown));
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
          "at most {} tera-operations per second. Use --gpu-model or --peak-tera-ops to narrow "
          "them.",
          peak.tera_ops));
    } else if (model.empty() && account.options.peak_of) {
      out.push_back(fmt::format(
          "Where the recording names no GPU model, the bounds assume a peak of {} tera-operations "
          "per second. Use --gpu-model or --peak-tera-ops if that is wrong.",
          peak.tera_ops));
    }
  }
  peaks.erase("");
  if (peaks.size() > 1 && !account.options.peak_of) {
    out.push_back(fmt::format(
        "The recording has {} GPU models, but one peak was given for all of them, so the bounds "
        "may be wrong. Leave out --gpu-model and --peak-tera-ops to use the peak of each model.",
        peaks.size()));
  }
}

/// Says how much of the totals is estimated across gaps, if there are any. It is a warning if gaps
/// that are much longer than the usual step make up a tenth of the time or the energy.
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
      phrase.format_all(fmt::format("{:.1f}", seconds_in(all.time)),
                        fmt::format("{:.1f}", of_time(all)), fmt::format("{:.0f}", all.joules),
                        fmt::format("{:.1f}", of_energy(all))),
      is_warning};
}

/// A remark that applies to many GPUs names the first few and counts the others.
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
  return "Utilisation was not recorded for some periods. For those, the lower bound is 0 and the "
         "upper bound assumes peak performance.";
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

void add_operations(const ledger::Sums& use, ordered_json& out) {
  const double low = static_cast<double>(use.ops_low.value) * tera;
  const double high = static_cast<double>(use.ops_high.value) * tera;
  out["flop"] = (low + high) / 2;
  out["flop_low"] = low;
  out["flop_high"] = high;
}

void add_gap_estimate(const GapEstimate& estimate, ordered_json& out) {
  out["seconds_in_gaps"] = seconds_in(estimate.time);
  out["joules_in_gaps"] = estimate.joules;
}

ordered_json gaps_of(const ChipAccount& chip) {
  ordered_json out = ordered_json::array();
  for (const UnknownSpan& span : chip.unknown_spans) {
    out.push_back(
        {{"gpu", chip.gpu}, {"start_s", seconds_in(span.start)}, {"end_s", seconds_in(span.end)}});
  }
  return out;
}

ordered_json total_of(const Account& account) {
  ordered_json out = json_of(account.total);
  double seconds = 0;
  double integrated = 0;
  GapEstimate in_gaps;
  ordered_json gaps = ordered_json::array();
  for (const ChipAccount& chip : account.chips) {
    seconds += seconds_in(chip.span);
    integrated += chip.integrated_joules;
    in_gaps.add(chip.in_gaps);
    for (ordered_json& gap : gaps_of(chip))
      gaps.push_back(std::move(gap));
  }
  out["chip_seconds"] = seconds;
  out["joules_integrated"] = integrated;
  add_operations(account.total, out);
  out["gaps"] = std::move(gaps);
  add_gap_estimate(in_gaps, out);
  return out;
}

/// The remarks of the text, and what the text says in its summary of the input.
std::vector<std::string> remarks_with_input(const Account& account) {
  std::vector<std::string> out = remarks_on(account);
  if (const std::optional<InputNote> gaps = note_on_gaps(account)) {
    out.insert(gaps->is_warning ? out.begin() : out.end(),
               in_language(gaps->text, Language::english));
  }
  for (const SkippedRows& rows : account.input.skipped) {
    if (!may_hide_data(rows.reason) || rows.examples.empty()) continue;
    out.push_back(fmt::format("Damaged rows that were skipped: {}. The first is in line {}: {}",
                              rows.count, rows.examples.front().line, rows.examples.front().text));
  }
  for (const InputNote& note : account.input.notes)
    out.push_back(in_language(note.text, Language::english));
  return out;
}

ordered_json json_of(const ChipAccount& chip) {
  ordered_json out{{"gpu", chip.gpu},
                   {"samples", chip.samples},
                   {"chip_seconds", seconds_in(chip.span)},
                   {"busy_seconds", seconds_in(chip.busy)},
                   {"unknown_seconds", seconds_in(chip.unknown)},
                   {"energy_unknown_seconds", seconds_in(chip.energy_unknown)},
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
  add_gap_estimate(chip.in_gaps, out);
  out["model"] = chip.model.empty() ? ordered_json(nullptr) : ordered_json(chip.model);
  out["peak_tera_ops"] = chip.peak.tera_ops;
  out["peak_clock_mhz"] =
      chip.peak.clock_mhz > 0 ? ordered_json(chip.peak.clock_mhz) : ordered_json(nullptr);
  out["peak_is_upper_bound"] = chip.peak.is_upper_bound;
  out["name"] = gpu_name_of(chip);
  return out;
}

ordered_json json_of(const UsageInterval& interval) {
  return {{"gpu", interval.gpu},
          {"start_s", seconds_in(interval.start)},
          {"end_s", seconds_in(interval.end)},
          {"use", json_of(interval.use)},
          {"basis", name_of(interval.basis)}};
}

std::string json_text_of(const ordered_json& value) {
  return print_json(value, 2);
}

/// Writes a member of the outermost object, one element at a time.
template <class Items>
void write_json_list(std::string_view name, const Items& items, std::ostream& out) {
  constexpr std::string_view line_break = "\n    ";
  out << ",\n  \"" << name << "\": [";
  std::string_view separator;
  for (const auto& item : items) {
    std::string text = json_text_of(json_of(item));
    for (std::size_t at = text.find('\n'); at != std::string::npos; at = text.find('\n', at + 1))
      text.replace(at, 1, line_break);
    out << std::exchange(separator, ",") << line_break << text;
  }
  out << "\n  ]";
}

/// GPUs that their numbers identify have no need for a column of names.
std::string gpu_table_of(const Account& account) {
  const bool has_names = std::ranges::any_of(account.chips, [](const ChipAccount& chip) {
    return gpu_name_of(chip) != fmt::format("GPU {}", chip.gpu);
  });
  const TextColumn narrow{Align::right, 9};
  const TextColumn wide{Align::right, 13};
  TextTable table({{Align::right, 4}, narrow, narrow, narrow, wide, wide}, {.indent = 2});
  table.add_row(
      {"gpu", "seconds", "busy s", "joules", "tera-ops low", "high", has_names ? "name" : ""});
  for (const ChipAccount& chip : account.chips) {
    table.add_row({std::to_string(chip.gpu), fmt::format("{:.1f}", seconds_in(chip.span)),
                   fmt::format("{:.1f}", seconds_in(chip.busy)),
                   std::to_string(chip.use.joules.value), std::to_string(chip.use.ops_low.value),
                   std::to_string(chip.use.ops_high.value), has_names ? chip.name : ""});
  }
  return table.str();
}

ordered_json json_of(const AccountOptions& options) {
  return {{"peak_tera_ops", options.peak_tera_ops},
          {"clock_lowest", options.clock.lowest},
          {"clock_highest", options.clock.highest},
          {"interval_s", seconds_in(options.interval)},
          {"gap_s", seconds_in(options.gap)}};
}

}  // namespace

void write_json(const Account& account, const std::string& file, std::ostream& out) {
  ordered_json head{
      {"file", file},
      {"level", "L0"},
      {"basis", name_of(weakest(account))},
      {"explanation", explanation_of(weakest(account))},
      {"assumptions", json_of(account.options)},
      {"total", total_of(account)},
      {"remarks", remarks_with_input(account)},
  };
  head["input"] = printed_json(daymark::to_json(account.input));
  const std::string text = json_text_of(head);
  out << std::string_view(text).substr(0, text.rfind('\n'));
  write_json_list("chips", account.chips, out);
  write_json_list("intervals", account.intervals, out);
  out << "\n}";
}

std::string to_json(const Account& account, const std::string& file) {
  std::ostringstream out;
  write_json(account, file, out);
  return std::move(out).str();
}

std::string to_text(const Account& account, const std::string& file) {
  return to_text(account, file, Language::english);
}

std::string to_text(const Account& account, const std::string& file, Language language) {
  const ledger::Sums& total = account.total;
  std::string out = fmt::format(
      "{}: {} GPU{}, {:.1f} GPU-hours, {:.3f} kWh, {} to {} tera-operations (L0: self-reported by "
      "the host)\n",
      file, account.chips.size(), account.chips.size() == 1 ? "" : "s",
      static_cast<double>(total.chip_millis.value) / 3.6e6,
      static_cast<double>(total.joules.value) / 3.6e6, total.ops_low.value, total.ops_high.value);
  if (const std::optional<InputNote> gaps = note_on_gaps(account))
    out += fmt::format("  {}\n", in_language(gaps->text, language));
  if (account.input.may_be_incomplete())
    out += "  Warning: these totals may be incomplete. See the summary of the input below.\n";
  out += fmt::format("  {}\n", explanation_of(weakest(account)));
  for (const std::string& remark : remarks_on(account))
    out += fmt::format("  {}\n", remark);
  out += gpu_table_of(account);
  return account.input.rows_read == 0 ? out : out + daymark::to_text(account.input, language);
}

}  // namespace daymark::usage
