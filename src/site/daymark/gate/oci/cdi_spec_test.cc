#include "daymark/gate/oci/cdi_spec.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

namespace daymark::oci {

namespace {

using nlohmann::json;
using testing::ElementsAre;

const CdiHook asking{
    "/usr/bin/daymark", {"daymark", "gate", "hook"}, {"DAYMARK_HOME=/var/lib/daymark"}};

/// Returns the files that the CDI device called `name` includes.
std::vector<std::string> names_in(const json& document) {
  std::vector<std::string> out;
  for (const json& device : document.at("devices"))
    out.push_back(device.at("name"));
  return out;
}

std::vector<std::string> files_of(const json& document, const std::string& name) {
  std::vector<std::string> out;
  for (const json& device : document.at("devices")) {
    if (device.at("name") != name) continue;
    for (const json& node : device.at("containerEdits").at("deviceNodes"))
      out.push_back(node.at("path"));
  }
  return out;
}

TEST(ContainerCdi, EachAcceleratorBringsWhatItsDriverNeeds) {
  const std::vector<AcceleratorFile> files{
      {{195, 0}, "/dev/nvidia0"},          {{195, 1}, "/dev/nvidia1"},
      {{226, 128}, "/dev/dri/renderD128"}, {{226, 0}, "/dev/dri/card0", true},
      {{235, 0}, "/dev/kfd", true},        {{237, 2}, "/dev/nvidia-caps/nvidia-cap2", true},
      {{195, 255}, "/dev/nvidiactl", true}};
  const json document = json::parse(print_cdi(files, asking));
  EXPECT_THAT(names_in(document),
              ElementsAre("nvidia0", "nvidia1", "dri-renderD128", "all", "permit"));
  EXPECT_THAT(files_of(document, "nvidia1"), ElementsAre("/dev/nvidia1", "/dev/nvidiactl"));
  EXPECT_THAT(files_of(document, "dri-renderD128"), ElementsAre("/dev/dri/renderD128", "/dev/kfd"));
  EXPECT_THAT(files_of(document, "all"),
              ElementsAre("/dev/nvidia0", "/dev/nvidia1", "/dev/dri/renderD128", "/dev/kfd",
                          "/dev/nvidiactl"));
}

TEST(ContainerCdi, HookComesWithEveryDevice) {
  const json document = json::parse(print_cdi({}, asking));
  EXPECT_EQ(document.at("cdiVersion"), "0.5.0");
  EXPECT_EQ(document.at("kind"), "daymark/accelerator");
  EXPECT_EQ(document.at("containerEdits"), json::parse(R"({"hooks": [{
    "hookName": "createRuntime", "path": "/usr/bin/daymark", "args": ["daymark", "gate", "hook"],
    "env": ["DAYMARK_HOME=/var/lib/daymark"], "timeout": 10}]})"));
  EXPECT_EQ(document.at("devices"), json::parse(R"([{
    "name": "permit", "containerEdits": {"env": ["DAYMARK_PERMIT=asked"]}}])"));
}

TEST(ContainerCdi, NumberWithoutAFileGetsADeviceNode) {
  const json document = json::parse(print_cdi(std::vector<AcceleratorFile>{{{10, 229}}}, asking));
  EXPECT_EQ(document.at("devices").at(0), json::parse(R"({"name": "10-229", "containerEdits":
    {"deviceNodes": [{"path": "/dev/10-229", "type": "c", "major": 10, "minor": 229}]}})"));
}

}  // namespace

}  // namespace daymark::oci
