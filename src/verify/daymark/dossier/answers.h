// The file of written answers, for questions that only a person can answer. Nothing in it is
// verified.
//
//   {"format": "daymark answers v2", "form": "h20-buyers", "by": "…", "date": "2026-12-01",
//    "answers": {"why": "…", "problems": {"text": "…", "files": ["test-report.pdf"]}},
//    "not_applicable": {"licence": "…"}, "explanations": {"5d41402abc4b2a76": "…"}}
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/dossier/form.h"

namespace daymark::dossier {

/// The maximum size of an answers file, in bytes.
inline constexpr std::size_t answers_size_max = 4UL << 20;

struct WrittenAnswer {
  std::string clause;
  report::Translated text;
  std::vector<std::string> files;  ///< Attachments, which are in the evidence directory.
};

struct Answers {
  std::string form;  ///< If empty, the answers apply to any form that has their clauses.
  std::string by;
  std::string date;
  std::vector<WrittenAnswer> answers;  ///< Answers that were left blank are omitted.
  // NOLINTBEGIN(readability-redundant-member-init)
  std::vector<WrittenAnswer> not_applicable = {};  ///< `clause` is the name of a check.
  std::vector<WrittenAnswer> explanations = {};    ///< `clause` is the ID of a difference.
  // NOLINTEND(readability-redundant-member-init)
};

/// True if the format name appears near the start of the text.
[[nodiscard]] bool is_answers_file(std::string_view text);

/// Errors: errc::dossier_answers about `subject`, naming the clause, the field and the rule.
[[nodiscard]] Outcome<Answers> parse_answers(std::string_view text, const std::string& subject);

/// Returns a template with an empty answer for each clause that needs a written one, and for each
/// check that can be declared not applicable. The questions are in `language`.
[[nodiscard]] std::string blank_answers(const Form& form, Language language);

}  // namespace daymark::dossier
