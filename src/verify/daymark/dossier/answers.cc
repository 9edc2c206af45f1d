#include "daymark/dossier/answers.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/dossier/errors.h"
#include "daymark/dossier/members_internal.h"

namespace daymark::dossier {

namespace {

using internal::FilePlace;
using internal::Json;
using internal::Members;

constexpr std::string_view answers_format = "daymark answers v1";
constexpr std::size_t attachments_max = 64;
constexpr std::array<std::string_view, 5> answers_members{"format", "form", "by", "date",
                                                          "answers"};
constexpr std::array<std::string_view, 3> answer_members{"question", "text", "files"};

/// True for an answer that is still empty, as `--blank` wrote it.
bool is_blank(const Json& value) {
  if (value.is_object() && value.contains("text")) return is_blank(value.at("text"));
  return value.is_string() && value.get_ref<const std::string&>().empty();
}

Outcome<std::vector<std::string>> read_attachments(const Json& value, const Members& members) {
  std::vector<std::string> out;
  if (!value.contains("files") || value.at("files") == Json::array()) return out;
  DAYMARK_TRY(const Json* const files, members.list("files", attachments_max));
  for (const Json& file : *files) {
    const bool good = file.is_string() && !file.get_ref<const std::string&>().empty();
    if (!good)
      return members.refused("\"files\" must list files in the evidence directory: [\"…\"]");
    out.push_back(file.get<std::string>());
  }
  return out;
}

Outcome<WrittenAnswer> read_answer(const std::string& clause, const Json& value,
                                   const FilePlace& place) {
  WrittenAnswer out;
  out.clause = clause;
  // A plain string is short for {"text": …}.
  const Json object = value.is_object() && value.contains("text") ? value : Json{{"text", value}};
  const Members members(object, place, fmt::format("answer to {}", clause.substr(0, 64)));
  DAYMARK_CHECK(members.allow(answer_members));
  DAYMARK_TRY(out.text, members.words("text"));
  DAYMARK_TRY(out.files, read_attachments(object, members));
  return out;
}

Outcome<std::vector<WrittenAnswer>> read_all_answers(const Members& members, const Json& document,
                                                     const FilePlace& place) {
  if (!members.has("answers") || !document.at("answers").is_object()) {
    return members.refused("\"answers\" must be an object: {\"clause\": \"…\"}");
  }
  std::vector<WrittenAnswer> out;
  for (const auto& [clause, value] : document.at("answers").items()) {
    if (is_blank(value)) continue;
    DAYMARK_TRY(WrittenAnswer answer, read_answer(clause, value, place));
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
  const FilePlace place{errc::dossier_answers, subject};
  DAYMARK_TRY(const Json document, internal::read_object(text, place));
  const Members members(document, place, "");
  DAYMARK_CHECK(members.allow(answers_members));
  DAYMARK_TRY(const std::string format, members.text("format"));
  if (format != answers_format) {
    return members.refused(fmt::format("\"format\" must be \"{}\"", answers_format));
  }
  Answers out;
  DAYMARK_TRY(out.form, members.text("form", false));
  DAYMARK_TRY(out.answers, read_all_answers(members, document, place));
  if (out.answers.empty()) return out;
  DAYMARK_TRY(out.by, members.text("by"));
  DAYMARK_TRY(out.date, members.date("date"));
  return out;
}

std::string blank_answers(const Form& form, Language language) {
  using Ordered = nlohmann::ordered_json;
  Ordered answers = Ordered::object();
  for (const Clause& clause : form.clauses) {
    if (std::ranges::find(clause.proof, Proof::statement) == clause.proof.end()) continue;
    answers[clause.id] = {{"question", clause.text.at(static_cast<std::size_t>(language))},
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
