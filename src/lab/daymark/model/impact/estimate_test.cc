#include "daymark/model/impact/estimate.h"

#include <limits>

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "daymark/model/impact/number_format.h"

namespace daymark::impact {
namespace {

using testing::HasSubstr;
using testing::Not;

EstimatedValue figure_of(double value, std::optional<double> simulated) {
  return {.name = "drain_h",
          .text = "the queue is empty after",
          .unit = "h",
          .value = value,
          .simulated = simulated};
}

Estimate answer_of(const EstimatedValue& figure) {
  Estimate out;
  out.question = "How long does it take?";
  out.given = {{"--mean-outage", "12h"}};
  out.figures = {figure};
  out.closed_form = "N / (mu - N/R)";
  out.simulation = "1000 chips, seed 7";
  out.notes = {"One note."};
  return out;
}

TEST(Estimate, AgreesWithinTheToleranceOfTheLargerFigure) {
  EXPECT_TRUE(figure_of(100, 95).agrees());
  EXPECT_TRUE(figure_of(95, 100).agrees());
  EXPECT_FALSE(figure_of(100, 94).agrees());
  EXPECT_FALSE(figure_of(94, 100).agrees());
  EXPECT_TRUE(figure_of(0, 0).agrees());
  EXPECT_FALSE(figure_of(0, 1).agrees());
  EXPECT_TRUE(figure_of(5, std::nullopt).agrees());
  EXPECT_FALSE(figure_of(5, std::numeric_limits<double>::quiet_NaN()).agrees());
}

TEST(Estimate, NumbersShowFourDigitsThatCount) {
  EXPECT_EQ(number_words(0), "0");
  EXPECT_EQ(number_words(66), "66");
  EXPECT_EQ(number_words(17.361), "17.36");
  EXPECT_EQ(number_words(53'333.33), "53,333");
  EXPECT_EQ(number_words(1'500'000), "1,500,000");
  EXPECT_EQ(number_words(-1234.5), "-1,234");
  EXPECT_EQ(number_words(-123), "-123");
  EXPECT_EQ(number_words(0.0101), "0.0101");
  EXPECT_EQ(number_words(3.4e-7), "3.4e-07");
  EXPECT_EQ(number_words(2e18), "2e+18");
}

TEST(Estimate, OpensWithItsSummary) {
  Estimate answer = answer_of(figure_of(6.5, 6.4));
  answer.summary = "It takes an estimated 6.5 hours.";
  EXPECT_TRUE(to_text(answer).starts_with(answer.summary + "\n"));
  EXPECT_EQ(nlohmann::json::parse(to_json(answer))["summary"], answer.summary);
  EXPECT_EQ(rounded_words(14.8e12), "14.8 trillion");
  EXPECT_EQ(rounded_words(999'900), "1 million");
  EXPECT_EQ(time_words(3600), "1 hour");
  EXPECT_EQ(percent_words(0.99999), "more than 99.9%");
}

TEST(Estimate, JsonHasEachFigureUnderItsName) {
  const auto out = nlohmann::json::parse(to_json(answer_of(figure_of(6.5, 6.4))));
  EXPECT_EQ(out["given"]["mean_outage"], "12h");
  EXPECT_EQ(out["figures"]["drain_h"]["value"], 6.5);
  EXPECT_EQ(out["figures"]["drain_h"]["simulated"], 6.4);
  EXPECT_EQ(out["figures"]["drain_h"]["unit"], "h");
  EXPECT_EQ(out["agrees"], true);
  EXPECT_EQ(out["notes"].size(), 1U);
  const auto alone = nlohmann::json::parse(to_json(answer_of(figure_of(6.5, std::nullopt))));
  EXPECT_TRUE(alone["figures"]["drain_h"]["simulated"].is_null());
}

TEST(Estimate, TextMarksWhatDiffers) {
  const std::string same = to_text(answer_of(figure_of(6.5, 6.4)));
  EXPECT_THAT(same, HasSubstr("the queue is empty after    6.5 h  6.4 h\n"));
  EXPECT_THAT(same, HasSubstr("--mean-outage 12h"));
  EXPECT_THAT(same, HasSubstr("It agrees with the formula"));
  EXPECT_THAT(same, Not(HasSubstr("differs")));
  const std::string apart = to_text(answer_of(figure_of(6.5, 13)));
  EXPECT_THAT(apart, HasSubstr("13 h  differs\n"));
  EXPECT_THAT(apart, Not(HasSubstr("It agrees with the formula")));
}

}  // namespace
}  // namespace daymark::impact
