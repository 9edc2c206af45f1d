#include "daymark/base/json.h"

#include <gtest/gtest.h>

#include "daymark/base/errors.h"

namespace daymark::internal {
namespace {

Errc error_of(std::string_view text) {
  const auto value = parse_json(text);
  return value ? Errc{} : value.error().code;
}

std::string nested(std::size_t depth) {
  return std::string(depth, '[') + std::string(depth, ']');
}

TEST(Json, ReadsWhatRfc8259Allows) {
  const auto value = parse_json(R"({"a": [1, -2, 3.5, "ü", null, true], "b": {"a": 1}})");
  ASSERT_TRUE(value);
  EXPECT_EQ((*value)["a"][3], "ü");
  EXPECT_EQ((*value)["b"]["a"], 1);
  EXPECT_TRUE(parse_json("18446744073709551615"));
}

TEST(Json, RefusesBadSyntax) {
  for (const char* text : {"", "{", "[1,]", "{\"a\":1} x", "nul", "\"\xFF\"", "01", "1e999"}) {
    EXPECT_EQ(error_of(text), errc::json_malformed) << text;
  }
}

TEST(Json, RefusesDuplicateKeysAtEveryLevel) {
  EXPECT_EQ(error_of(R"({"a":1,"a":1})"), errc::json_malformed);
  EXPECT_EQ(error_of(R"([{"x":{"a":1,"b":2,"a":3}}])"), errc::json_malformed);
  // One key in two spellings is one key.
  EXPECT_EQ(error_of(R"({"a":1,"\u0061":1})"), errc::json_malformed);
  EXPECT_EQ(error_of(R"([{"a":1},{"a":1}])"), Errc{});
}

TEST(Json, BoundsDepth) {
  EXPECT_EQ(error_of(nested(json_depth_max)), Errc{});
  EXPECT_EQ(error_of(nested(json_depth_max + 1)), errc::json_malformed);
  EXPECT_EQ(error_of(nested(200'000)), errc::json_malformed);
}

TEST(Json, SaysWhereASourceBreaks) {
  const auto said = [](std::string_view text) {
    const auto read = read_json(text, "x.json");
    return read ? std::string("ok") : read.error().detail;
  };
  EXPECT_EQ(said("{\"a\": 1}"), "ok");
  EXPECT_EQ(said("\xEF\xBB\xBF{\"a\": 1}"), "ok");
  EXPECT_EQ(said(" \n"), "it is empty");
  EXPECT_TRUE(said("{\"a\": [1,\n2,]}").starts_with("line 2, column 3: unexpected ']'"));
  EXPECT_TRUE(said("{\n // x\n}").starts_with("line 2, column 2: "));
  EXPECT_EQ(said("{\"a\": 1, \"a\": 2}"), "the field \"a\" appears twice in one object");
  EXPECT_TRUE(
      said(nested(json_depth_max + 1)).starts_with("lists and objects are nested more than 32 "));
  EXPECT_EQ(read_json("", "x.json").error().subject, "x.json");
}

TEST(Json, ShowsValues) {
  EXPECT_EQ(shown_json(nlohmann::json("a\n")), R"("a\n")");
  EXPECT_EQ(shown_json(nlohmann::json::object()), "an object");
  EXPECT_EQ(shown_json(std::string(50, 'x')).size(), 43U) << "40 bytes and an ellipsis";
  EXPECT_EQ(shown_json("合计"), "\"合计\"");
  EXPECT_EQ(shown_json("合计合计合计合计合计合计合计"), "\"合计合计合计合计合计合计合…");
}

TEST(Json, FindsMembers) {
  const auto value = parse_json(R"({"name": "x", "number": 1})");
  ASSERT_TRUE(value);
  EXPECT_EQ(required_text_field(*value, "name"), "x");
  EXPECT_FALSE(required_text_field(*value, "number"));
  EXPECT_FALSE(required_text_field(*value, "none"));
  EXPECT_FALSE(required_text_field(nlohmann::json::array(), "name"));
  EXPECT_EQ(**required_field(*value, "number"), 1);
}

}  // namespace
}  // namespace daymark::internal
