// Forms: written lists of questions, as dated data with their source. docs/spec/reports.md.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/dossier/proof.h"

namespace daymark::dossier {

/// Largest file of a form.
inline constexpr std::size_t form_size_max = 1UL << 20;

struct Source {
  std::string title;
  std::string address;  ///< "https://…"
  std::string date;     ///< "2026-01-15"
};

struct Clause {
  std::string id;            ///< once in its form; answers name it
  std::string where;         ///< in the source; may be empty
  report::Translated text;   ///< what is asked, in the form's own words
  std::string quote;         ///< a few words of the source, in its language; may be empty
  report::Translated note;   ///< may be empty
  std::vector<Proof> proof;  ///< that answer it, each once
};

struct Form {
  std::string name;
  std::string date;  ///< of what it is taken from
  report::Translated title;
  report::Translated status;  ///< what binds whom; may be empty
  std::vector<Source> sources;
  std::vector<Clause> clauses;
  report::Translated disclosure;  ///< stands on the cover; may be empty

  /// Null where no clause has this id.
  [[nodiscard]] const Clause* find(std::string_view id) const;
};

/// Errors: errc::dossier_form about `subject`, with clause, member and rule.
[[nodiscard]] Outcome<Form> parse_form(std::string_view text, const std::string& subject);

}  // namespace daymark::dossier
