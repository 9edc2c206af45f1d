// What a person can write for a dossier. A user interface shows one field for each prompt, passes
// what was typed to add_answer(), and adds the result of print_answers() to the evidence.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "daymark/base/phrase.h"
#include "daymark/dossier/answers.h"
#include "daymark/dossier/dossier.h"

namespace daymark::dossier {

enum class PromptKind : std::uint8_t {
  answer,          ///< The answer to a clause.
  not_applicable,  ///< The reason why a check does not apply. It is blank if the check applies.
  explanation,     ///< The explanation of a difference.
};

struct Prompt {
  PromptKind kind = PromptKind::answer;
  std::string id;  ///< The ID of the clause or difference, or the name of the check.
  Translated question;
};

/// One prompt for each clause that needs a written answer, and then one for each check that can be
/// declared not applicable.
[[nodiscard]] std::vector<Prompt> prompts_of(const Form& form);

/// The prompts of the dossier's form, without the checks for which there is evidence, and then one
/// for each difference.
[[nodiscard]] std::vector<Prompt> prompts_of(const Dossier& dossier);

/// Adds the text and attachments that were entered for a prompt, unless the text is blank. Line
/// ends become "\n", and tabs become spaces.
void add_answer(const Prompt& prompt, std::string_view text, std::vector<std::string> files,
                Answers& out);

/// Returns an answers file. parse_answers() checks it, for example for a missing name or date.
[[nodiscard]] std::string print_answers(const Answers& answers);

/// Returns an answers file with an empty text for each prompt, and the questions in `language`.
[[nodiscard]] std::string print_template(const std::string& form,
                                         const std::vector<Prompt>& prompts, Language language);

}  // namespace daymark::dossier
