#include "daymark/base/text.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

namespace daymark {
namespace {

TEST(Text, FoldsOnlyAsciiLetters) {
  EXPECT_EQ(ascii_lower("@AZ[ Ü 卡"), "@az[ Ü 卡");
  EXPECT_EQ(ascii_upper("`az{ ü_1"), "`AZ{ ü_1");
  EXPECT_TRUE(equals_ignore_case("Content-Type", "content-TYPE"));
  EXPECT_FALSE(equals_ignore_case("gzip", "gzip2"));
  EXPECT_FALSE(equals_ignore_case("[", "{"));
  EXPECT_TRUE(starts_with_ignore_case("BEARER x", "Bearer "));
  EXPECT_FALSE(starts_with_ignore_case("Bear", "Bearer "));
}

TEST(Text, Trims) {
  EXPECT_EQ(trim(" \t a b\r\n"), "a b");
  EXPECT_EQ(trim(" \n"), "");
  EXPECT_EQ(trim("-- a-", "-"), " a");
  EXPECT_EQ(trim_right(" a \n"), " a");
  EXPECT_EQ(trim_right(""), "");
}

TEST(Text, RecognisesPrintableAscii) {
  EXPECT_TRUE(is_printable_ascii(" ~"));
  for (const char* text : {"\x1F", "\x7F", "ü"})
    EXPECT_FALSE(is_printable_ascii(text));
}

TEST(Text, ValidatesUtf8) {
  EXPECT_TRUE(is_valid_utf8("a\u0080\u0800\uD7FF\uE000\U00010000\U0010FFFF"));
  for (const char* text : {"\x80", "\xC0\xAF", "\xE0\x9F\xBF", "\xF0\x8F\xBF\xBF", "\xED\xA0\x80",
                           "\xF4\x90\x80\x80", "\xE4\xB8", "\xE4-\xAD", "\xFF"}) {
    EXPECT_FALSE(is_valid_utf8(text)) << sanitise(text);
  }
}

TEST(Text, CutsBetweenCharacters) {
  EXPECT_EQ(utf8_prefix("a中文", 3), "a");
  EXPECT_EQ(utf8_prefix("a中文", 4), "a中");
  EXPECT_EQ(utf8_prefix("a中文", 99), "a中文");
  EXPECT_EQ(utf8_prefix("😀", 3), "");
  EXPECT_EQ(utf8_prefix("😀", 4), "😀");
  EXPECT_EQ(utf8_prefix("a\xE4\xB8", 3), "a");
  EXPECT_EQ(utf8_prefix(std::string(9, '\x80'), 6).size(), 6U);
}

TEST(Sanitise, ReplacesEachControlCharacter) {
  EXPECT_EQ(sanitise(std::string("a\0b", 3)), "a?b");
  EXPECT_EQ(sanitise("\x1B[2J\x7F\n"), "?[2J??");
  EXPECT_EQ(sanitise("\u0080\u009B\u009F\u00A0"), "???\u00A0");
  EXPECT_EQ(sanitise("\u202Ea\u202C\u2066b\u2069\u200F\u061C\u2028"), "?a??b????");
}

TEST(Sanitise, ReplacesOnlyTheInvalidBytes) {
  EXPECT_EQ(sanitise("中\x9B文\xE4\xB8"), "中?文??");
}

TEST(Sanitise, KeepsOrdinaryText) {
  EXPECT_TRUE(is_safe_text("Zürich 训练 e\u0301 👩\u200D🔬?"));
  EXPECT_FALSE(is_safe_text("a\n"));
  EXPECT_TRUE(is_safe_text("a\n", "\n"));
  EXPECT_EQ(sanitise("a\tb\r\n", {.replacement = ' ', .keep = "\n"}), "a b \n");
}

RC_GTEST_PROP(Sanitise, GivesSafeUtf8ForAnyBytes, (const std::string& text)) {
  const std::string safe = sanitise(text);
  RC_ASSERT(is_valid_utf8(safe) && is_safe_text(safe) && safe.size() <= text.size());
}

}  // namespace
}  // namespace daymark
