#include "daymark/gate/kubernetes/webhook_settings.h"

#include <gtest/gtest.h>

#include "daymark/base/errors.h"
#include "daymark/gate/admission_errors.h"

namespace daymark::kubernetes {
namespace {

TEST(WebhookSettings, NamesAndNamespacesAreRead) {
  const auto settings = parse_webhook_settings(
      R"({"resources": {"example.com/*": 1, "example.com/half": 0.5, "example.com/node": 8},
          "exempt_namespaces": ["ci"], "gpus_per_node": 4})",
      "gate.json");
  ASSERT_TRUE(settings);
  EXPECT_EQ(settings->exempt, std::vector<std::string>{"ci"});
  EXPECT_EQ(settings->gpus_per_node, 4U);
  const AcceleratorNames names(settings->names);
  EXPECT_EQ(2 * names.parts_of("example.com/half"), chip_parts) << "a name goes before a pattern";
  EXPECT_EQ(names.parts_of("example.com/other"), chip_parts);
  EXPECT_EQ(names.parts_of("example.com/node"), 8 * chip_parts);
  EXPECT_TRUE(parse_webhook_settings("{}", "gate.json"));
}

TEST(WebhookSettings, WhatIsNotUnderstoodIsNamed) {
  const auto trouble = [](const char* text) {
    const auto settings = parse_webhook_settings(text, "gate.json");
    EXPECT_FALSE(settings) << text;
    EXPECT_EQ(settings.error().subject, "gate.json");
    return settings.error();
  };
  EXPECT_EQ(trouble("{").error.code, errc::json_malformed);
  for (const char* text : {"[]", R"({"gpus_per_node": 0})", R"({"resources": ["nvidia.com/gpu"]})",
                           R"({"resources": {"a/b": "1"}})", R"({"resources": {"a/b": -1}})",
                           R"({"resources": {"*/*": 1}})", R"({"resources": {"": 1}})",
                           R"({"exempt_namespaces": "ci"})", R"({"exempt_namespaces": [1]})"})
    EXPECT_EQ(trouble(text).error.code, errc::admission_settings) << text;
  EXPECT_NE(trouble(R"({"resource": {}})").detail.find("\"resource\" is not a known field"),
            std::string::npos);
}

}  // namespace
}  // namespace daymark::kubernetes
