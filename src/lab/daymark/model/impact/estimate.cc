#include "daymark/model/impact/estimate.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include <fmt/format.h>

#include "daymark/base/json.h"
#include "daymark/base/text_table.h"

namespace daymark::impact {

namespace {

using nlohmann::ordered_json;

/// The JSON fields of renamed options keep their released names.
constexpr auto released_fields = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"--beacons-per-renewal", "landmarks"},
    {"--deadline-days", "days"},
    {"--detect-within", "within"},
    {"--gpu-model", "chip"},
    {"--gpus", "chips"},
    {"--inventory", "fleet"},
    {"--packets", "probes"},
    {"--probability", "confidence"},
});

/// Converts "--mean-outage" to "mean_outage".
std::string field_name(std::string_view option) {
  for (const auto& [renamed, field] : released_fields)
    if (option == renamed) return std::string(field);
  option.remove_prefix(std::min(option.find_first_not_of('-'), option.size()));
  std::string out(option);
  std::ranges::replace(out, '-', '_');
  return out;
}

ordered_json figure_json(const EstimatedValue& figure) {
  ordered_json out;
  out["value"] = figure.value;
  out["simulated"] = figure.simulated ? ordered_json(*figure.simulated) : ordered_json(nullptr);
  out["unit"] = figure.unit;
  out["agrees"] = figure.agrees();
  return out;
}

std::string with_thousands(std::string digits) {
  constexpr std::size_t group = 3;
  const std::size_t first = digits.starts_with('-') ? 1 : 0;
  std::size_t at = std::min(digits.find('.'), digits.size());
  while (at > first + group) {
    at -= group;
    digits.insert(at, ",");
  }
  return digits;
}

std::string amount_of(double value, const std::string& unit) {
  return unit.empty() ? number_words(value) : number_words(value) + " " + unit;
}

/// One row per value, with a separate column for the simulation.
std::string figure_lines(const Estimate& answer) {
  TextTable table({{}, {Align::right}}, {.indent = 2});
  const auto is_simulated = [](const EstimatedValue& one) { return one.simulated.has_value(); };
  if (std::ranges::any_of(answer.figures, is_simulated))
    table.add_row({"", "formula", "simulated"});
  for (const EstimatedValue& figure : answer.figures) {
    std::string simulated = figure.simulated ? amount_of(*figure.simulated, figure.unit) : "";
    if (!figure.agrees()) simulated += "  differs";
    table.add_row({figure.text, amount_of(figure.value, figure.unit), std::move(simulated)});
  }
  return table.str();
}

}  // namespace

bool EstimatedValue::agrees() const {
  if (!simulated) return true;
  const double larger = std::max(std::abs(value), std::abs(*simulated));
  return std::abs(value - *simulated) <= tolerance * larger;
}

bool Estimate::agrees() const {
  return std::ranges::all_of(figures, &EstimatedValue::agrees);
}

std::string number_words(double value) {
  constexpr double least = 1e-3;
  constexpr double most = 1e15;
  constexpr int digits = 4;
  const double size = std::abs(value);
  if (size == 0) return "0";
  const bool is_readable = size >= least && size < most;
  if (!is_readable) return fmt::format("{:.3g}", value);
  const int whole = static_cast<int>(std::floor(std::log10(size))) + 1;
  std::string out = fmt::format("{:.{}f}", value, std::max(0, digits - whole));
  if (out.contains('.')) {
    out.erase(out.find_last_not_of('0') + 1);
    if (out.ends_with('.')) out.pop_back();
  }
  return with_thousands(std::move(out));
}

std::string to_json(const Estimate& answer) {
  ordered_json out;
  out["summary"] = answer.summary;
  out["question"] = answer.question;
  out["given"] = ordered_json::object();
  for (const Parameter& given : answer.given)
    out["given"][field_name(given.name)] = given.value;
  out["figures"] = ordered_json::object();
  for (const EstimatedValue& figure : answer.figures)
    out["figures"][figure.name] = figure_json(figure);
  out["closed_form"] = answer.closed_form;
  out["simulation"] = answer.simulation;
  out["notes"] = answer.notes;
  out["agrees"] = answer.agrees();
  return print_json(out, 2);
}

std::string to_text(const Estimate& answer) {
  std::string out = answer.summary.empty() ? "" : answer.summary + "\n\n";
  out += answer.question + "\n";
  std::string given;
  for (const Parameter& one : answer.given)
    given += fmt::format(" {} {}", one.name, one.value);
  if (!given.empty()) out += " " + given + "\n";
  out += "\n" + figure_lines(answer) + "\n";
  if (!answer.closed_form.empty()) out += fmt::format("Formula: {}\n", answer.closed_form);
  if (!answer.simulation.empty()) {
    out += fmt::format(
        "Simulated: {}. {}\n", answer.simulation,
        answer.agrees() ? "It agrees with the formula, but neither is a measurement."
                        : "It differs from the formula in the marked rows; see the notes below.");
  }
  for (const std::string& note : answer.notes)
    out += fmt::format("- {}\n", note);
  return out;
}

}  // namespace daymark::impact
