#include "daymark/gate/permits/starting_container.h"

#include <filesystem>
#include <fstream>

#include <gtest/gtest.h>

#include "daymark/tlog/log_testing.h"

namespace daymark::permits {
namespace {

namespace fs = std::filesystem;

constexpr const char* one_gpu = R"({"ociVersion":"1.0.2","process":{"env":["PATH=/bin"]},
  "linux":{"resources":{"devices":[{"allow":false,"access":"rwm"},
  {"allow":true,"type":"c","major":195,"minor":1,"access":"rw"}]}}})";

std::vector<oci::AcceleratorFile> four_gpus() {
  std::vector<oci::AcceleratorFile> out;
  for (std::uint32_t i = 0; i < 4; ++i)
    out.push_back({{195, i}, "/dev/nvidia" + std::to_string(i)});
  return out;
}

TEST(StartingContainer, ItsBundleIsInTheRuntimesCommandLine) {
  EXPECT_EQ(bundle_in({"runc", "--root", "/r", "create", "--bundle", "/run/x", "id"}), "/run/x");
  EXPECT_EQ(bundle_in({"crun", "create", "-b", "below", "id"}), "below");
  EXPECT_EQ(bundle_in({"crun", "create", "--bundle=/run/y", "id"}), "/run/y");
  EXPECT_EQ(bundle_in({"runc", "run", "id"}), "");
  EXPECT_EQ(bundle_in({"runc", "create", "--bundle"}), "");
  EXPECT_EQ(bundle_in({}), "");
}

TEST(StartingContainer, IsToldByItsRuntime) {
  const tlog::testing::TemporaryFolder folder;
  const auto process = [&](const char* id, const std::string& parent, const std::string& line) {
    const std::string place = folder.path() + "/" + id;
    fs::create_directories(place);
    std::ofstream(place + "/status") << "Name:\tx\nPPid:\t" << parent << "\nTracerPid:\t0\n";
    std::ofstream(place + "/cmdline") << line;
  };
  fs::create_directories(folder.path() + "/bundle");
  std::ofstream(folder.path() + "/bundle/config.json") << one_gpu;
  process("20", "1", std::string("runc\0create\0--bundle\0", 21) + folder.path() + "/bundle");
  process("21", "20", "runc");
  process("22", "1", "runc");
  process("23", "22", "init");
  const auto config = starting_container(21, folder.path());
  ASSERT_TRUE(config);
  EXPECT_EQ(accelerator_files_of(*config, four_gpus()), std::vector<std::string>{"/dev/nvidia1"});
  EXPECT_FALSE(starting_container(20, folder.path())) << "the first process starts no container";
  EXPECT_FALSE(starting_container(23, folder.path())) << "no bundle is there";
  EXPECT_FALSE(starting_container(99, folder.path()));
}

TEST(StartingContainer, WhatNvidiasHookWillAddCounts) {
  oci::OciConfig config;
  EXPECT_TRUE(accelerator_files_of(config, four_gpus()).empty());
  config.nvidia_devices = "0,3";
  EXPECT_EQ(accelerator_files_of(config, four_gpus()),
            (std::vector<std::string>{"/dev/nvidia0", "/dev/nvidia3"}));
  config.nvidia_devices = "all";
  EXPECT_EQ(accelerator_files_of(config, four_gpus()).size(), 4U);
}

TEST(StartingContainer, NvidiasHookMayNameGpusByUuid) {
  EXPECT_EQ(accelerator_files_of({.nvidia_devices = "GPU-3f2c,GPU-77aa"}, four_gpus()),
            (std::vector<std::string>{"GPU-3f2c", "GPU-77aa"}));
}

TEST(NvidiaVisibleDevices, IndicesBecomeMinorNumbers) {
  const std::vector<unsigned> minors{2, 0, 1};
  EXPECT_EQ(with_minor_numbers("0,GPU-1,2,7", minors), "2,GPU-1,1,7");
  EXPECT_EQ(with_minor_numbers("all", minors), "all");
}

}  // namespace
}  // namespace daymark::permits
