// A form is a dated list of questions, with its sources. See docs/spec/reports.md.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/dossier/proof.h"

namespace daymark::dossier {

/// The maximum size of a form file, in bytes.
inline constexpr std::size_t form_size_max = 1UL << 20;

struct Source {
  std::string title;
  std::string address;  ///< "https://…"
  std::string date;     ///< "2026-01-15"
};

struct Clause {
  std::string id;            ///< Unique within the form. Written answers refer to it.
  std::string where;         ///< Its position in the source. May be empty.
  report::Translated text;   ///< The question, as the form words it.
  std::string quote;         ///< A short quotation in the source's language. May be empty.
  report::Translated note;   ///< May be empty.
  std::vector<Proof> proof;  ///< The checks that answer the clause, without duplicates.
};

struct Form {
  std::string name;
  std::string date;  ///< The date of the source document.
  report::Translated title;
  report::Translated status;  ///< Its legal status and whom it applies to. May be empty.
  std::vector<Source> sources;
  std::vector<Clause> clauses;
  report::Translated disclosure;  ///< Printed on the cover. May be empty.

  /// Returns null if no clause has this ID.
  [[nodiscard]] const Clause* find(std::string_view id) const;
};

/// Errors: errc::dossier_form about `subject`, naming the clause, the field and the rule.
[[nodiscard]] Outcome<Form> parse_form(std::string_view text, const std::string& subject);

}  // namespace daymark::dossier
