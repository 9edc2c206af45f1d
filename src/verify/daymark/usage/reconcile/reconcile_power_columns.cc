#include <algorithm>
#include <initializer_list>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/input/cell_number.h"
#include "daymark/base/text.h"
#include "daymark/usage/accounting_errors.h"
#include "daymark/usage/reconcile/reconcile_rows_internal.h"

namespace daymark::usage::internal {

namespace {

std::optional<double> watts_per_btu_an_hour() {
  return unit_factor(Dimension::power, "BTU/h");
}

/// The name of a column, split into words: "PSU1InputWatts" has psu, 1, input and watts.
class PowerLogName {
 public:
  explicit PowerLogName(std::string_view text) : text_(text) {
    const auto is_upper = [](char c) { return c >= 'A' && c <= 'Z'; };
    const auto is_lower = [](char c) { return c >= 'a' && c <= 'z'; };
    const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
    char last = ' ';
    for (std::size_t i = 0; i < text.size(); last = text[i++]) {
      const char c = text[i];
      if (!is_upper(c) && !is_lower(c) && !is_digit(c)) continue;
      const bool is_prefixed_unit =
          c == 'W' && !words_.empty() && words_.back().size() == 1 && is_lower(last);
      const bool ends_capitals = is_upper(last) && i + 1 < text.size() && is_lower(text[i + 1]) &&
                                 !starts_with_ignore_case(text.substr(i - 1), "kwh");
      const bool is_new_capital =
          is_upper(c) && !is_prefixed_unit && (is_lower(last) || ends_capitals);
      const bool continues =
          is_digit(c) ? is_digit(last) : (is_upper(last) || is_lower(last)) && !is_new_capital;
      if (!continues) words_.emplace_back();
      words_.back() += ascii_lower(c);
    }
  }

  /// English terms must be whole words. Chinese terms can be anywhere in the name.
  [[nodiscard]] bool has(std::initializer_list<std::string_view> terms) const {
    return std::ranges::any_of(terms, [&](std::string_view term) {
      const bool is_word = term.front() >= 'a' && term.front() <= 'z';
      return is_word ? std::ranges::find(words_, term) != words_.end() : text_.contains(term);
    });
  }

  /// True if a word contains `part`, as "uptime" contains "time".
  [[nodiscard]] bool has_part(std::string_view part) const {
    return std::ranges::any_of(words_, [&](const std::string& one) { return one.contains(part); });
  }

  [[nodiscard]] std::optional<double> unit_watts() const {
    if (has({"千瓦", "瓩"})) return 1000;
    if (has({"毫瓦"})) return 0.001;
    if (has({"µW", "μW"})) return 1e-6;
    for (const std::string& word : words_) {
      if (const std::optional<double> watts = unit_factor(Dimension::power, word)) return watts;
    }
    if (has({"btu"}) && has({"h", "hr", "hour"})) return watts_per_btu_an_hour();
    return std::nullopt;
  }

  [[nodiscard]] bool has_energy_unit() const {
    return has({"kwh", "wh", "j", "joules", "瓦时", "瓦時"}) || (has({"btu"}) && !unit_watts());
  }

  [[nodiscard]] std::string without_digits() const {
    std::string out = ascii_lower(text_);
    std::erase_if(out, [](char c) { return c >= '0' && c <= '9'; });
    return out;
  }

  [[nodiscard]] std::size_t word_count() const { return words_.size(); }

