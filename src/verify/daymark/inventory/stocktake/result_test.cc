// Prints a result as text, CSV, JSON and HTML.
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "daymark/evidence/errors.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/page.h"
#include "daymark/inventory/stocktake/result_messages.h"
#include "daymark/inventory/stocktake/result_print.h"

namespace daymark::stocktake {
namespace {

constexpr std::array<Language, 3> languages{Language::english, Language::simplified_chinese,
                                            Language::traditional_chinese};

GpuResult accelerator(std::string serial, GpuStatus standing, Errc rule,
                      Level level = Level::declared) {
  GpuResult out;
  out.serial = std::move(serial);
  out.standing = standing;
  out.level = level;
  out.reason.code = rule;
  if (level == Level::device_attested) out.device = {7};
  return out;
}

StocktakeResult complete() {
  StocktakeResult out;
  out.title = "spring";
  out.expected = 2;
  out.accelerators = {
      accelerator("A1", GpuStatus::present, errc::stocktake_signed, Level::device_attested),
      accelerator("A2", GpuStatus::vouched, errc::stocktake_vouched, Level::tpm_bound)};
  out.hosts.resize(1);
  out.hosts[0].file = "node1.answer";
  out.hosts[0].host = "node1";
  out.hosts[0].reason.code = errc::host_declared;
  out.challenges = {{"spring", {3}, {0}, {1000}, 2, 0}};
  return out;
}

StocktakeResult troubled() {
  StocktakeResult out = complete();
  out.expected = 4;
  GpuResult twice = accelerator("A3", GpuStatus::twice, errc::stocktake_serial_twice);
  twice.hall = "<script>alert(1)</script>";
  twice.words = "north, node7";
  out.accelerators.insert(out.accelerators.begin(),
                          {twice, accelerator("A4", GpuStatus::missing, errc::stocktake_missing)});
  return out;
}

TEST(StocktakeResult, TextCountsAndExplains) {
  const std::string good = to_text(complete());
  EXPECT_TRUE(good.starts_with("spring: Device identity is only reported, not proved, for 2 of 2"))
      << "only the judge can make a proof\n"
      << good;
  const std::string bad = to_text(troubled());
  EXPECT_TRUE(bad.contains("      1  Missing\n")) << bad;
  EXPECT_TRUE(bad.contains("and at most one of them is right: north, node7\n")) << bad;
}

TEST(StocktakeResult, TextIsShortWhereMuchIsWrong) {
  StocktakeResult out = complete();
  out.accelerators.insert(out.accelerators.begin(), 5000,
                          accelerator("A9", GpuStatus::missing, errc::stocktake_missing));
  EXPECT_TRUE(to_text(out).contains(
      "  A9 and 4999 more: It is on the list but appears in no accepted answer"));
  for (std::size_t i = 0; i < 5000; ++i)
    out.accelerators[i].words = std::to_string(i);
  const std::string text = to_text(out);
  EXPECT_LT(std::ranges::count(text, '\n'), 40);
  EXPECT_TRUE(text.contains("and 4990 more"));
}

TEST(StocktakeResult, SimulationIsMarkedInEveryFormat) {
  for (const Language language : languages) {
    StocktakeResult out = complete();
    EXPECT_TRUE(rehearsal_words(out, language).empty());
    const std::string page = render_page(out, language);
    out.rehearsal = true;
    const std::string words = rehearsal_words(out, language);
    EXPECT_FALSE(words.empty());
    EXPECT_TRUE(to_text(out, language).contains(words));
    EXPECT_TRUE(render_page(out, language).contains("class=\"alarm\""));
    EXPECT_FALSE(page.contains("class=\"alarm\""));
    EXPECT_TRUE(nlohmann::json::parse(to_json(out, language)).at("rehearsal").get<bool>());
    EXPECT_TRUE(to_csv(out, language).contains("rehearsal"));
  }
}

TEST(StocktakeResult, CsvHasNoFormulas) {
  StocktakeResult out = complete();
  out.accelerators[0].host = "=cmd|' /C calc'!A0";
  out.accelerators[0].model = "H100, \"SXM\"";
  const std::string csv = to_csv(out);
  EXPECT_TRUE(csv.contains(",'=cmd|' /C calc'!A0,")) << csv;
  EXPECT_TRUE(csv.contains(",\"H100, \"\"SXM\"\"\","));
  EXPECT_EQ(std::ranges::count(csv, '\n'), 3);
}

TEST(StocktakeResult, JsonRoundTrips) {
  StocktakeResult out = troubled();
  out.accelerators[2].host = "node1";
  const auto read = parse_judgement(to_json(out));
  ASSERT_TRUE(read);
  ASSERT_EQ(read->accelerators.size(), out.accelerators.size());
  for (std::size_t i = 0; i < out.accelerators.size(); ++i) {
    const GpuResult& a = read->accelerators[i];
    const GpuResult& b = out.accelerators[i];
    EXPECT_TRUE(a.serial == b.serial && a.hall == b.hall && a.host == b.host);
    EXPECT_TRUE(a.standing == b.standing && a.level == b.level && a.device == b.device);
  }
}

TEST(StocktakeResult, OtherJsonIsRejected) {
  const std::string good = to_json(complete());
  const auto with = [&](std::string_view what, std::string_view by) {
    std::string text = good;
    text.replace(text.find(what), what.size(), by);
    return parse_judgement(text).has_value();
  };
  EXPECT_TRUE(with("node1", "node2"));
  EXPECT_FALSE(with("judgement v1", "judgement v2"));
  EXPECT_FALSE(with("\"standing\":\"present\"", "\"standing\":\"fine\""));
  EXPECT_FALSE(with("\"level\":\"L3\"", "\"level\":\"L9\""));
  EXPECT_FALSE(with("\"device\":\"07", "\"device\":\"7"));
  for (const char* text : {"", "[]", "{}", "null", "{\"accelerators\": 3}"})
    EXPECT_EQ(parse_judgement(text).error().code, errc::stocktake_before) << text;
}

TEST(StocktakeResult, ThePageNeedsNothingFromOutsideAndEscapes) {
  const std::string html = render_page(troubled());
  for (const char* reference : {"http", "src=", "href=", "url(", "@import", "<script"})
    EXPECT_FALSE(html.contains(reference)) << reference;
  EXPECT_TRUE(html.contains("&lt;script&gt;"));
}

TEST(StocktakeResult, ThePageSaysWhatItCantShow) {
  const auto limits = [](const StocktakeResult& result) {
    std::string out;
    for (const std::string& one : limits_of(result, Language::english))
      out += one + "\n";
    return out;
  };
  StocktakeResult out = complete();
  EXPECT_TRUE(limits(out).contains("nothing shows where the GPUs are"));
  EXPECT_TRUE(limits(out).contains("1 of 1 answers were not seen by any beacon"));
  EXPECT_TRUE(limits(out).contains("1 GPUs signed nothing"));
  out.hosts[0].time = UnixMillis{500};
  out.accelerators.pop_back();
  EXPECT_TRUE(limits(out).contains("could relay signatures from GPUs elsewhere"));
  EXPECT_FALSE(limits(out).contains("no beacon"));
  EXPECT_FALSE(limits(out).contains("signed nothing"));
  for (const Language language : languages) {
    const std::string html = render_page(out, language);
    for (const std::string& one : limits_of(out, language))
      EXPECT_TRUE(html.contains("<li>" + one.substr(0, 20))) << one;
  }
}

TEST(StocktakeResult, EveryStatusHasItsOwnText) {
  for (const Language language : languages) {
    std::set<std::string> titles;
    for (const GpuStatus standing : attention_order) {
      titles.insert(title_of({}, standing, language));
      EXPECT_FALSE(meaning_of({}, standing, language).empty());
    }
    EXPECT_EQ(titles.size(), attention_order.size());
  }
}

}  // namespace
}  // namespace daymark::stocktake
