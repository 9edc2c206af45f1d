#include "daymark/catalog/summary.h"

#include <algorithm>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "daymark/catalog/figure_text_internal.h"
#include "daymark/catalog/phrasebook.h"
#include "daymark/catalog/phrases_internal.h"

namespace daymark::catalog {

namespace {

using Phrases = std::vector<std::string>;

/// "a, b and c"
std::string listed(Phrases phrases, const Phrasebook& say) {
  const std::string last = std::move(phrases.back());
  phrases.pop_back();
  return phrases.empty() ? last
                         : say(phrase::a_and_b, fmt::join(phrases, say(phrase::comma)), last);
}

/// Leaves out a figure that is not known.
std::string entry_clause(const NamedEntry& entry, const Phrasebook& say) {
  Phrases has;
  const auto add_known = [&](const Figure& figure, const Phrase& words) {
    if (figure) has.push_back(say(words, short_number(*figure)));
  };
  if (const Chip* const chip = entry.chip) {
    add_known(chip->bf16_tflops, phrase::tflops_dense_bf16_compute);
    add_known(chip->mem_gb, phrase::gb_memory);
    add_known(chip->mem_gb_per_s, phrase::gb_memory_bandwidth);
  } else {
    add_known(entry.system->chips, phrase::chip_count);
    add_known(entry.system->bf16_pflops, phrase::pflops_dense_bf16_compute);
    add_known(entry.system->mem_tb, phrase::tb_memory);
  }
  const bool is_chip = entry.chip != nullptr;
  const Provenance& from = is_chip ? entry.chip->from : entry.system->from;
  return say(phrase::entry_has, say.find(is_chip ? full_name(*entry.chip) : entry.system->name),
             has.empty() ? say(phrase::no_known_specification) : listed(has, say),
             from.confidence == "low" ? say(phrase::from_weak_sources) : "");
}

std::string check_clause(const SystemCheck& check, const Phrasebook& say) {
  const auto agreeing = static_cast<std::size_t>(
      std::ranges::count(check.totals, Agreement::consistent, &TotalCheck::agreement));
  const std::size_t wrong = deviations(check);
  if (agreeing + wrong == 0) return say(phrase::no_total_checkable, say.find(check.system->name));
  if (wrong == 0) {
    return say(phrase::all_totals_agree, say.find(check.system->name), tolerance * 100);
  }
  return say(phrase::deviates_in_published_totals, say.find(check.system->name), wrong,
             agreeing + wrong);
}

std::string comparison_clause(const Comparison& comparison, std::size_t index,
                              const Phrasebook& say) {
  Phrases has;
  for (const ComparedFigure& row : comparison.totals) {
    const Figure ratio = times(row.values[index].figure(), row.values.back().figure());
    if (!ratio || row.name == "chips" || row.name.starts_with("scaleup")) continue;
    const std::string what = row.name == "power_kw" ? "power draw" : row.what;
    has.push_back(say(phrase::times_as_much, short_number(*ratio), say.find(what),
                      row.name.starts_with("dense") ? " compute" : ""));
  }
  const std::string_view name = say.find(comparison.systems[index]->name);
  const std::string_view reference = say.find(comparison.systems.back()->name);
  if (has.empty()) {
    return say(phrase::nothing_to_compare, name, reference);
  }
  return say(phrase::has_of_reference, name, listed(has, say), reference);
}

/// "the US rules for China in force on 2025-09-01"
std::string rules_phrase(const RuleVerdict& verdict, const Phrasebook& say) {
  const auto title = [](const RuleFinding& finding) { return finding.rule->title; };
  const std::string first = verdict.findings.empty() ? "" : title(verdict.findings.front());
  const bool is_shared =
      std::cmp_equal(std::ranges::count(verdict.findings, first, title), verdict.findings.size());
  return say(
      phrase::in_force_on,
      first.empty() || !is_shared ? say(phrase::listed_export_rules) : std::string(say.find(first)),
      verdict.day);
}

std::string standing_clause(const std::string& subject, const Chip& chip,
                            const RuleVerdict& verdict, const Phrasebook& say) {
  if (verdict.needs_licence() == Holds::no) return say(phrase::below_thresholds, subject);
  if (verdict.needs_licence() == Holds::unknown) {
    return say(
        phrase::licence_undecided, subject,
        say(verdict.findings.empty() ? phrase::no_rule_listed : phrase::specification_unknown));
  }
  std::string needs = say(phrase::needs_licence, subject);
  if (verdict.standing == Standing::case_by_case) return needs + say(phrase::reviewed_case_by_case);
  const auto is_closed = [](const RuleFinding& finding) {
    return !finding.applies && finding.rule->effect == RuleEffect::case_by_case;
  };
  if (std::ranges::none_of(verdict.findings, is_closed)) return needs;
  return say(phrase::no_case_by_case_review, needs, chip.vendor);
}

std::string limits_phrase(const std::vector<LimitCheck>& limits) {
  if (limits.empty()) return "was given no limits";
  const auto over = std::ranges::count(limits, Inside::no, &LimitCheck::inside);
  if (over > 0) return fmt::format("exceeds {} of the given limits", over);
  if (std::ranges::count(limits, Inside::undecided, &LimitCheck::inside) > 0)
    return "cannot be checked against all of the given limits";
  return "keeps all of the given limits";
}

}  // namespace

std::string summary_of(std::span<const NamedEntry> entries, Language language) {
  const Phrasebook say = catalog_phrases(language);
  Phrases clauses;
  for (const NamedEntry& entry : entries)
    clauses.push_back(entry_clause(entry, say));
  return say(phrase::by_published_specifications, fmt::join(clauses, say(phrase::semicolon)));
}

std::string summary_of(std::span<const SystemCheck> checks, Language language) {
  const Phrasebook say = catalog_phrases(language);
  Phrases clauses;
  for (const SystemCheck& check : checks)
    clauses.push_back(check_clause(check, say));
  return say(phrase::totals_recomputed, fmt::join(clauses, say(phrase::semicolon)));
}

std::string summary_of(const Comparison& comparison, Language language) {
  const Phrasebook say = catalog_phrases(language);
  Phrases clauses;
  for (std::size_t i = 0; i + 1 < comparison.systems.size(); ++i)
    clauses.push_back(comparison_clause(comparison, i, say));
  return say(phrase::by_published_specifications, fmt::join(clauses, say(phrase::semicolon)));
}

std::string summary_of(std::span<const ChipStandings> chips, Language language) {
  const Phrasebook say = catalog_phrases(language);
  Phrases clauses;
  for (const ChipStandings& one : chips) {
    clauses.push_back(standing_clause(say(phrase::definite, say.find(full_name(*one.chip))),
                                      *one.chip, one.verdicts.back(), say));
  }
  return say(phrase::by_specifications_and_rules, rules_phrase(chips.front().verdicts.back(), say),
             fmt::join(clauses, say(phrase::semicolon)));
}

std::string summary_of(const LicenceRequest& request, const LicenceVerdict& verdict) {
  const Phrasebook say = catalog_phrases(Language::english);
  const std::string hours =
      request.hours ? fmt::format(" for {} hours", short_number(*request.hours)) : "";
  return fmt::format("A request for {} {} chip{}{} {}; by published specifications and {}, {}.",
                     request.chips, full_name(*request.chip), request.chips == 1 ? "" : "s", hours,
                     limits_phrase(verdict.limits), rules_phrase(verdict.rules, say),
                     standing_clause("the chip", *request.chip, verdict.rules, say));
}

}  // namespace daymark::catalog
