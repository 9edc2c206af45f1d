#include "daymark/gate/oci/runtime_config.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "daymark/base/errors.h"

namespace daymark::oci {

namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Pair;

Outcome<OciConfig> parse(std::string_view json) {
  return parse_oci_config(json, "config.json");
}

/// Parses a configuration with these entries in linux.resources.devices.
Outcome<OciConfig> with_rule(const std::string& rule) {
  return parse(R"({"linux":{"resources":{"devices":[)" + rule + "]}}}");
}

TEST(OciConfig, StateNamesTheBundle) {
  // As runc 1.1.5 writes it.
  const auto state = parse_oci_state(
      R"({"ociVersion":"1.0.2-dev","id":"web","status":"creating","pid":71,"bundle":"/run/b"})");
  ASSERT_TRUE(state);
  EXPECT_EQ(state->id, "web");
  EXPECT_EQ(state->bundle, "/run/b");
  for (const char* const wrong : {"", "{", "[]", "{}", R"({"bundle":7})", R"({"bundle":""})"}) {
    const auto refused = parse_oci_state(wrong);
    ASSERT_FALSE(refused) << wrong;
    EXPECT_EQ(refused.error().error.code, errc::json_malformed);
  }
}

TEST(OciConfig, ReadsWhatAContainerMayUse) {
  const auto config = parse(R"({
    "ociVersion": "1.0.2",
    "mounts": [{"destination": "/proc", "type": "proc", "source": "proc"},
               {"destination": "/d", "type": "bind", "source": "/data", "options": ["rbind", "ro"]},
               {"destination": "/e", "source": "/dev/gpu0", "options": ["bind"]}],
    "annotations": {"io.kubernetes.cri.sandbox-namespace": "kube-system"},
    "linux": {
      "devices": [{"path": "/dev/gpu0", "type": "c", "major": 195, "minor": 0},
                  {"path": "/dev/sda", "type": "b", "major": 8, "minor": 0},
                  {"path": "/dev/pipe", "type": "p"}],
      "resources": {"devices": [{"allow": false, "access": "rwm"},
                                {"allow": true, "type": "c", "major": 195, "access": "rw"},
                                {"allow": true, "type": "c", "major": -1, "access": "m"}]}}})");
  ASSERT_TRUE(config) << config.error().detail;
  ASSERT_EQ(config->rules.size(), 3U);
  EXPECT_EQ(config->rules[0].type, 'a');
  EXPECT_FALSE(config->rules[0].allow);
  EXPECT_EQ(config->rules[1].major, 195U);
  EXPECT_EQ(config->rules[1].minor, std::nullopt);
  EXPECT_TRUE(config->rules[1].opens);
  EXPECT_EQ(config->rules[2].major, std::nullopt);
  EXPECT_FALSE(config->rules[2].opens);
  EXPECT_THAT(config->nodes, ElementsAre(DeviceId{195, 0}));
  EXPECT_THAT(config->binds, ElementsAre("/data", "/dev/gpu0"));
  EXPECT_THAT(config->annotations,
              ElementsAre(Pair("io.kubernetes.cri.sandbox-namespace", "kube-system")));
  EXPECT_EQ(config->nvidia_devices, "");
}

TEST(OciConfig, MissingFieldsAreAllowed) {
  for (const char* const bare : {"{}", R"({"linux":null})", R"({"linux":{"resources":{}}})",
                                 R"({"linux":{"resources":{"devices":null}},"mounts":[]})"}) {
    const auto config = parse(bare);
    ASSERT_TRUE(config) << bare;
    EXPECT_THAT(config->rules, IsEmpty());
  }
}

TEST(OciConfig, NvidiasHookReadsTheEnvironment) {
  const std::string env = R"("process":{"env":["A=1","NVIDIA_VISIBLE_DEVICES=0,1"]})";
  const auto hooked = [&](const std::string& program) {
    const auto config =
        parse("{" + env + R"(,"hooks":{"prestart":[{"path":")" + program + "\"}]}}");
    return config ? config->nvidia_devices : "refused";
  };
  EXPECT_EQ(hooked("/usr/bin/nvidia-container-runtime-hook"), "0,1");
  EXPECT_EQ(hooked("/usr/bin/other"), "");
  const auto none = parse(
      R"({"process":{"env":["NVIDIA_VISIBLE_DEVICES=void"]},
          "hooks":{"prestart":[{"path":"nvidia-container-toolkit"}]}})");
  ASSERT_TRUE(none);
  EXPECT_EQ(none->nvidia_devices, "");
}

TEST(OciConfig, WrongEntriesAreReportedWithTheirPath) {
  for (const char* const rule :
       {"7", R"({"allow":"yes"})", R"({"allow":true,"type":"x"})", R"({"major":"195"})",
        R"({"major":1.5})", R"({"minor":4294967296})"}) {
    const auto config = with_rule(std::string(R"({"allow":false},)") + rule);
    ASSERT_FALSE(config) << rule;
    EXPECT_EQ(config.error().error.code, errc::json_malformed);
    EXPECT_EQ(config.error().subject, "config.json");
    EXPECT_THAT(config.error().detail, HasSubstr("\"linux.resources.devices[1]"));
  }
  EXPECT_FALSE(parse(R"({"linux":{"resources":{"devices":{}}}})"));
  EXPECT_FALSE(parse(R"({"mounts":["/data"]})"));
}

TEST(OciConfig, DuplicateAndDeeplyNestedFieldsAreRefused) {
  const auto twice = parse(R"({"linux":{},"linux":{"resources":{}}})");
  ASSERT_FALSE(twice);
  EXPECT_THAT(twice.error().detail, HasSubstr("\"linux\""));
  const auto deep = parse(R"({"a":)" + std::string(100'000, '['));
  ASSERT_FALSE(deep);
  EXPECT_THAT(deep.error().detail, HasSubstr("levels deep"));
  EXPECT_FALSE(parse("[]"));
}

}  // namespace

}  // namespace daymark::oci
