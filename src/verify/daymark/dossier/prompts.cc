#include "daymark/dossier/prompts.h"

#include <algorithm>

#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/dossier/fields_internal.h"
#include "daymark/dossier/phrases_internal.h"
#include "daymark/dossier/statements_internal.h"
#include "daymark/dossier/summary.h"

namespace daymark::dossier {

namespace {

using AnswersJson = nlohmann::ordered_json;

/// Both are indexed by PromptKind.
constexpr std::array section_names{"answers", "not_applicable", "explanations"};
constexpr std::array section_members{&Answers::answers, &Answers::not_applicable,
                                     &Answers::explanations};

AnswersJson answers_head(const Answers& answers) {
  AnswersJson out{{"format", internal::answers_format}};
  if (!answers.form.empty()) out["form"] = answers.form;
  out["by"] = answers.by;
  out["date"] = answers.date;
  out["answers"] = AnswersJson::object();
  return out;
}

AnswersJson text_json(const Translated& text) {
  if (text == in_every_language(text[0])) return text[0];
  AnswersJson out;
  for (std::size_t i = 0; i < text.size(); ++i)
    out[std::string(internal::language_tags.at(i))] = text.at(i);
  return out;
}

std::string answers_text(const AnswersJson& document) {
  return print_json(document, 2) + "\n";
}

template <class Predicate>
std::vector<Prompt> form_prompts(const Form& form, const Predicate& is_offered) {
  std::vector<Prompt> out;
  for (const Clause& clause : form.clauses) {
    if (std::ranges::count(clause.proof, Proof::statement) > 0)
      out.push_back({PromptKind::answer, clause.id, clause.text});
  }
  for (const ProofKind& kind : proof_kinds()) {
    if (!can_be_inapplicable(kind) || !form_asks(form, kind.proof) || !is_offered(kind.proof))
      continue;
    out.push_back({PromptKind::not_applicable, std::string(kind.name),
                   phrase::not_applicable_prompt.format_all(kind.title)});
  }
  return out;
}

}  // namespace

std::vector<Prompt> prompts_of(const Form& form) {
  return form_prompts(form, [](Proof) { return true; });
}

std::vector<Prompt> prompts_of(const Dossier& dossier) {
  std::vector<Prompt> out = form_prompts(dossier.form, [&](Proof proof) {
    return internal::file_that_applies(dossier.exhibits, proof) == nullptr;
  });
  for (const Difference& difference : dossier.differences)
    out.push_back({PromptKind::explanation, difference.id, describe(difference, dossier)});
  return out;
}

void add_answer(const Prompt& prompt, std::string_view text, std::vector<std::string> files,
                Answers& out) {
  std::string plain(trim(text));
  if (plain.empty()) return;
  std::erase(plain, '\r');
  std::ranges::replace(plain, '\t', ' ');
  (out.*section_members.at(static_cast<std::size_t>(prompt.kind)))
      .push_back({prompt.id, in_every_language(plain), std::move(files)});
}

std::string print_answers(const Answers& answers) {
  AnswersJson out = answers_head(answers);
  for (std::size_t i = 0; i < section_names.size(); ++i) {
    for (const WrittenAnswer& one : answers.*section_members.at(i))
      out[section_names.at(i)][one.clause] = {{"text", text_json(one.text)}, {"files", one.files}};
  }
  return answers_text(out);
}

std::string print_template(const std::string& form, const std::vector<Prompt>& prompts,
                           Language language) {
  Answers blank;
  blank.form = form;
  AnswersJson out = answers_head(blank);
  for (const Prompt& prompt : prompts) {
    out[section_names.at(static_cast<std::size_t>(prompt.kind))][prompt.id] = {
        {"question", in_language(prompt.question, language)},
        {"text", ""},
        {"files", AnswersJson::array()}};
  }
  return answers_text(out);
}

std::string blank_answers(const Form& form, Language language) {
  return print_template(form.name, prompts_of(form), language);
}

}  // namespace daymark::dossier
