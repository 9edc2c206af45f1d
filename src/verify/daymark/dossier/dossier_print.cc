// Prints a dossier as JSON and as text.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/level_name.h"
#include "daymark/base/text.h"
#include "daymark/base/text_width.h"
#include "daymark/base/time.h"
#include "daymark/dossier/dossier.h"
#include "daymark/dossier/phrases_internal.h"
#include "daymark/dossier/summary.h"
#include "daymark/evidence/basis.h"

namespace daymark::dossier {

namespace {

using OrderedJson = nlohmann::ordered_json;

std::string_view bearing_name(Bearing bearing) {
  switch (bearing) {
    case Bearing::proves: return "proves";
    case Bearing::declares: return "declares";
    case Bearing::denies: return "denies";
    case Bearing::open: break;
  }
  return "open";
}

class Printer {
 public:
  Printer(const Dossier& dossier, Language language) : dossier_(dossier), language_(language) {}

  [[nodiscard]] OrderedJson document() const {
    OrderedJson clauses = OrderedJson::array();
    for (std::size_t i = 0; i < dossier_.lines.size(); ++i)
      clauses.push_back(clause(i));
    OrderedJson files = OrderedJson::array();
    for (const Exhibit& exhibit : dossier_.exhibits)
      files.push_back(file(exhibit));
    OrderedJson control = OrderedJson::array();
    for (const auto& answer : outside_control_of(dossier_))
      control.push_back(paragraphs(answer));
    return {{"form", dossier_.form.name},
            {"as_of", to_rfc3339(dossier_.as_of)},
            {"place", text_or_null(dossier_.place)},
            {"summary", say(summary_of(dossier_))},
            {"submitter", text_or_null(dossier_.submitter)},
            {"recipient", text_or_null(dossier_.recipient)},
            {"serials", dossier_.serials},
            {"max_age_s", dossier_.max_age.value / 1000},
            {"simulation", dossier_.files.simulation_root.has_value()},
            {"notes", paragraphs(notes_of(dossier_))},
            {"disclosure", paragraphs(disclosure_of(dossier_))},
            {"outside_control", std::move(control)},
            {"vulnerabilities", vulnerabilities()},
            {"differences", differences()},
            {"not_applicable", exemptions()},
            {"lines", counts()},
            {"clauses", std::move(clauses)},
            {"files", std::move(files)}};
  }

 private:
  [[nodiscard]] const std::string& say(const report::Translated& text) const {
    return in_language(text, language_);
  }

  [[nodiscard]] OrderedJson reason(Errc code) const {
    if (code == Errc{}) return nullptr;
    return {{"code", static_cast<unsigned>(code)},
            {"name", entry_of(code).name},
            {"text", sentence(code, language_)}};
  }

  [[nodiscard]] OrderedJson counts() const {
    using enum State;
    OrderedJson out = OrderedJson::object();
    for (const State state :
         {proved, declared, missing, untestable, contradicted, differs, explained, not_applicable})
      out[std::string(name_of(state))] = count_of(dossier_, state);
    return out;
  }

  [[nodiscard]] OrderedJson paragraphs(const std::vector<Translated>& texts) const {
    OrderedJson out = OrderedJson::array();
    for (const report::Translated& text : texts)
      out.push_back(say(text));
    return out;
  }

  [[nodiscard]] OrderedJson vulnerabilities() const {
    OrderedJson out = OrderedJson::array();
    for (const KnownVulnerability& one : vulnerabilities_of(dossier_)) {
      out.push_back({{"ids", one.ids},
                     {"component", one.component},
                     {"version", one.version},
                     {"fixed_in", one.fixed_in},
                     {"source", one.source}});
    }
    return out;
  }

  [[nodiscard]] OrderedJson statement(const Statement& one) const {
    return {{"text", say(one.text)},
            {"by", one.by},
            {"file", dossier_.exhibits[one.exhibit].name},
            {"files", one.files}};
  }

