// Translates English messages by looking them up in a table.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include <fmt/format.h>

#include "daymark/base/error_table.h"

namespace daymark::catalog {

/// A format string in three languages. The English one is the key.
struct Phrase {
  std::string_view english;
  std::string_view simplified;
  std::string_view traditional;
};

/// A text that is not in the table stays English, so that nothing is lost.
class Phrasebook {
 public:
  Phrasebook(std::span<const Phrase> phrases, Language language)
      : phrases_(phrases), language_(language) {}

  [[nodiscard]] bool is_english() const { return language_ == Language::english; }

  /// The translation of exactly this text.
  [[nodiscard]] std::string_view find(std::string_view english) const;

  /// Formats `values` with the translation of `english`.
  template <class... Values>
  [[nodiscard]] std::string operator()(std::string_view english, const Values&... values) const {
    return fmt::format(fmt::runtime(find(english)), values...);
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
[[nodiscard]] inline std::string notes_hint(const Phrasebook& say, std::string_view command) {
  if (say.is_english()) return {};
  return say("Sources and notes, which may contain caveats, are in English: {}\n",
             "daymark catalog " + std::string(command));
}

}  // namespace daymark::catalog
