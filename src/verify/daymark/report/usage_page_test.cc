#include "daymark/report/usage_page.h"

#include <gtest/gtest.h>

namespace daymark::report {
namespace {

usage::StatementLine line_of(const char* month, const char* chip, std::uint64_t hours_used) {
  usage::StatementLine out;
  out.month = month;
  out.chip = chip;
  out.use.chip_millis.value = hours_used * 3'600'000;
  return out;
}

UsagePage page() {
  UsagePage out;
  out.plot.options.by_chip = true;
  out.plot.lines = {line_of("2026-11", "gpu0", 30), line_of("2026-11", "gpu1", 10),
                    line_of("2026-12", "gpu0", 20)};
  out.table.options.by_user = true;
  out.table.lines = {line_of("2026-11", "", 40), line_of("2026-12", "", 20)};
  out.table.lines[0].user = "<script>alert('ada')</script>";
  out.table.chips = {{"gpu0", 5, 5, {}, true, true}};
  return out;
}

TEST(UsagePage, EscapesNames) {
  const std::string html = render_usage_page(page());
  EXPECT_FALSE(html.contains("<script"));
  EXPECT_TRUE(html.contains("&lt;script&gt;alert(&#39;ada&#39;)"));
  EXPECT_TRUE(html.contains("<em>no job</em>"));
}

TEST(UsagePage, NamesWhoWasRefused) {
  UsagePage refused = page();
  EXPECT_FALSE(render_usage_page(refused).contains("Refused attempts"));
  usage::RefusedAttempt what;
  what.device = "195:0";
  what.times = 3;
  what.process = 4242;
  what.program = "<b>";
  what.user = "ada";
  refused.table.refusals = {{"gpu0", what}, {"gpu1", {}}};
  const std::string html = render_usage_page(refused);
  EXPECT_TRUE(html.contains("<td>ada</td><td>&lt;b&gt;</td><td>4242</td><td>195:0</td><td>3</td>"));
  EXPECT_TRUE(html.contains("<td>gpu1</td><td></td>"));
}

TEST(UsagePage, NeedsNothingFromOutside) {
  const std::string html = render_usage_page(page());
  for (const char* reference : {"http", "src=", "href=", "url(", "@import"})
    EXPECT_FALSE(html.contains(reference)) << reference;
}

TEST(UsagePage, BarsAreAsLongAsTheirHours) {
  const std::string html = render_usage_page(page());
  EXPECT_TRUE(html.contains(R"(width:75.00%" title="gpu0: 30.0 h")")) << "of November's 40 hours";
  EXPECT_TRUE(html.contains(R"(width:50.00%" title="gpu0: 20.0 h")")) << "of December's";
  EXPECT_TRUE(html.contains(R"(width:20.00%" title="gpu1: 10.0 h")")) << "of gpu0's 50";
}

TEST(UsagePage, SaysWhatIsNotProven) {
  UsagePage doubtful = page();
  EXPECT_TRUE(render_usage_page(doubtful).contains("cover every record"));
  doubtful.table.chips[0] = {"gpu0", 5, 4, {}, true, false};
  EXPECT_TRUE(render_usage_page(doubtful).contains("Other records are not included"));
  doubtful.table.chips[0] = {"gpu0", 5, 4, {}, false, false};
  EXPECT_TRUE(render_usage_page(doubtful).contains("not proven: 4 of 5"));
  EXPECT_TRUE(render_usage_page(doubtful, Language::simplified_chinese).contains("未证明"));
}

}  // namespace
}  // namespace daymark::report
