#include "daymark/catalog/rules.h"

#include <array>
#include <charconv>
#include <chrono>
#include <set>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/input/named_table.h"
#include "daymark/base/text.h"
#include "daymark/catalog/errors.h"
#include "daymark/catalog/name_text_internal.h"
#include "daymark/catalog/table.h"

namespace daymark::catalog {

namespace {

constexpr std::size_t max_rules_bytes = 1UL << 20;
constexpr std::size_t max_rules = 1000;

struct ThresholdColumn {
  std::string_view name;
  ChipMetric metric;
  bool is_below;
};

constexpr std::array<ThresholdColumn, 10> threshold_columns{{
    {"tpp_at_least", ChipMetric::tpp, false},
    {"tpp_below", ChipMetric::tpp, true},
    {"density_at_least", ChipMetric::density, false},
    {"density_below", ChipMetric::density, true},
    {"memory_gb_per_s_at_least", ChipMetric::memory, false},
    {"memory_gb_per_s_below", ChipMetric::memory, true},
    {"link_gb_per_s_at_least", ChipMetric::link, false},
    {"link_gb_per_s_below", ChipMetric::link, true},
    {"memory_and_link_gb_per_s_at_least", ChipMetric::memory_and_link, false},
    {"memory_and_link_gb_per_s_below", ChipMetric::memory_and_link, true},
}};

/// The columns before those of the thresholds, in this order.
enum RuleColumn : std::size_t {
  set_column,
  clause_column,
  effect_column,
  from_column,
  replaced_column,
  source_column,
  source_date_column,
  confidence_column,
  note_column,
  vendors_column,
  title_column,
  first_threshold_column
};

std::vector<Column> rule_columns() {
  std::vector<Column> out{{{"rule_set", "set"}, false},
                          {{"clause", "rule"}, true},
                          {{"effect"}, false},
                          {{"in_force_from", "from"}, true},
                          {{"replaced_on", "until"}, false},
                          {{"source"}, false},
                          {{"source_date"}, false},
                          {{"confidence"}, false},
                          {{"note"}, false},
                          {{"vendors"}, false},
                          {{"title"}, false}};
  for (const ThresholdColumn& column : threshold_columns)
    out.push_back({{column.name}, false});
  return out;
}

/// "Case by case" and "case-by-case" are case_by_case.
std::optional<RuleEffect> effect_in(std::string_view cell) {
  std::string word = ascii_lower(cell);
  for (char& c : word) {
    if (c == ' ' || c == '-') c = '_';
  }
  if (word.empty() || word == "controlled") return RuleEffect::controlled;
  if (word == "case_by_case") return RuleEffect::case_by_case;
  return std::nullopt;
}

Outcome<std::vector<Threshold>> thresholds_in(const NamedTable& table) {
  std::vector<Threshold> out;
  for (std::size_t i = 0; i < threshold_columns.size(); ++i) {
    const std::size_t column = first_threshold_column + i;
    if (table.cell(column).empty()) continue;
    const std::optional<double> value = table.number(column);
    if (!value || *value < 0) return table.wrong(errc::number_malformed, field::figure, column);
    out.push_back({threshold_columns.at(i).metric, threshold_columns.at(i).is_below, *value});
  }
  // A rule without thresholds would match every chip.
  if (out.empty()) return table.wrong(errc::catalog_rule, no_field, clause_column);
  return out;
}

Outcome<ExportRule> rule_in(const NamedTable& table) {
  const auto text = [&](RuleColumn column) { return std::string(table.cell(column)); };
  ExportRule out;
  out.set = text(set_column);
  out.clause = text(clause_column);
  out.line = table.line();
  const std::optional<RuleEffect> effect = effect_in(table.cell(effect_column));
  if (!effect) return table.wrong(errc::catalog_rule, no_field, effect_column);
  out.effect = *effect;
  out.in_force_from = day_in(table.cell(from_column));
  if (out.in_force_from.empty()) return table.wrong(errc::catalog_rule, no_field, from_column);
  out.replaced_on = day_in(table.cell(replaced_column));
  const bool is_no_day = out.replaced_on.empty() && !table.cell(replaced_column).empty();
  const bool ends_before = !out.replaced_on.empty() && out.replaced_on <= out.in_force_from;
  if (is_no_day || ends_before) return table.wrong(errc::catalog_rule, no_field, replaced_column);
  DAYMARK_TRY(out.thresholds, thresholds_in(table));
  out.from = {text(source_column), text(source_date_column), text(confidence_column),
              text(note_column)};
  out.vendors = names_in(table.cell(vendors_column));
  out.title = text(title_column);
  return out;
}

/// Removes a number from the start of `text` and returns it.
std::optional<unsigned> take_number(std::string_view& text) {
  unsigned out = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), out);
  if (error != std::errc{}) return std::nullopt;
  text.remove_prefix(static_cast<std::size_t>(end - text.data()));
  return out;
}

bool take_mark(std::string_view& text) {
  const bool has_mark = text.starts_with('-') || text.starts_with('/');
  if (has_mark) text.remove_prefix(1);
  return has_mark;
}

}  // namespace

bool ExportRule::is_in_force(std::string_view day) const {
  return in_force_from <= day && (replaced_on.empty() || day < replaced_on);
}

Outcome<std::vector<ExportRule>> parse_rules(std::string_view text, const std::string& subject) {
  NamedTable table(text, subject);
  DAYMARK_CHECK(table.open(rule_columns()));
  std::vector<ExportRule> out;
  while (true) {
    DAYMARK_TRY(const bool more, table.next());
    if (!more) break;
    if (out.size() == max_rules) return table.wrong(errc::catalog_size, no_field, clause_column);
    DAYMARK_TRY(out.emplace_back(), rule_in(table));
  }
  if (out.empty()) return refuse(errc::catalog_rule, subject, "the table has no row");
  return out;
}

Outcome<std::vector<ExportRule>> load_rules(const std::string& path) {
  DAYMARK_TRY(const std::string text, read_text(path, max_rules_bytes));
  return parse_rules(text, path);
}

std::vector<std::string> days_of_change(const std::vector<ExportRule>& rules) {
  std::set<std::string> days;
  for (const ExportRule& rule : rules) {
    days.insert(rule.in_force_from);
    if (!rule.replaced_on.empty()) days.insert(rule.replaced_on);
  }
  return {days.begin(), days.end()};
}

std::string day_in(std::string_view text) {
  constexpr std::size_t day_size = 10;
  if (text.size() > day_size && text[day_size] == 'T') text = text.substr(0, day_size);
  const std::size_t year_size = text.find_first_not_of("0123456789");
  if (year_size != 4) return {};
  const std::optional<unsigned> year = take_number(text);
  if (!year || !take_mark(text)) return {};
  const std::optional<unsigned> month = take_number(text);
  if (!month || !take_mark(text)) return {};
  const std::optional<unsigned> day = take_number(text);
  if (!day || !text.empty()) return {};
  const std::chrono::year_month_day date{std::chrono::year(static_cast<int>(*year)),
                                         std::chrono::month(*month), std::chrono::day(*day)};
  if (!date.ok()) return {};
  return fmt::format("{:04}-{:02}-{:02}", *year, *month, *day);
}

}  // namespace daymark::catalog
