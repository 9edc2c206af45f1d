#include "daymark/catalog/summary.h"

#include <algorithm>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "daymark/catalog/figure_text_internal.h"

namespace daymark::catalog {

namespace {

using Phrases = std::vector<std::string>;

/// "a, b and c"
std::string listed(Phrases phrases) {
  std::string last = std::move(phrases.back());
  phrases.pop_back();
  return phrases.empty() ? last : fmt::format("{} and {}", fmt::join(phrases, ", "), last);
}

/// Leaves out a figure that is not known.
void add_known(Phrases& out, const Figure& figure, std::string_view words) {
  if (figure) out.push_back(short_number(*figure) + std::string(words));
}

std::string entry_clause(const NamedEntry& entry) {
  Phrases has;
  if (const Chip* const chip = entry.chip) {
    add_known(has, chip->bf16_tflops, " TFLOPS of dense BF16 compute");
    add_known(has, chip->mem_gb, " GB of memory");
    add_known(has, chip->mem_gb_per_s, " GB/s of memory bandwidth");
  } else {
    add_known(has, entry.system->chips, " chips");
    add_known(has, entry.system->bf16_pflops, " PFLOPS of dense BF16 compute");
    add_known(has, entry.system->mem_tb, " TB of memory");
  }
  const bool is_chip = entry.chip != nullptr;
  const Provenance& from = is_chip ? entry.chip->from : entry.system->from;
  return fmt::format("the {} has {}{}", is_chip ? full_name(*entry.chip) : entry.system->name,
                     has.empty() ? "no known compute or memory figure" : listed(has),
                     from.confidence == "low" ? " (from weak sources)" : "");
}

std::string check_clause(const SystemCheck& check) {
  const auto agreeing = static_cast<std::size_t>(
      std::ranges::count(check.totals, Agreement::consistent, &TotalCheck::agreement));
  const std::size_t wrong = deviations(check);
  if (agreeing + wrong == 0)
    return fmt::format("no published total of the {} can be checked", check.system->name);
  if (wrong == 0) {
    return fmt::format("every published total of the {} that can be checked agrees within {:g}%",
                       check.system->name, tolerance * 100);
  }
  return fmt::format("the {} deviates in {} of the {} published totals that can be checked",
                     check.system->name, wrong, agreeing + wrong);
}

std::string comparison_clause(const Comparison& comparison, std::size_t index) {
  Phrases has;
  for (const ComparedFigure& row : comparison.totals) {
    const Figure ratio = times(row.values[index].figure(), row.values.back().figure());
    if (!ratio || row.name == "chips" || row.name.starts_with("scaleup")) continue;
    const std::string what = row.name == "power_kw" ? "power draw" : row.what;
    has.push_back(fmt::format("{} times the {}{}", short_number(*ratio), what,
                              row.name.starts_with("dense") ? " compute" : ""));
  }
  return fmt::format("the {} has {} {} the {}", comparison.systems[index]->name,
                     has.empty() ? "no compute, memory or power figure" : listed(has),
                     has.empty() ? "to compare with" : "of", comparison.systems.back()->name);
}

/// "the US rules for China in force on 2025-09-01"
std::string rules_phrase(const RuleVerdict& verdict) {
  const auto title = [](const RuleFinding& finding) { return finding.rule->title; };
  const std::string first = verdict.findings.empty() ? "" : title(verdict.findings.front());
  const bool is_shared =
      std::cmp_equal(std::ranges::count(verdict.findings, first, title), verdict.findings.size());
  return fmt::format("the {} in force on {}",
                     first.empty() || !is_shared ? "listed export rules" : first, verdict.day);
}

std::string standing_clause(const std::string& subject, const Chip& chip,
                            const RuleVerdict& verdict) {
  if (verdict.needs_licence() == Holds::no)
    return subject + " is below the thresholds for an export licence";
  if (verdict.needs_licence() == Holds::unknown) {
    return fmt::format("it is undecided whether {} needs an export licence, because {}", subject,
                       verdict.findings.empty() ? "no rule is listed for that day"
                                                : "one of its figures is not known");
  }
  std::string needs = subject + " is in a class that needs an export licence";
  if (verdict.standing == Standing::case_by_case)
    return needs + ", which can be reviewed case by case";
  const auto is_closed = [](const RuleFinding& finding) {
    return !finding.applies && finding.rule->effect == RuleEffect::case_by_case;
  };
  if (std::ranges::none_of(verdict.findings, is_closed)) return needs;
  return fmt::format(
      "{} wherever those rules reach it, and case-by-case review does not apply to {} chips", needs,
      chip.vendor);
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

std::string summary_of(std::span<const NamedEntry> entries) {
  Phrases clauses;
  for (const NamedEntry& entry : entries)
    clauses.push_back(entry_clause(entry));
  return fmt::format("By published figures, {}.", fmt::join(clauses, "; "));
}

std::string summary_of(std::span<const SystemCheck> checks) {
  Phrases clauses;
  for (const SystemCheck& check : checks)
    clauses.push_back(check_clause(check));
  return fmt::format("When totals are recomputed from the parts, {}.", fmt::join(clauses, "; "));
}

std::string summary_of(const Comparison& comparison) {
  Phrases clauses;
  for (std::size_t i = 0; i + 1 < comparison.systems.size(); ++i)
    clauses.push_back(comparison_clause(comparison, i));
  return fmt::format("By published figures, {}.", fmt::join(clauses, "; "));
}

std::string summary_of(std::span<const ChipStandings> chips) {
  Phrases clauses;
  for (const ChipStandings& one : chips) {
    clauses.push_back(
        standing_clause("the " + full_name(*one.chip), *one.chip, one.verdicts.back()));
  }
  return fmt::format("By published figures and {}, {}.",
                     rules_phrase(chips.front().verdicts.back()), fmt::join(clauses, "; "));
}

std::string summary_of(const LicenceRequest& request, const LicenceVerdict& verdict) {
  const std::string hours =
      request.hours ? fmt::format(" for {} hours", short_number(*request.hours)) : "";
  return fmt::format("A request for {} {} chip{}{} {}; by published figures and {}, {}.",
                     request.chips, full_name(*request.chip), request.chips == 1 ? "" : "s", hours,
                     limits_phrase(verdict.limits), rules_phrase(verdict.rules),
                     standing_clause("the chip", *request.chip, verdict.rules));
}

}  // namespace daymark::catalog
