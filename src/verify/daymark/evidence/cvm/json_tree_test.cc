#include "daymark/evidence/json_tree.h"

#include "daymark/evidence/cvm/platform_testing.h"

namespace daymark::evidence::cvm::simulated {
namespace {

std::string tree_error(const std::string& text) {
  const auto tree = JsonTree::parse(text);
  return tree ? "" : std::string(entry_of(tree.error().code).name);
}

TEST(JsonTreeParser, KeepsTheOrderAndExactTextOfMembers) {
  const std::string inner = R"({ "z" : "}\u0041", "a":[1 ,2],"n":7})";
  for (const std::string& form : {inner, Json(inner).dump(), Json(base64(inner)).dump()}) {
    const std::string text = R"( {"first":1,"inner": )" + form + " }\n";
    const JsonTree tree = JsonTree::parse(text).value();
    const JsonValue& value = tree.root()["inner"];
    EXPECT_EQ(value.source, inner);
    EXPECT_EQ(value.children.at(0).text, "}A");
    EXPECT_EQ(value["a"].source, "[1 ,2]");
    EXPECT_EQ(value["a"].children.at(0).key, "");
    EXPECT_EQ(value["n"].number, 7U);
    EXPECT_EQ(value["missing"]["deeper"].kind, JsonValue::Kind::other);
  }
}

TEST(JsonTreeParser, RejectsBadDocumentsButKeepsThemAsStrings) {
  for (const std::string& bad : std::vector<std::string>{
           "", "{", "[1,]", "{}{}", padded("{}", 3) + "{}", R"({"a":1,"b":2,"\u0061":1})"}) {
    EXPECT_EQ(tree_error(bad), "evidence_json") << bad;
    const std::string text = Json{{"note", bad}}.dump();
    EXPECT_EQ(JsonTree::parse(text).value().root()["note"].text, bad);
  }
}

TEST(JsonTreeParser, ReadsAListAsBytesOnlyIfAllAreBytes) {
  for (const std::string last : {"255", "256", "-1", "1.5", "null"}) {
    Json list(31, Json(1));
    list.push_back(Json::parse(last));
    const std::string text = list.dump();
    EXPECT_EQ(JsonTree::parse(text).value().root().bytes().has_value(), last == "255") << last;
  }
}

TEST(JsonTreeParser, CountsInnerDocumentsTowardsItsLimits) {
  const std::string deep =
      std::string(json_tree_depth_max, '[') + std::string(json_tree_depth_max, ']');
  std::string wide = "[-1";
  for (std::size_t values = 2; values < json_tree_values_max; ++values)
    wide += ",-1";
  for (const std::string& text : {deep, wide + "]"}) {
    EXPECT_EQ(tree_error(text), "");
    EXPECT_EQ(tree_error("[\"" + text + "\"]"), "evidence_json_limit");
  }
  std::string wrapped(10'000, '.');
  for (int layers = 0; layers < 8; ++layers)
    wrapped = Json::array({wrapped}).dump();
  EXPECT_EQ(tree_error(wrapped), "evidence_json_limit");
}

}  // namespace
}  // namespace daymark::evidence::cvm::simulated
