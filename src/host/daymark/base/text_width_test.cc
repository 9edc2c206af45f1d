#include "daymark/base/text_width.h"

#include <gtest/gtest.h>

namespace daymark {
namespace {

TEST(DisplayWidth, CountsTerminalCells) {
  EXPECT_EQ(display_width(""), 0U);
  EXPECT_EQ(display_width("Zürich…≥"), 8U);
  EXPECT_EQ(display_width("芯片 ID：𠀀"), 11U);
  EXPECT_EQ(display_width("e\u0301"), 1U);
  EXPECT_EQ(display_width("\xFF\x1B\u009B"), 3U);
}

TEST(DisplayWidth, CountsAnEmojiSequenceAsTwoCells) {
  for (const char* emoji : {"😀", "👍🏽", "👩\u200D🔬", "❤\uFE0F", "🇸🇬"})
    EXPECT_EQ(display_width(emoji), 2U) << emoji;
  EXPECT_EQ(display_width("🇸🇬🇯🇵"), 4U);
}

TEST(DisplayWidth, Pads) {
  EXPECT_EQ(pad_right("状态", 6), "状态  ");
  EXPECT_EQ(pad_left("状态", 5), " 状态");
  EXPECT_EQ(pad_right("状态", 3), "状态");
}

}  // namespace
}  // namespace daymark
