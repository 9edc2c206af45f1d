#include "daymark/dossier/answers.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "daymark/base/text.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/fields_internal.h"

namespace daymark::dossier {

namespace {

using internal::checked_text_field;
using internal::date_field;
using internal::Presence;
using internal::translated_field;

constexpr std::string_view first_answers_format = "daymark answers v1";
constexpr std::size_t attachments_max = 64;
constexpr std::size_t clause_shown_max = 64;
constexpr std::array<std::string_view, 7> answers_fields{
    "format", "form", "by", "date", "answers", "not_applicable", "explanations"};
constexpr std::array<std::string_view, 3> answer_fields{"question", "text", "files"};

/// True for an answer that is still empty, as `--blank` wrote it.
bool is_blank(const JsonNode& node) {
  const JsonNode text = node.find("text").value_or(node);
  return text.is_text() && trim(text.text().value_or("")).empty();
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

Outcome<std::vector<WrittenAnswer>> read_section(const JsonNode& node, std::string_view name,
                                                 const JsonFile& file) {
  const std::optional<JsonNode> field = node.find(name);
  if (!field) return std::vector<WrittenAnswer>();
  if (!field->is_object())
    return node.error(fmt::format(R"("{}" must be an object: {{"clause": "…"}})", name));
  DAYMARK_TRY(const std::vector<JsonNode::Field> answers, field->fields());
  std::vector<WrittenAnswer> out;
  for (const auto& [clause, value] : answers) {
    if (is_blank(value)) continue;
    DAYMARK_TRY(WrittenAnswer answer, read_answer(clause, value, file));
    out.push_back(std::move(answer));
  }
  return out;
}

Outcome<void> check_inapplicable(const JsonNode& node, const std::string& name) {
  const ProofKind* const named = proof_named(name);
  if (named != nullptr && can_be_inapplicable(*named)) return {};
  std::vector<std::string_view> names;
  for (const ProofKind& kind : proof_kinds())
    if (can_be_inapplicable(kind)) names.push_back(kind.name);
  return node.error(fmt::format(R"("not_applicable" cannot have the check "{}"; it can have: {})",
                                sanitise(utf8_prefix(name, clause_shown_max)),
                                fmt::join(names, ", ")));
}

}  // namespace

bool is_answers_file(std::string_view text) {
  constexpr std::size_t looked_at = 4096;
  return text.substr(0, looked_at).contains("daymark answers v");
}

Outcome<Answers> parse_answers(std::string_view text, const std::string& subject) {
  const JsonFile file{subject, errc::dossier_answers};
  DAYMARK_TRY(const JsonDocument document, internal::parse_document(text, file));
  const JsonNode node = document.root();
  if (!node.find("format").value_or(node).is(first_answers_format))
    DAYMARK_CHECK(internal::check_format(node, internal::answers_format));
  DAYMARK_CHECK(node.has_only(answers_fields));
  Answers out;
  DAYMARK_TRY(out.form, checked_text_field(node, "form", Presence::optional));
  DAYMARK_TRY(out.answers, read_section(node, "answers", file));
  DAYMARK_TRY(out.not_applicable, read_section(node, "not_applicable", file));
  DAYMARK_TRY(out.explanations, read_section(node, "explanations", file));
  for (const WrittenAnswer& one : out.not_applicable)
    DAYMARK_CHECK(check_inapplicable(node, one.clause));
  if (out.answers.empty() && out.not_applicable.empty() && out.explanations.empty()) return out;
  DAYMARK_TRY(out.by, checked_text_field(node, "by"));
  DAYMARK_TRY(out.date, date_field(node));
  return out;
}

}  // namespace daymark::dossier
