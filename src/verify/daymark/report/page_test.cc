#include "daymark/report/page.h"

#include <gtest/gtest.h>

namespace daymark::report {
namespace {

TEST(Page, ContainsOnlyItsOwnSectionsOfTheStyleSheet) {
  using enum PageStyle;
  constexpr auto own_rules =
      std::to_array<std::pair<PageStyle, std::string_view>>({{story, ".step.granted"},
                                                             {usage, "i.c7"},
                                                             {dossier, ".cover .seal"},
                                                             {stocktake, ".signatures"},
                                                             {census, "tr.look"},
                                                             {supernode, ".node b"},
                                                             {threats, "td[title]::before"}});
  for (const auto& [style, own] : own_rules) {
    const std::string html = Page{.style = style, .title = "x"}.render("");
    EXPECT_TRUE(html.contains("box-sizing")) << own;
    EXPECT_EQ(html.contains("prefers-color-scheme"), style != story) << own;
    for (const auto& [other, rule] : own_rules)
      EXPECT_EQ(html.contains(rule), other == style) << own << " and " << rule;
    for (const char* reference : {"<script", "http", "url(", "@import"})
      EXPECT_FALSE(html.contains(reference)) << own;
  }
}

TEST(Page, EscapesTheTitleButNotTheBody) {
  const Page page{
      .style = PageStyle::usage, .title = "</title>&", .language = Language::traditional_chinese};
  const std::string html = page.render("<p>body</p>");
  EXPECT_TRUE(html.starts_with("<!doctype html>\n<html lang=\"zh-Hant\">"));
  EXPECT_TRUE(html.contains("<title>&lt;/title&gt;&amp;</title>"));
  EXPECT_TRUE(html.ends_with("<body><main>\n<p>body</p></main></body></html>\n"));
}

TEST(Page, WritesATextOnceIfItIsTheSameInAllLanguages) {
  EXPECT_EQ(translated_html({"a<", "a<", "a<"}), "a&lt;");
  EXPECT_EQ(translated_html({"a", "b", "<"}),
            R"(<span data-l="en" lang="en">a</span><span data-l="zh-Hans" lang="zh-Hans">b</span>)"
            R"(<span data-l="zh-Hant" lang="zh-Hant">&lt;</span>)");
}

TEST(Page, EscapesListItemsAndColumnTitles) {
  EXPECT_EQ(list_html(std::array<std::string, 1>{"<b>"}), "<ul><li>&lt;b&gt;</li>\n</ul>\n");
  EXPECT_EQ(number_columns_html({Phrase("a", "b&c", "d")}, Language::simplified_chinese),
            "<th class=\"n\">b&amp;c</th>");
}

}  // namespace
}  // namespace daymark::report