  [[nodiscard]] OrderedJson differences() const {
    OrderedJson out = OrderedJson::array();
    for (const Difference& one : dossier_.differences) {
      const Exhibit& exhibit = dossier_.exhibits[one.exhibit];
      const Finding& finding = exhibit.findings[one.finding];
      out.push_back({{"id", one.id},
                     {"proof", kind_of(finding.proof).name},
                     {"file", exhibit.name},
                     {"reason", reason(finding.reason)},
                     {"serials", one.serials},
                     {"explanations", OrderedJson::array()}});
      for (const Statement& explanation : one.explanations)
        out.back()["explanations"].push_back(statement(explanation));
    }
    return out;
  }

  [[nodiscard]] OrderedJson exemptions() const {
    OrderedJson out = OrderedJson::array();
    for (const Exemption& one : dossier_.exemptions) {
      out.push_back({{"proof", kind_of(one.proof).name},
                     {"reason", statement(one.reason)},
                     {"refuted_by", text_or_null(one.refuted_by)}});
    }
    return out;
  }

  [[nodiscard]] OrderedJson clause(std::size_t place) const {
    const Clause& clause = dossier_.form.clauses[place];
    OrderedJson out{{"id", clause.id},
                    {"text", say(clause.text)},
                    {"conclusion", say(conclusion_of(dossier_, place))},
                    {"lines", OrderedJson::array()}};
    for (const Line& one : dossier_.lines[place])
      out["lines"].push_back(line(one));
    return out;
  }

  [[nodiscard]] OrderedJson line(const Line& line) const {
    const ProofKind& kind = kind_of(line.proof);
    const bool has_level = line.state == State::proved || line.state == State::declared;
    OrderedJson out{
        {"proof", kind.name},
        {"state", name_of(line.state)},
        {"level", has_level ? OrderedJson(level_name(line.level)) : OrderedJson(nullptr)},
        {"basis",
         line.basis && !dossier_.serials.empty() ? to_json(*line.basis) : OrderedJson(nullptr)},
        {"date_only_reported", line.is_date_reported},
        {"evidence", OrderedJson::array()}};
    for (const Ground& one : line.grounds)
      out["evidence"].push_back(ground(one));
    if (line.state == State::untestable) out["reason"] = reason(kind.shows);
    if (line.state == State::missing) {
      out["get"] = {{"text", sentence(kind.get, language_)}, {"commands", kind.commands}};
    }
    return out;
  }

  [[nodiscard]] OrderedJson ground(const Ground& ground) const {
    const Finding& finding = ground.finding;
    const Exhibit& exhibit = dossier_.exhibits[ground.exhibit];
    const bool dated = finding.as_of.value != 0;
    return {{"file", exhibit.name},
            {"sha256", to_hex(exhibit.sha256)},
            {"bearing", bearing_name(finding.bearing)},
            {"reason", reason(finding.reason)},
            {"words", text_or_null(say(finding.words))},
            {"level", level_name(finding.level)},
            {"as_of", dated ? OrderedJson(to_rfc3339(finding.as_of)) : OrderedJson(nullptr)},
            {"by", text_or_null(finding.by)},
            {"files", finding.files},
            {"check", text_or_null(exhibit.command)}};
  }

  [[nodiscard]] OrderedJson file(const Exhibit& exhibit) const {
    OrderedJson out{{"name", exhibit.name},
                    {"sha256", to_hex(exhibit.sha256)},
                    {"bytes", exhibit.size},
                    {"kind", say(title_of(exhibit.kind))},
                    {"problem", reason(exhibit.problem)},
                    {"problem_words", text_or_null(exhibit.problem_words)}};
    if (!exhibit.verdict.empty()) out["verdict"] = exhibit.verdict;
    return out;
  }

