// Translations. Each library or command directory has one table of them, phrases.def:
//
//   DAYMARK_PHRASE(gpu_count, "{} GPUs", "{} 张加速卡", "{} 張加速卡")
//
// A library turns every row into a constant by including the table with DAYMARK_PHRASE defined as
// DAYMARK_PHRASE_CONSTANT. Code then calls phrase::gpu_count.format(language, 8).
#pragma once

#include <array>
#include <concepts>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include <fmt/format.h>

#include "daymark/base/error_table.h"

#define DAYMARK_PHRASE_CONSTANT(name, english, simplified, traditional) \
  constexpr ::daymark::Phrase name(english, simplified, traditional);

namespace daymark {

/// A text made at run time, in the order of Language. It is the same type as report::Translated.
using Translated = std::array<std::string, 3>;

[[nodiscard]] inline const std::string& in_language(const Translated& text, Language language) {
  return text.at(static_cast<std::size_t>(language));
}

template <class Write>
[[nodiscard]] Translated in_each_language(const Write& write) {
  return {write(Language::english), write(Language::simplified_chinese),
          write(Language::traditional_chinese)};
}

/// The set of arguments that a fmt format string uses: bit N is set for argument N.
[[nodiscard]] constexpr std::uint64_t placeholders_in(const char* text) {
  std::uint64_t used = 0;
  int next = 0;
  while (*text != '\0') {
    if (*text++ != '{') continue;
    if (*text == '{') {
      ++text;
      continue;
    }
    int index = *text >= '0' && *text <= '9' ? 0 : next++;
    for (; *text >= '0' && *text <= '9'; ++text)
      index = index * 10 + (*text - '0');
    used |= std::uint64_t{1} << index;
  }
  return used;
}

/// A fixed text or fmt format string in English, simplified Chinese and traditional Chinese.
class Phrase {
 public:
  /// Fails to compile unless all three texts use the same arguments. To omit a string argument,
  /// such as an English plural suffix, print none of it: "{1:.0}".
  consteval Phrase(const char* english, const char* simplified, const char* traditional)
      : texts_{english, simplified, traditional} {
    const std::uint64_t used = placeholders_in(english);
    if (placeholders_in(simplified) != used || placeholders_in(traditional) != used)
      translations_have_different_placeholders();
  }

  /// The text itself, with any placeholders left in it.
  [[nodiscard]] constexpr std::string_view in(Language language) const {
    return texts_.at(static_cast<std::size_t>(language));
  }

  /// Fills in the placeholders. A value that is a Phrase or Translated is taken in `language`.
  template <class... Values>
  [[nodiscard]] std::string format(Language language, const Values&... values) const {
    return fmt::format(fmt::runtime(in(language)), argument(values, language)...);
  }

  /// Calls format() for each language.
  template <class... Values>
  [[nodiscard]] Translated format_all(const Values&... values) const {
    return {format(Language::english, values...), format(Language::simplified_chinese, values...),
            format(Language::traditional_chinese, values...)};
  }

  // NOLINTNEXTLINE(google-explicit-constructor): a phrase can be used wherever Translated can
  operator Translated() const { return {texts_[0], texts_[1], texts_[2]}; }

 private:
  /// This is not constexpr, so a call stops the compiler, which then prints the name.
  static void translations_have_different_placeholders() {}

  template <class Value>
  static decltype(auto) argument(const Value& value, Language language) {
    if constexpr (std::same_as<Value, Phrase>) {
      return value.in(language);
    } else if constexpr (std::same_as<Value, Translated>) {
      return in_language(value, language);
    } else {
      return value;
    }
  }

  std::array<const char*, 3> texts_;
};

/// Translates English text that is known only at run time, such as a message from the operating
/// system. Text that is not among `phrases` is returned unchanged.
[[nodiscard]] inline std::string_view translation_of(std::string_view english,
                                                     std::span<const Phrase> phrases,
                                                     Language language) {
  for (const Phrase& phrase : phrases)
    if (phrase.in(Language::english) == english) return phrase.in(language);
  return english;
}

}  // namespace daymark
