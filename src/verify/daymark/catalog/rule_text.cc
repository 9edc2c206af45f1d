// Prints the verdicts of export rules and of licence requests, as text and as JSON.
#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/json.h"
#include "daymark/base/text_table.h"
#include "daymark/catalog/figure_text_internal.h"
#include "daymark/catalog/licence_request.h"
#include "daymark/catalog/phrasebook.h"
#include "daymark/catalog/phrases_internal.h"
#include "daymark/catalog/rule_judge.h"

namespace daymark::catalog {

namespace {

constexpr std::size_t day_width = 12;

std::string_view holds_word(Holds holds) {
  if (holds == Holds::unknown) return "unknown";
  return holds == Holds::yes ? "yes" : "no";
}

std::string measured_text(const ChipMeasures& measures, ChipMetric metric, const char* unit,
                          const Phrasebook& say) {
  const MeasuredFigure& figure = measures.at(metric);
  const std::string value = figure.value ? short_text(figure.value) + unit : say(phrase::not_known);
  return figure.arithmetic.empty() ? value : fmt::format("{} = {}", value, figure.arithmetic);
}

std::string standings_table(std::span<const ChipStandings> chips, const Phrasebook& say) {
  std::vector<TextColumn> columns(1);
  std::vector<std::string> heading{""};
  for (const RuleVerdict& verdict : chips.front().verdicts) {
    columns.push_back({Align::left, day_width});
    heading.push_back(verdict.day);
  }
  TextTable table(std::move(columns));
  table.add_row(std::move(heading));
  for (const ChipStandings& one : chips) {
    std::vector<std::string> row{one.chip->id};
    for (const RuleVerdict& verdict : one.verdicts)
      row.emplace_back(say.find(word_of(verdict.standing)));
    table.add_row(std::move(row));
  }
  return table.str();
}

std::string ground_text(const RuleFinding& finding, const Phrasebook& say) {
  const ExportRule& rule = *finding.rule;
  return say(phrase::rule_line, rule.set, rule.set.empty() ? "" : " ", say.find(rule.clause),
             rule.line, say.translate(finding.arithmetic));
}

nlohmann::ordered_json ground_json(const RuleFinding& finding) {
  nlohmann::ordered_json out;
  out["rule_set"] = finding.rule->set;
  out["clause"] = finding.rule->clause;
  out["line"] = finding.rule->line;
  out["holds"] = holds_word(finding.holds);
  out["applies"] = finding.applies;
  out["arithmetic"] = finding.arithmetic;
  out["source"] = finding.rule->from.source;
  return out;
}

/// {"on","standing","needs_export_licence","grounds":[…]}
nlohmann::ordered_json verdict_json(const RuleVerdict& verdict) {
  nlohmann::ordered_json out;
  out["on"] = verdict.day;
  out["standing"] = word_of(verdict.standing);
  const Holds needed = verdict.needs_licence();
  out["needs_export_licence"] = needed == Holds::unknown
                                    ? nlohmann::ordered_json()
                                    : nlohmann::ordered_json(needed == Holds::yes);
  out["grounds"] = nlohmann::ordered_json::array();
  for (const RuleFinding& finding : verdict.grounds())
    out["grounds"].push_back(ground_json(finding));
  return out;
}

/// Prints the date and the classification, and then one line for each deciding rule.
std::string verdict_text(const RuleVerdict& verdict, Language language = Language::english) {
  const Phrasebook say = catalog_phrases(language);
  std::string out =
      fmt::format("  {}  {}\n", verdict.day, std::string(say.find(word_of(verdict.standing))));
  if (verdict.findings.empty()) out += say(phrase::no_rule_for_date);
  for (const RuleFinding& finding : verdict.grounds())
    out += ground_text(finding, say);
  return out;
}

std::string grounds_text(const ChipStandings& one, Language language) {
  const Phrasebook say = catalog_phrases(language);
  const ChipMeasures measures = measure(*one.chip);
  std::string out = say(phrase::chip_measures, say.find(one.chip->name),
                        measured_text(measures, ChipMetric::tpp, "", say),
                        measured_text(measures, ChipMetric::density, "", say),
                        measured_text(measures, ChipMetric::memory, " GB/s", say),
                        measured_text(measures, ChipMetric::link, " GB/s", say));
  for (const RuleVerdict& verdict : one.verdicts)
    out += verdict_text(verdict, language);
  return out;
}

/// Uses an exponent for large numbers, such as counts of operations.
std::string amount_text(const Figure& figure) {
  constexpr double widest = 1e9;
  return figure && *figure >= widest ? fmt::format("{:.4g}", *figure) : short_text(figure);
}

std::string limit_text(const LimitCheck& check) {
  const bool is_over = check.asked && *check.asked > check.limit;
  const std::string of = check.arithmetic.empty() ? "" : " = " + check.arithmetic;
  return fmt::format("{}: {}{} {} {}", check.what, amount_text(check.asked), of,
                     is_over ? ">" : "<=", amount_text(check.limit));
}

nlohmann::ordered_json limit_json(const LimitCheck& check) {
  nlohmann::ordered_json out;
  out["name"] = check.name;
  out["limit"] = rounded_json(check.limit);
  out["asked"] = rounded_json(check.asked);
  out["arithmetic"] = check.arithmetic;
  out["verdict"] = word_of(check.inside);
  return out;
}

}  // namespace

std::string_view word_of(Standing standing) {
  switch (standing) {
    case Standing::free: return "free";
    case Standing::case_by_case: return "case by case";
    case Standing::controlled: return "controlled";
    case Standing::undecided: break;
  }
  return "undecided";
}

std::string to_text(std::span<const ChipStandings> chips, Language language) {
  if (chips.empty()) return {};
  std::string out = standings_table(chips, catalog_phrases(language));
  for (const ChipStandings& one : chips)
    out += grounds_text(one, language);
  return out;
}

std::string to_json(const ChipStandings& chip) {
  const ChipMeasures measures = measure(*chip.chip);
  nlohmann::ordered_json out;
  out["chip"] = chip.chip->id;
  out["name"] = chip.chip->name;
  nlohmann::ordered_json& figures = out["figures"];
  figures["tpp"] = rounded_json(measures.at(ChipMetric::tpp).value);
  figures["performance_density"] = rounded_json(measures.at(ChipMetric::density).value);
  figures["memory_gb_per_s"] = rounded_json(measures.at(ChipMetric::memory).value);
  figures["link_gb_per_s"] = rounded_json(measures.at(ChipMetric::link).value);
  out["standings"] = nlohmann::ordered_json::array();
  for (const RuleVerdict& verdict : chip.verdicts)
    out["standings"].push_back(verdict_json(verdict));
  return print_json(out, 2);
}

std::string_view word_of(Inside inside) {
  if (inside == Inside::undecided) return "undecided";
  return inside == Inside::yes ? "inside" : "outside";
}

std::string to_text(const LicenceRequest& request, const LicenceVerdict& verdict) {
  const std::string hours =
      request.hours ? fmt::format(" for {} hours", short_number(*request.hours)) : "";
  const bool is_over =
      std::ranges::find(verdict.limits, Inside::no, &LimitCheck::inside) != verdict.limits.end();
  const bool needs_licence = !is_over && verdict.rules.needs_licence() == Holds::yes;
  std::string out = fmt::format("{}: {} x {}{}\n",
                                needs_licence ? "needs an export licence" : word_of(verdict.inside),
                                request.chips, request.chip->name, hours);
  TextTable limits({{Align::left, 10}}, {.indent = 2, .gap = 1});
  for (const LimitCheck& check : verdict.limits)
    limits.add_row({std::string(word_of(check.inside)), limit_text(check)});
  out += limits.str();
  if (verdict.limits.empty()) out += "  no licence limit was given\n";
  return out + "export rules on that date:\n" + verdict_text(verdict.rules);
}

std::string to_json(const LicenceRequest& request, const LicenceVerdict& verdict) {
  nlohmann::ordered_json out;
  out["verdict"] = word_of(verdict.inside);
  out["chip"] = request.chip->id;
  out["chips"] = request.chips;
  out["hours"] = rounded_json(request.hours);
  out["limits"] = nlohmann::ordered_json::array();
  for (const LimitCheck& check : verdict.limits)
    out["limits"].push_back(limit_json(check));
  out["rules"] = verdict_json(verdict.rules);
  return print_json(out, 2);
}

}  // namespace daymark::catalog