  const Dossier& dossier_;
  Language language_;
};

std::string reason_with_advice(Errc reason, Language language) {
  const std::string advice = in_language(advice_on(reason), language);
  return fmt::format("{}{}{}", sentence(reason, language),
                     advice.empty() ? "" : phrase::sentence_separator.in(language), advice);
}

std::string differences_in_words(const Dossier& dossier, Language language) {
  std::string out;
  for (const Difference& one : dossier.differences) {
    const Phrase& form = one.explanations.empty() ? phrase::todo_explain : phrase::named_difference;
    out += sanitise(form.format(language, one.id, describe(one, dossier))) + "\n";
    for (const Statement& said : one.explanations)
      out += "  " + sanitise(phrase::explanation_form.format(language, said.by, said.text)) + "\n";
  }
  return out;
}

/// Lists the files that contradict a check, or that were meant to answer it but do not.
std::string doubts_in_words(const Line& line, const Dossier& dossier, Language language) {
  std::string out;
  for (const Ground& ground : line.grounds) {
    const Bearing bearing = ground.finding.bearing;
    if (bearing == Bearing::proves || bearing == Bearing::declares) continue;
    const bool is_invalid = bearing == Bearing::denies && ground.finding.supports.empty();
    const std::string details =
        line.proof == Proof::place || is_invalid ? in_language(ground.finding.words, language) : "";
    out += fmt::format("{:8}{}: {}{}\n", "", dossier.exhibits[ground.exhibit].name,
                       reason_with_advice(ground.finding.reason, language),
                       details.empty() ? "" : " (" + sanitise(details) + ")");
  }
  return out;
}

std::string problems_in_words(const Exhibit& exhibit, Language language) {
  if (exhibit.problem == Errc{}) {
    if (exhibit.kind != FileKind::other) return {};
    return fmt::format("{}: {}\n", exhibit.name, in_language(title_of(exhibit.kind), language));
  }
  std::string out =
      fmt::format("{}: {}{}\n", exhibit.name, sentence(exhibit.problem, language),
                  exhibit.problem_words.empty() ? "" : " (" + exhibit.problem_words + ")");
  for (const auto& [problem, words] : exhibit.other_problems)
    out += fmt::format("{}: {} ({})\n", exhibit.name, sentence(problem, language), words);
  return out;
}

}  // namespace

std::string to_json(const Dossier& dossier, Language language) {
  return print_json(Printer(dossier, language).document(), 2);
}

std::string to_text(const Dossier& dossier, Language language) {
  const auto say = [&](const report::Translated& text) -> const std::string& {
    return in_language(text, language);
  };
  std::string out = say(summary_of(dossier)) + "\n";
  for (std::size_t i = 0; i < dossier.lines.size(); ++i) {
    out += fmt::format("\n{}  {}\n  {}\n", dossier.form.clauses[i].id,
                       say(dossier.form.clauses[i].text), sanitise(say(conclusion_of(dossier, i))));
    for (const Line& line : dossier.lines[i]) {
      const std::string extent = say(extent_of(line, dossier));
      out += fmt::format("    {} {}{}\n", pad_right(say(title_of(line.state)), 20),
                         say(kind_of(line.proof).title), extent.empty() ? "" : " (" + extent + ")");
      out += doubts_in_words(line, dossier, language);
    }
  }
  out += "\n" + differences_in_words(dossier, language);
  for (const Translated& note : notes_of(dossier))
    out += sanitise(say(note)) + "\n";
  for (const auto& answer : outside_control_of(dossier))
    out += sanitise(say(answer.front())) + "\n";
  for (const KnownVulnerability& one : vulnerabilities_of(dossier)) {
    out += phrase::fixed_in.format(language, fmt::join(one.ids, ", "), one.component, one.version,
                                   one.fixed_in);
  }
  for (const Exhibit& exhibit : dossier.exhibits) {
    for (const Errc remark : unasked_remarks(dossier, exhibit))
      out += fmt::format("{}: {}\n", exhibit.name, reason_with_advice(remark, language));
    out += problems_in_words(exhibit, language);
  }
  return out;
}

}  // namespace daymark::dossier
