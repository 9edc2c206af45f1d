#include "daymark/gate/oci/container_devices.h"

#include <map>
#include <set>

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

namespace daymark::oci {

namespace {

const std::vector<AcceleratorFile> two_gpus{
    {{195, 0}, "/dev/nvidia0"}, {{195, 1}, "/dev/nvidia1"}, {{195, 255}, "/dev/nvidiactl", true}};

const DeviceRule deny_all{.allow = false};
const DeviceRule allow_all{.allow = true};

std::optional<DeviceId> no_device(const std::string& /*path*/) {
  return std::nullopt;
}

std::uint32_t count(const OciConfig& config) {
  return accelerators_in(config, two_gpus, no_device);
}

DeviceRule gpu_rule(std::optional<std::uint32_t> minor) {
  return {.allow = true, .type = 'c', .major = 195, .minor = minor};
}

TEST(ContainerDevices, RulesDetermineTheCount) {
  EXPECT_EQ(count({.rules = {deny_all}}), 0U);
  EXPECT_EQ(count({.rules = {deny_all, gpu_rule(1)}}), 1U);
  EXPECT_EQ(count({.rules = {deny_all, gpu_rule(0), gpu_rule(1), gpu_rule(255)}}), 2U);
  EXPECT_EQ(count({.rules = {deny_all, gpu_rule(std::nullopt)}}), 2U);
  EXPECT_EQ(count({.rules = {deny_all, {.allow = true, .type = 'c'}}}), 2U);
  EXPECT_EQ(count({.rules = {allow_all}}), 2U);
  EXPECT_EQ(count({.rules = {allow_all, deny_all}}), 0U);
}

TEST(ContainerDevices, MknodAndBlockDevicesDoNotCount) {
  const DeviceRule mknod_alone{.allow = true, .type = 'c', .opens = false};
  const DeviceRule block{.allow = true, .type = 'b'};
  EXPECT_EQ(count({.rules = {deny_all, mknod_alone, block}}), 0U);
}

TEST(ContainerDevices, SharedFileAloneCountsAsOne) {
  EXPECT_EQ(count({.rules = {deny_all, gpu_rule(255)}}), 1U);
  EXPECT_EQ(accelerators_in({.rules = {allow_all}}, {}, no_device), 0U);
}

TEST(ContainerDevices, BoundFileCountsWhateverTheRulesSay) {
  const auto device_at = [](const std::string& path) {
    return path == "/somewhere/gpu" ? std::optional(DeviceId{195, 1}) : std::nullopt;
  };
  const OciConfig config{.rules = {deny_all}, .binds = {"/data", "/somewhere/gpu"}};
  EXPECT_EQ(accelerators_in(config, two_gpus, device_at), 1U);
}

TEST(ContainerDevices, WithoutRulesContentsCount) {
  EXPECT_EQ(count({}), 0U);
  EXPECT_EQ(count({.nodes = {{195, 0}, {1, 3}}}), 1U);
  EXPECT_EQ(count({.rules = {deny_all}, .nodes = {{195, 0}}}), 0U);
  for (const char* const folder : {"/dev", "/dev/", "/"})
    EXPECT_EQ(count({.binds = {folder}}), 2U) << folder;
  for (const char* const folder : {"/de", "/dev/nvidia", "/device", "/data"})
    EXPECT_EQ(count({.binds = {folder}}), 0U) << folder;
  EXPECT_EQ(count({.rules = {deny_all}, .binds = {"/dev"}}), 0U);
}

TEST(ContainerDevices, WhatNvidiasHookAddsCounts) {
  const auto named = [](std::string list) {
    return count({.rules = {deny_all}, .nvidia_devices = std::move(list)});
  };
  EXPECT_EQ(named("all"), 2U);
  EXPECT_EQ(named("0"), 1U);
  EXPECT_EQ(named("0,1,"), 2U);
  EXPECT_EQ(named("0:0,0:1"), 1U);
  EXPECT_EQ(named("GPU-11,GPU-12"), 2U);
  EXPECT_EQ(named(""), 0U);
}

/// A model of the kernel with 4 x 4 device numbers, in which each rule overwrites every cell that
/// it matches.
std::set<DeviceId> open_cells(const std::vector<DeviceRule>& rules) {
  std::map<DeviceId, bool> cells;
  for (const DeviceRule& rule : rules) {
    const std::uint32_t first_major = rule.major.value_or(0);
    const std::uint32_t first_minor = rule.minor.value_or(0);
    for (std::uint32_t major = first_major; major < (rule.major ? first_major + 1 : 4); ++major) {
      for (std::uint32_t minor = first_minor; minor < (rule.minor ? first_minor + 1 : 4); ++minor)
        cells[{major, minor}] = rule.allow;
    }
  }
  std::set<DeviceId> out;
  for (const auto& [device, is_open] : cells) {
    if (is_open) out.insert(device);
  }
  return out;
}

RC_GTEST_PROP(ContainerDevices, AgreesWithATableOfAllDevices, ()) {
  const auto part = rc::gen::inRange<std::uint32_t>(0, 5);
  const auto drawn =
      *rc::gen::container<std::vector<std::tuple<bool, std::uint32_t, std::uint32_t>>>(
          rc::gen::tuple(rc::gen::arbitrary<bool>(), part, part));
  const auto number = [](std::uint32_t value) {
    return value == 4 ? std::nullopt : std::optional(value);
  };
  std::vector<DeviceRule> rules;
  rules.reserve(drawn.size());
  for (const auto& [allow, major, minor] : drawn)
    rules.push_back({.allow = allow, .type = 'c', .major = number(major), .minor = number(minor)});
  const std::set<DeviceId> open = open_cells(rules);
  for (std::uint32_t cell = 0; cell < 16; ++cell) {
    const DeviceId device{cell / 4, cell % 4};
    RC_ASSERT(may_open(rules, device) == open.contains(device));
  }
}

}  // namespace

}  // namespace daymark::oci
