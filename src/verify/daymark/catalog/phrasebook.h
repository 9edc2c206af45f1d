// A table of phrases in one language, for text that is known only at run time.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "daymark/base/phrase.h"

namespace daymark::catalog {

/// Text that is not in the table stays in English.
class Phrasebook {
 public:
  Phrasebook(std::span<const Phrase> phrases, Language language)
      : phrases_(phrases), language_(language) {}

  [[nodiscard]] bool is_english() const { return language_ == Language::english; }

  /// The translation of exactly this text.
  [[nodiscard]] std::string_view find(std::string_view english) const {
    return translation_of(english, phrases_, language_);
  }

  template <class... Values>
  [[nodiscard]] std::string operator()(const Phrase& phrase, const Values&... values) const {
    return phrase.format(language_, values...);
  }

  /// Translates a text that is already formatted, such as the detail of an error. It uses the first
  /// phrase that matches, where "{}" matches any text, and translates those parts in turn.
  [[nodiscard]] std::string translate(std::string_view text, int depth = 16) const;

 private:
  std::span<const Phrase> phrases_;
  Language language_;
};

/// The phrases of the catalogue's reports.
[[nodiscard]] Phrasebook catalog_phrases(Language language);

/// Chinese reports omit the English sources and notes. This line names the command that prints
/// them.
[[nodiscard]] std::string notes_hint(const Phrasebook& say, std::string_view command);

}  // namespace daymark::catalog