 private:
  std::string_view text_;
  std::vector<std::string> words_;
};

/// What a column measures, from the best source of the machine's power to the worst.
enum class PowerRole : std::uint8_t {
  total,
  plain,
  average,
  output,
  supply_input,
  supply_output,
  heat,        ///< Power in BTU per hour, which some controllers list beside the watts.
  unsuitable,  ///< A limit, an extreme or a component.
  none,
};

bool is_power_name(const PowerLogName& name) {
  if (name.has_energy_unit() ||
      name.has({"state", "status", "factor", "mode", "redundancy", "v", "volts", "voltage", "amps",
                "va", "percent", "%", "状态", "狀態", "因数", "因數"})) {
    return false;
  }
  // PMBus calls the input and output power of a supply PIN and POUT.
  if (name.has({"psu", "ps"}) && name.has({"pin", "pout"})) return true;
  return name.unit_watts() || name.has_part("power") || name.has_part("watt") ||
         name.has({"pwr", "功率", "功耗"});
}

PowerRole power_role(const PowerLogName& name) {
  if (!is_power_name(name)) return PowerRole::none;
  // "min" is also the unit of an averaging period, as in "5 min average".
  const bool is_average = name.has({"avg", "average", "mean", "平均"});
  const bool is_bound =
      name.has({"cap",       "capping", "powercap", "capacity",  "limit",     "powerlimit", "max",
                "maximum",   "minimum", "peak",     "budget",    "threshold", "rated",      "tdp",
                "allocated", "highest", "lowest",   "available", "requested", "headroom",   "限",
                "封顶",      "封頂",    "峰",       "最",        "额定",      "額定"}) ||
      (name.has({"min"}) && !is_average);
  const bool is_component =
      name.has({"cpu", "gpu", "npu", "fan", "fans", "mem", "memory", "dimm", "dram", "pkg",
                "package", "disk", "风扇", "風扇", "内存", "記憶體"});
  if (is_bound || is_component) return PowerRole::unsuitable;
  if (name.unit_watts() == watts_per_btu_an_hour()) return PowerRole::heat;
  const bool is_output = name.has({"out", "output", "pout", "输出", "輸出"});
  const bool is_total = name.has({"total", "system", "sys", "node", "chassis", "platform", "server",
                                  "machine", "总", "總", "整机", "整機", "系统", "系統"});
  if (!is_total && name.has({"psu", "ps", "supply", "电源", "電源"})) {
    return is_output ? PowerRole::supply_output : PowerRole::supply_input;
  }
  if (is_output) return PowerRole::output;
  if (is_average) return PowerRole::average;
  return is_total ? PowerRole::total : PowerRole::plain;
}

std::unexpected<Failure> unclear_power_column(std::span<const std::string_view> names) {
  return refuse(errc::power_column, "", fmt::format("\"{}\"", fmt::join(names, "\", \"")));
}

using PowerIndexes = std::vector<std::size_t>;

/// Returns nothing unless every chosen column exists.
PowerIndexes chosen_power_columns(std::span<const std::string_view> names,
                                  std::span<const std::string> chosen) {
  std::set<std::size_t> out;
  for (const std::string& wanted : chosen) {
    std::size_t i = 0;
    while (i < names.size() && !equals_ignore_case(names[i], wanted) &&
           wanted != std::to_string(i + 1)) {
      ++i;
    }
    if (i == names.size()) return {};
    out.insert(i);
  }
  return {out.begin(), out.end()};
}

/// Returns the one best column, or the columns of all power supplies. Returns nothing if the choice
/// is ambiguous.
PowerIndexes best_power_columns(std::span<const PowerLogName> names,
                                std::span<const PowerRole> roles) {
  const PowerRole best = std::ranges::min(roles);
  if (best >= PowerRole::unsuitable) return {};
  PowerIndexes out;
  std::set<std::string> patterns;
  for (std::size_t i = 0; i < roles.size(); ++i) {
    if (roles[i] != best) continue;
    out.push_back(i);
    patterns.insert(names[i].without_digits());
  }
  const bool are_supplies =
      (best == PowerRole::supply_input || best == PowerRole::supply_output) && patterns.size() == 1;
  return out.size() == 1 || are_supplies ? out : PowerIndexes();
}

/// Returns nothing if no column has the time.
std::optional<PowerColumns> time_columns_in(std::span<const PowerLogName> names,
                                            std::span<const PowerRole> roles) {
  std::optional<std::size_t> time;
  std::optional<std::size_t> date;
  std::optional<std::size_t> other;
  for (std::size_t i = names.size(); i-- > 0;) {
    const PowerLogName& name = names[i];
    if (roles[i] != PowerRole::none || name.has({"peak", "max", "minimum", "zone", "峰"})) continue;
    if (name.has({"time", "timestamp", "datetime", "时间", "時間", "时刻", "時刻"})) {
      time = i;
    } else if (name.has({"date", "日期"})) {
      date = i;
    } else if (name.has({"t", "ts", "epoch", "elapsed", "seconds"}) || name.has_part("time")) {
      other = i;
    }
  }
  if (!time && !date && !other) return std::nullopt;
  PowerColumns out;
  out.time = time.value_or(date.value_or(other.value_or(0)));
  if (time) out.date = date;
  if (names[out.time].has({"ms", "millis", "milliseconds"})) out.unit_seconds = 0.001;
  if (names[out.time].has({"min", "minutes"})) out.unit_seconds = 60;
  return out;
}

}  // namespace

Outcome<std::optional<PowerColumns>> power_columns_in_header(
    std::span<const std::string_view> names, std::span<const std::string> chosen,
    bool is_time_first) {
  std::vector<PowerLogName> words(names.begin(), names.end());
  std::vector<PowerRole> roles;
  std::ranges::transform(words, std::back_inserter(roles), power_role);
  std::optional<PowerColumns> out = time_columns_in(words, roles);
  if (!out && is_time_first && roles.front() == PowerRole::none) out.emplace();
  if (!out) return std::nullopt;
  const PowerIndexes indexes =
      chosen.empty() ? best_power_columns(words, roles) : chosen_power_columns(names, chosen);
  const bool names_no_power = indexes.empty() && std::ranges::min(roles) == PowerRole::none;
  for (std::size_t i = 0; i < words.size(); ++i) {
    // Without `is_time_first`, a row that names no power may still be a title.
    const bool is_wanted = (names_no_power && is_time_first) || std::ranges::count(indexes, i) > 0;
    if (is_wanted && words[i].has_energy_unit()) {
      return refuse(errc::power_energy, "", fmt::format("\"{}\"", names[i]));
    }
  }
  if (names_no_power) return std::nullopt;
  if (indexes.empty()) return unclear_power_column(names);
  for (const std::size_t i : indexes)
    out->power.push_back({i, words[i].unit_watts().value_or(1)});
  for (std::size_t i = 0; i < words.size(); ++i) {
    const bool names_series = words[i].has({"host", "hostname", "node", "server", "instance", "psu",
                                            "sensor", "name", "主机", "主機", "节点", "節點"});
    const bool is_label = words[i].word_count() <= (words[i].has({"name", "id"}) ? 2U : 1U);
    if (names_series && is_label && roles[i] == PowerRole::none &&
        std::ranges::find(indexes, i) == indexes.end()) {
      out->series.push_back(i);
    }
  }
  return out;
}

Outcome<PowerColumns> power_columns_without_header(std::span<const std::string_view> cells,
                                                   std::span<const std::string> chosen) {
  PowerIndexes indexes = chosen_power_columns(cells, chosen);
  if (chosen.empty()) {
    const auto is_number = [](std::string_view cell) {
      return NumberParser(';').measure(cell, {Dimension::power}).kind == CellKind::value;
    };
    if (std::ranges::none_of(cells.subspan(2), is_number)) indexes = {1};
  }
  if (indexes.empty()) return unclear_power_column(cells);
  PowerColumns out;
  for (const std::size_t i : indexes)
    out.power.push_back({i, 1});
  return out;
}

}  // namespace daymark::usage::internal
