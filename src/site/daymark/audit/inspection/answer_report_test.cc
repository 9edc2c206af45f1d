#include "daymark/audit/inspection/answer_report.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "daymark/audit/inspection/errors.h"
#include "daymark/audit/inspection/inspection_testing.h"
#include "daymark/net/errors.h"

namespace daymark::inspection {
namespace {

using testing::identity_of;

const AnswerRequest question{testing::challenge(), {5}, "node7", "Hall A"};

/// One GPU that signed, two that did not, and one that is lost.
HostAnswer answer_with(Outcome<stocktake::TpmStatement> tpm) {
  HostAnswer out{{}, {}, std::move(tpm), {}};
  out.survey =
      survey_host(testing::vendors_of({{identity_of("a"), true},
                                       {identity_of("b"), false},
                                       {identity_of("c"), false},
                                       {refuse(errc::device_lost, "nvidia chip 3"), false}}),
                  {});
  TimedStatement timed;
  timed.said.least_round_trip = {500'000};
  timed.said.time = question.challenge.from;
  out.timings.push_back({"jurong", {}, timed});
  timed.said.time = question.challenge.from - Millis{1};
  out.timings.push_back({"jakarta", {}, timed});
  out.timings.push_back({"lantau", {}, refuse(errc::net_timeout, "192.0.2.1:4460")});
  return out;
}

const HostAnswer answer_by_tpm = answer_with(stocktake::TpmStatement{{1}, {1}, {1}, {}});
const HostAnswer answer_without_tpm = answer_with(refuse(errc::inspection_no_tpm, "/dev/tpmrm0"));

TEST(AnswerReport, RoundsTheLargestDistanceUp) {
  HostAnswer answer = answer_with(stocktake::TpmStatement{{1}, {1}, {1}, {}});
  answer.timings.front().outcome->said.least_round_trip = {9'000};  // 1.35 km
  EXPECT_TRUE(to_text({question, answer, "node7.answer"}, Language::english)
                  .contains("jurong: 0.009 ms, so at most 2 km away"));
}

TEST(AnswerReport, ExplainsEachGpusLevel) {
  const std::string text = to_text({question, answer_by_tpm, "node7.answer"}, Language::english);
  EXPECT_TRUE(text.starts_with("node7.answer: the answer of node7 in Hall A to “Spring”"));
  const std::size_t own = text.find("\nL3  ");
  const std::size_t tpm = text.find("\nL2  ");
  ASSERT_NE(own, std::string::npos);
  ASSERT_NE(tpm, std::string::npos);
  EXPECT_LT(own, text.find("serial 165a"));
  EXPECT_LT(text.find("serial 165a"), tpm);
  EXPECT_LT(tpm, text.find("serial 165b"));
  EXPECT_EQ(text.find("\nL2  ", tpm + 1), std::string::npos) << "one reason is told once";
  EXPECT_TRUE(text.contains("[NVML says 3]"));
  EXPECT_TRUE(text.contains("confidential mode"));
  EXPECT_TRUE(text.contains("nvidia chip 3: "));
  EXPECT_TRUE(text.contains("jurong: 0.500 ms, so at most 75 km away, at 1970-01-01T00:16:40Z\n"));
  EXPECT_TRUE(text.contains("00:16:39.999Z, which is outside the window"));
  EXPECT_TRUE(text.contains("lantau: 192.0.2.1:4460: "));
}

TEST(AnswerReport, ExplainsHowToRaiseALevel) {
  const std::string text =
      to_text({question, answer_without_tpm, "node7.answer"}, Language::english);
  EXPECT_TRUE(text.contains("\nL0  "));
  EXPECT_FALSE(text.contains("\nL2  "));
  EXPECT_TRUE(text.contains("enable one in the firmware settings"));
  const HostAnswer denied = answer_with(refuse(errc::inspection_unasked, ""));
  EXPECT_TRUE(to_text({question, denied, ""}, Language::english)
                  .contains("select this host's TPM with --tpm"));
}

TEST(AnswerReport, AsksForTheSiteIfNoneWasGiven) {
  AnswerRequest other = question;
  EXPECT_FALSE(to_text({other, answer_without_tpm, ""}, Language::english).contains("--hall"));
  other.hall.clear();
  EXPECT_TRUE(to_text({other, answer_without_tpm, ""}, Language::english)
                  .contains("--site (Hall A, Hall B)"));
  other.challenge.halls.clear();
  EXPECT_FALSE(to_text({other, answer_without_tpm, ""}, Language::english).contains("--hall"));
}

TEST(AnswerReport, SaysTheSameAsJson) {
  const auto json =
      nlohmann::json::parse(to_json({question, answer_by_tpm, "node7.answer"}, Language::english));
  EXPECT_EQ(json["file"], "node7.answer");
  ASSERT_EQ(json["accelerators"].size(), 3U);
  EXPECT_EQ(json["accelerators"][0]["level"], "L3");
  EXPECT_TRUE(json["accelerators"][0]["problem"].is_null());
  EXPECT_EQ(json["accelerators"][1]["level"], "L2");
  EXPECT_EQ(json["accelerators"][1]["problem"]["name"], "device_unsupported");
  EXPECT_EQ(json["left_out"][0]["name"], "device_lost");
  EXPECT_EQ(json["tpm"]["certificate"], false);
  EXPECT_EQ(json["beacons"][0]["round_trip_ms"], 0.5);
  EXPECT_EQ(json["beacons"][2]["problem"]["name"], "net_timeout");
  const auto other =
      nlohmann::json::parse(to_json({question, answer_without_tpm, ""}, Language::english));
  EXPECT_EQ(other["accelerators"][1]["level"], "L0");
  EXPECT_EQ(other["tpm"]["problem"]["name"], "inspection_no_tpm");
}

}  // namespace
}  // namespace daymark::inspection
