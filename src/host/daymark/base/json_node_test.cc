#include <array>

#include <gtest/gtest.h>

#include "daymark/base/json.h"

namespace daymark {
namespace {

constexpr std::string_view sample_settings = R"({
  "on": true, "port": 70000, "share": 0.5, "wait": "90s", "at": "1970-01-01T00:00:02Z",
  "id": "0aff", "names": ["a", "b"], "empty": "", "bell": "a\u0007", "parts": [{"key": -1}]})";

class JsonNodeTest : public testing::Test {
 protected:
  [[nodiscard]] JsonNode field(std::string_view name) const { return root_.at(name).value(); }

  template <class T>
  static std::string problem(const Outcome<T>& outcome) {
    if (outcome) return "accepted";
    EXPECT_EQ(outcome.error().error.code, errc::file_kind);
    EXPECT_EQ(outcome.error().subject, "a.json");
    return outcome.error().detail;
  }

  JsonDocument document_ =
      JsonDocument::parse(sample_settings, {"a.json", errc::file_kind}).value();
  JsonNode root_ = document_.root();
};

TEST_F(JsonNodeTest, ReadsValues) {
  EXPECT_TRUE(field("on").boolean().value());
  EXPECT_EQ(field("port").number(70000, 70000).value(), 70000U);
  EXPECT_EQ(field("share").real(0, 1).value(), 0.5);
  EXPECT_EQ(field("wait").whole_seconds().value(), seconds(90));
  EXPECT_EQ(field("at").time().value().value, 2000);
  EXPECT_EQ(field("id").bytes<2>().value(), (ByteArray<2>{0x0A, 0xFF}));
  EXPECT_EQ(field("names").texts().value(), (std::vector<std::string>{"a", "b"}));
  EXPECT_EQ(field("id").word(std::array<std::string_view, 2>{"", "0aff"}).value(), 1U);
  EXPECT_EQ(root_.fields().value().front().first, "at");
  EXPECT_FALSE(root_.find("absent"));
  EXPECT_FALSE(field("names").find("a"));
}

TEST_F(JsonNodeTest, StatesTheRuleAndTheValue) {
  EXPECT_EQ(problem(field("port").number<std::uint16_t>(1)),
            R"("port" must be a whole number from 1 to 65535, not 70000)");
  EXPECT_EQ(problem(field("share").number(0, 9)),
            R"("share" must be a whole number from 0 to 9, not 0.5)");
  EXPECT_EQ(problem(field("share").real(1, 2)), R"("share" must be a number from 1 to 2, not 0.5)");
  EXPECT_EQ(problem(field("wait").boolean()), R"("wait" must be true or false, not "90s")");
  EXPECT_EQ(problem(field("id").duration()),
            R"("id" must be a duration such as 90s, 5m or 1h, not "0aff")");
  EXPECT_EQ(problem(field("id").bytes<3>()), R"("id" must be 6 hexadecimal digits, not "0aff")");
  EXPECT_EQ(problem(field("empty").word(std::array<std::string_view, 3>{"", "x", "y"})),
            R"("empty" must be one of x, y, not "")");
  EXPECT_EQ(problem(field("names").items(1)),
            R"("names" must be a list of 0 to 1 items, but has 2)");
  EXPECT_EQ(problem(root_.items()), "it must be a list, not an object");
}

TEST_F(JsonNodeTest, ChecksPlainText) {
  EXPECT_EQ(field("wait").plain_text(3).value(), "90s");
  EXPECT_EQ(problem(field("wait").plain_text(2)), R"("wait" is longer than 2 bytes)");
  EXPECT_EQ(problem(field("empty").plain_text(2)), R"("empty" is empty)");
  EXPECT_EQ(problem(field("bell").plain_text(2)), R"("bell" contains control characters)");
}

TEST_F(JsonNodeTest, NamesThePathOrTheLabel) {
  const JsonNode part = field("parts").items().value().front();
  EXPECT_EQ(problem(part.at("name")), R"("parts[0].name" is missing)");
  EXPECT_EQ(problem(part.has_only({"key"})), "accepted");
  EXPECT_EQ(problem(part.has_only({"a", "b"})),
            R"("parts[0].key" is not a known field; the fields are: a, b)");
  EXPECT_EQ(problem(part.labelled("part 1").at("key").value().number(0, 9)),
            R"(part 1: "key" must be a whole number from 0 to 9, not -1)");
}

TEST(JsonDocument, CanReportThePathAsTheSubject) {
  const auto document =
      JsonDocument::parse(sample_settings, {.name = "policy", .path_is_subject = true}).value();
  const Failure failure = document.root("policy").at("id").value().duration().error();
  EXPECT_EQ(failure.error.code, errc::duration_malformed);
  EXPECT_EQ(failure.subject, "policy.id");
  EXPECT_EQ(failure.detail, R"("0aff")");
  EXPECT_EQ(document.root().at("x").error().detail, "this field is missing");
  EXPECT_EQ(document.root().text().error().subject, "policy");
}

TEST(JsonDocument, ReportsSyntaxErrorsWithTheLine) {
  const Failure failure = JsonDocument::parse("{\n,}", {"a.json", errc::file_kind}).error();
  EXPECT_EQ(failure.error.code, errc::json_malformed);
  EXPECT_TRUE(failure.detail.starts_with("line 2, column 1")) << failure.detail;
}

}  // namespace
}  // namespace daymark
