#include "daymark/catalog/rule_judge.h"

#include <algorithm>
#include <array>
#include <cmath>

#include <fmt/format.h>

#include "daymark/base/text.h"
#include "daymark/catalog/figure_text_internal.h"

namespace daymark::catalog {

namespace {

/// The format whose operations times bits are the chip's TPP, which is stated rounded.
std::string tpp_arithmetic(const Chip& chip) {
  struct Format {
    Figure rate;
    int bits = 0;
    const char* unit = "";
  };

  const std::array<Format, 3> formats{{{chip.bf16_tflops, 16, "TFLOPS"},
                                       {chip.fp8_tflops, 8, "TFLOPS"},
                                       {chip.int8_tops, 8, "TOPS"}}};
  for (const Format& format : formats) {
    if (!format.rate || !chip.tpp || std::abs(*format.rate * format.bits - *chip.tpp) > 1) continue;
    return fmt::format("{:g} {} x {} bit", *format.rate, format.unit, format.bits);
  }
  return {};
}

MeasuredFigure density_of(const Chip& chip) {
  if (!chip.tpp || !chip.die_mm2 || *chip.die_mm2 == 0) return {chip.perf_density, ""};
  return {*chip.tpp / *chip.die_mm2, fmt::format("{:g} / {:g} mm2", *chip.tpp, *chip.die_mm2)};
}

MeasuredFigure memory_and_link_of(const Chip& chip) {
  if (!chip.mem_gb_per_s || !chip.scaleup_gb_per_s) return {};
  return {*chip.mem_gb_per_s + *chip.scaleup_gb_per_s,
          fmt::format("{:g} + {:g} GB/s", *chip.mem_gb_per_s, *chip.scaleup_gb_per_s)};
}

std::string_view name_of(ChipMetric metric) {
  switch (metric) {
    case ChipMetric::tpp: return "TPP";
    case ChipMetric::density: return "density";
    case ChipMetric::memory: return "memory";
    case ChipMetric::link: return "link";
    case ChipMetric::memory_and_link: return "memory and link";
  }
  return "";
}

std::string_view unit_of(ChipMetric metric) {
  return metric == ChipMetric::tpp || metric == ChipMetric::density ? "" : " GB/s";
}

Holds holds(const Threshold& threshold, const Figure& value) {
  if (!value) return Holds::unknown;
  const bool is_below = *value < threshold.value;
  return is_below == threshold.is_below ? Holds::yes : Holds::no;
}

/// Returns a true statement about the chip, such as "TPP 2368 < 4800", whether or not it meets the
/// threshold. For an unknown value it shows the threshold: "density not known, rule: >= 3.2".
std::string comparison_of(const Threshold& threshold, const Figure& value) {
  const bool is_below = value ? *value < threshold.value : threshold.is_below;
  return fmt::format("{} {} {} {:g}{}", name_of(threshold.metric),
                     value ? short_number(*value) : "not known, rule:", is_below ? "<" : ">=",
                     threshold.value, unit_of(threshold.metric));
}

RuleFinding find(const ExportRule& rule, const ChipMeasures& chip) {
  RuleFinding out{&rule, Holds::yes, {}};
  for (const Threshold& threshold : rule.thresholds) {
    const auto measured = chip.find(threshold.metric);
    const Figure value = measured == chip.end() ? Figure{} : measured->second.value;
    const Holds one = holds(threshold, value);
    // One threshold that is not met decides the result.
    if (one == Holds::no && out.holds != Holds::no) out = {&rule, Holds::no, {}};
    if (one == Holds::unknown && out.holds == Holds::yes) out.holds = Holds::unknown;
    if (out.holds == Holds::no && one != Holds::no) continue;
    out.arithmetic += (out.arithmetic.empty() ? "" : ", ") + comparison_of(threshold, value);
  }
  return out;
}

bool covers(const ExportRule& rule, std::string_view vendor) {
  return vendor.empty() || rule.vendors.empty() ||
         std::ranges::any_of(rule.vendors, [vendor](std::string_view one) {
           return equals_ignore_case(one, vendor);
         });
}

RuleFinding not_applied(const ExportRule& rule, std::string_view vendor) {
  return {&rule, Holds::no,
          fmt::format("does not apply to {} chips, only to those of {}", vendor,
                      fmt::join(rule.vendors, ", ")),
          false};
}

/// Whether any rule with this effect matches.
Holds any_holds(const std::vector<RuleFinding>& findings, RuleEffect effect) {
  Holds out = Holds::no;
  for (const RuleFinding& finding : findings) {
    if (finding.rule->effect != effect || finding.holds == Holds::no) continue;
    if (finding.holds == Holds::yes) return Holds::yes;
    out = Holds::unknown;
  }
  return out;
}

Standing standing_of(const std::vector<RuleFinding>& findings) {
  if (findings.empty()) return Standing::undecided;
  const Holds controlled = any_holds(findings, RuleEffect::controlled);
  if (controlled == Holds::no) return Standing::free;
  if (controlled == Holds::unknown) return Standing::undecided;
  const Holds by_case = any_holds(findings, RuleEffect::case_by_case);
  if (by_case == Holds::unknown) return Standing::undecided;
  return by_case == Holds::yes ? Standing::case_by_case : Standing::controlled;
}

}  // namespace

ChipMeasures measure(const Chip& chip) {
  return {{ChipMetric::tpp, {chip.tpp, tpp_arithmetic(chip)}},
          {ChipMetric::density, density_of(chip)},
          {ChipMetric::memory, {chip.mem_gb_per_s, ""}},
          {ChipMetric::link, {chip.scaleup_gb_per_s, ""}},
          {ChipMetric::memory_and_link, memory_and_link_of(chip)}};
}

RuleVerdict judge_chip(std::span<const ExportRule> rules, const ChipMeasures& chip,
                       std::string_view day) {
  return judge_chip_of({}, rules, chip, day);
}

RuleVerdict judge_chip_of(std::string_view vendor, std::span<const ExportRule> rules,
                          const ChipMeasures& chip, std::string_view day) {
  RuleVerdict out{std::string(day), Standing::undecided, {}};
  for (const ExportRule& rule : rules) {
    if (!rule.is_in_force(day)) continue;
    out.findings.push_back(covers(rule, vendor) ? find(rule, chip) : not_applied(rule, vendor));
  }
  out.standing = standing_of(out.findings);
  return out;
}

Holds RuleVerdict::needs_licence() const {
  return findings.empty() ? Holds::unknown : any_holds(findings, RuleEffect::controlled);
}

std::vector<RuleFinding> RuleVerdict::grounds() const {
  const Holds controlled = any_holds(findings, RuleEffect::controlled);
  std::vector<RuleFinding> out;
  bool is_shown = false;
  for (const RuleFinding& finding : findings) {
    const bool controls = finding.rule->effect == RuleEffect::controlled;
    const bool weighs = controls ? finding.holds == controlled : controlled == Holds::yes;
    const bool repeats = controls && is_shown && controlled == Holds::yes;
    if (!weighs || repeats) continue;
    is_shown = is_shown || controls;
    out.push_back(finding);
  }
  return out;
}

}  // namespace daymark::catalog
