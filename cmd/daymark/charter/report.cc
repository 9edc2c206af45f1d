#include "charter/report.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/order/charter/check_new.h"
#include "daymark/order/charter/outside_control.h"
#include "daymark/order/charter/powers.h"
#include "daymark/order/charter_arithmetic.h"

namespace daymark::cli {

namespace {

using OrderedJson = nlohmann::ordered_json;

OrderedJson finding_json(const order::CharterFinding& finding, Language language) {
  OrderedJson out = error_json(finding.rule, language);
  out["detail"] = finding.detail;
  return out;
}

OrderedJson findings_json(const std::vector<order::CharterFinding>& findings, Language language) {
  OrderedJson out = OrderedJson::array();
  for (const order::CharterFinding& finding : findings)
    out.push_back(finding_json(finding, language));
  return out;
}

OrderedJson effects_json(const std::vector<order::Effect>& effects, Language language) {
  constexpr std::int64_t millis_per_second = 1000;
  OrderedJson out = OrderedJson::array();
  for (const order::Effect& effect : effects) {
    OrderedJson item = {{"what", order::name_of(effect.plight)},
                        {"text", order::effect_words(effect, language)},
                        {"after_s", nullptr},
                        {"stands_alone", effect.stands_alone},
                        {"breaks", nullptr}};
    if (effect.after) item["after_s"] = effect.after->value / millis_per_second;
    if (effect.breaks) item["breaks"] = finding_json(*effect.breaks, language);
    out.push_back(std::move(item));
  }
  return out;
}

OrderedJson powers_json(const std::vector<order::Power>& powers, Language language) {
  OrderedJson out = OrderedJson::array();
  for (const order::Power& power : powers) {
    out.push_back({{"who", power.who},
                   {"does", power.does},
                   {"silent", effects_json(power.silent, language)},
                   {"wrong", effects_json(power.wrong, language)}});
  }
  return out;
}

OrderedJson outside_control_json(const order::Charter& charter, Language language) {
  const order::OutsideControl control = order::outside_control(charter);
  OrderedJson out = {{"orders_need_owner", control.orders_need_owner},
                     {"owner_controlled", control.owner_controlled},
                     {"summary", in_language(control.summary, language)},
                     {"powers", OrderedJson::array()}};
  for (const order::OutsidePower& power : control.powers) {
    out["powers"].push_back({{"what", power.what},
                             {"can", power.can},
                             {"who", power.who},
                             {"text", in_language(power.text, language)}});
  }
  for (const Translated& note : control.notes)
    out["notes"].push_back(in_language(note, language));
  return out;
}

std::string outside_control_text(const order::Charter& charter, Language language) {
  const order::OutsideControl control = order::outside_control(charter);
  return fmt::format("{}\n  {}\n", in_language(control.question, language),
                     fmt::join(order::outside_control_sentences(control, language), "\n  - "));
}

std::string lines_of_findings(const std::vector<order::CharterFinding>& findings,
                              Language language) {
  std::string out;
  for (const order::CharterFinding& finding : findings)
    out += order::print_finding(finding, language) + "\n";
  return out;
}

}  // namespace

CharterReport::CharterReport(const order::Charter& checked, std::optional<UnixMillis> since)
    : charter(checked),
      from(since),
      judgement(order::judge_charter(checked, since)),
      refused(!judgement.findings.empty() && !checked.trial) {
  for (order::CharterFinding& finding : order::check_new_charter(checked))
    judgement.findings.push_back(std::move(finding));
}

void CharterReport::check_as_new(const order::Charter* current) {
  refused = refused || !order::new_charter_faults(charter, current).empty();
}

OrderedJson report_json(const CharterReport& report, Language language) {
  const order::CharterJudgement& judgement = report.judgement;
  return {{"fair", judgement.findings.empty()},
          {"findings", findings_json(judgement.findings, language)},
          {"edition", static_cast<unsigned>(report.charter.edition)},
          {"trial", report.charter.trial},
          {"metering_only", order::is_metering_only(report.charter)},
          {"advice", findings_json(judgement.advice, language)},
          {"powers", powers_json(order::charter_powers(report.charter, report.from), language)},
          {"outside_control", outside_control_json(report.charter, language)}};
}

std::string findings_text(const CharterReport& report, Language language) {
  std::string mark = report.charter.trial ? "trial: proves nothing to others\n" : "";
  if (order::is_metering_only(report.charter))
    mark += "metering only: nobody can restrict the GPUs, and one organisation may hold all keys\n";
  return lines_of_findings(report.judgement.findings, language) + mark;
}

std::string report_text(const CharterReport& report, Language language) {
  std::string out = findings_text(report, language);
  if (report.judgement.findings.empty()) out = "fair: the charter breaks no fairness rule\n" + out;
  out += "\n" + order::print_powers(order::charter_powers(report.charter, report.from), language);
  out += "\n" + outside_control_text(report.charter, language);
  if (report.judgement.advice.empty()) return out;
  return out + "\nThe second-edition rules would reject this charter:\n" +
         lines_of_findings(report.judgement.advice, language);
}

std::string kept_text(const std::string& file, const std::string& kept) {
  return kept.empty() ? ""
                      : fmt::format("{} already existed; the old file is kept as {}\n", file, kept);
}

}  // namespace daymark::cli
