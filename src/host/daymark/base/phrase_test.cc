#include "daymark/base/phrase.h"

#include <gtest/gtest.h>

namespace daymark {
namespace {

constexpr Phrase test_owner("owner", "所有者", "擁有者");
constexpr Phrase test_has_gpus("{} has {} GPUs", "{1} 张属于{0}", "{1} 張屬於{0}");

template <int Row>
concept PhraseCompiles = requires {
  typename std::bool_constant<(
      Phrase("{} of {}", std::array{"{1}{0}", "{}", "{0}{2}"}[Row], "{}{}"), true)>;
};

TEST(Phrase, DoesNotCompileIfATranslationDropsOrAddsAPlaceholder) {
  EXPECT_TRUE(PhraseCompiles<0>);
  EXPECT_FALSE(PhraseCompiles<1>);
  EXPECT_FALSE(PhraseCompiles<2>);
}

TEST(Phrase, FindsAutomaticAndNumberedPlaceholders) {
  EXPECT_EQ(placeholders_in("none, {{ or }}"), 0U);
  EXPECT_EQ(placeholders_in("{} and {:.1f}"), 0b11U);
  EXPECT_EQ(placeholders_in("{2} {0:>4} {2}"), 0b101U);
  static_assert(placeholders_in("some text before {} and a longer text between {}") == 0b11U);
  EXPECT_EQ(placeholders_in("{10}"), 1U << 10U);
}

TEST(Phrase, FormatsArgumentsInTheSameLanguage) {
  EXPECT_EQ(test_has_gpus.format(Language::english, "Acme", 8), "Acme has 8 GPUs");
  const Translated expected{"owner has 8 GPUs", "8 张属于所有者", "8 張屬於擁有者"};
  EXPECT_EQ(test_has_gpus.format_all(test_owner, 8), expected);
  const Translated owner = test_owner;
  EXPECT_EQ(test_has_gpus.format_all(owner, 8), expected);
}

TEST(Phrase, LeavesUnknownTextInEnglish) {
  constexpr std::array table{test_has_gpus, test_owner};
  EXPECT_EQ(translation_of("owner", table, Language::traditional_chinese), "擁有者");
  EXPECT_EQ(translation_of("maker", table, Language::traditional_chinese), "maker");
}

}  // namespace
}  // namespace daymark
