#include "daymark/base/input/fold_width.h"

#include <gtest/gtest.h>

namespace daymark {
namespace {

TEST(FoldWidth, ConvertsTypographyToAscii) {
  EXPECT_EQ(fold_width("ＮＶＩＤＩＡ\u3000Ｈ２０（９６ＧＢ）"), "NVIDIA H20(96GB)");
  EXPECT_EQ(fold_width("\uFEFF1\u00A0650\u202F3\u200B2\u00AD4"), "1 650 324");
  EXPECT_EQ(fold_width("\u22124\u2019200 gpu\u201307"), "-4'200 gpu-07");
}

TEST(FoldWidth, KeepsEverythingElse) {
  for (const char* text : {"", "一号机房 25°C é 😀", "\xEF\xBC", "\xC2", "\xE2\x80 \xFF"})
    EXPECT_EQ(fold_width(text), text);
}

}  // namespace
}  // namespace daymark
