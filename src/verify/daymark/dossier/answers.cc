#include "daymark/dossier/answers.h"

#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "daymark/base/text.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/fields_internal.h"

namespace daymark::dossier {

namespace {

using internal::date_field;
using internal::Presence;
using internal::text_field;
using internal::translated_field;

constexpr std::string_view answers_format = "daymark answers v1";
constexpr std::size_t attachments_max = 64;
constexpr std::array<std::string_view, 5> answers_fields{"format", "form", "by", "date", "answers"};
constexpr std::array<std::string_view, 3> answer_fields{"question", "text", "files"};

/// True for an answer that is still empty, as `--blank` wrote it.
bool is_blank(const JsonNode& node) {
  return node.find("text").value_or(node).is("");
}

Outcome<std::vector<std::string>> read_attachments(const JsonNode& node) {
  std::vector<std::string> out;
  const std::optional<JsonNode> field = node.find("files");
  if (!field) return out;
  DAYMARK_TRY(const std::vector<JsonNode> files, field->items(attachments_max));
  for (const JsonNode& file : files) {
    out.push_back(file.text().value_or(""));
    if (out.back().empty())
      return field->invalid("must list files in the evidence directory: [\"…\"]");
  }
  return out;
}

Outcome<WrittenAnswer> read_answer(const std::string& clause, const JsonNode& value,
                                   const JsonFile& file) {
  constexpr std::size_t clause_shown_max = 64;
  // A plain string is short for {"text": …}.
  const nlohmann::json object =
      value.has("text") ? value.value() : nlohmann::json{{"text", value.value()}};
  const JsonNode node =
      JsonNode(object, file)
          .labelled(fmt::format("answer to {}", utf8_prefix(clause, clause_shown_max)));
  DAYMARK_CHECK(node.has_only(answer_fields));
  WrittenAnswer out;
  out.clause = clause;
  DAYMARK_TRY(out.text, translated_field(node, "text"));
  DAYMARK_TRY(out.files, read_attachments(node));
  return out;
}

Outcome<std::vector<WrittenAnswer>> read_all_answers(const JsonNode& node, const JsonFile& file) {
  const std::optional<JsonNode> field = node.find("answers");
  if (!field || !field->is_object())
    return node.error(R"("answers" must be an object: {"clause": "…"})");
  DAYMARK_TRY(const std::vector<JsonNode::Field> answers, field->fields());
  std::vector<WrittenAnswer> out;
  for (const auto& [clause, value] : answers) {
    if (is_blank(value)) continue;
    DAYMARK_TRY(WrittenAnswer answer, read_answer(clause, value, file));
    out.push_back(std::move(answer));
  }
  return out;
}

}  // namespace

bool is_answers_file(std::string_view text) {
  constexpr std::size_t looked_at = 4096;
  return text.substr(0, looked_at).contains(answers_format);
}

Outcome<Answers> parse_answers(std::string_view text, const std::string& subject) {
  const JsonFile file{subject, errc::dossier_answers};
  DAYMARK_TRY(const JsonDocument document, internal::parse_document(text, file));
  const JsonNode node = document.root();
  DAYMARK_CHECK(node.has_only(answers_fields));
  DAYMARK_CHECK(internal::check_format(node, answers_format));
  Answers out;
  DAYMARK_TRY(out.form, text_field(node, "form", Presence::optional));
  DAYMARK_TRY(out.answers, read_all_answers(node, file));
  if (out.answers.empty()) return out;
  DAYMARK_TRY(out.by, text_field(node, "by"));
  DAYMARK_TRY(out.date, date_field(node));
  return out;
}

std::string blank_answers(const Form& form, Language language) {
  using Ordered = nlohmann::ordered_json;
  Ordered answers = Ordered::object();
  for (const Clause& clause : form.clauses) {
    if (std::ranges::find(clause.proof, Proof::statement) == clause.proof.end()) continue;
    answers[clause.id] = {{"question", in_language(clause.text, language)},
                          {"text", ""},
                          {"files", Ordered::array()}};
  }
  const Ordered out{{"format", answers_format},
                    {"form", form.name},
                    {"by", ""},
                    {"date", ""},
                    {"answers", std::move(answers)}};
  return out.dump(2, ' ', false, Ordered::error_handler_t::replace) + "\n";
}

}  // namespace daymark::dossier
