#include "daymark/gate/permits/gpu_files.h"

#include <filesystem>
#include <fstream>

#include <gtest/gtest.h>

#include "daymark/tlog/log_testing.h"

namespace daymark::permits {
namespace {

class GpuFilesTest : public ::testing::Test {
 protected:
  using Names = std::vector<std::string>;

  void add_gpu(const std::string& pci, Names aliases = {}) {
    installation::GovernedChip& gpu = gpus.emplace_back();
    gpu.name = "gpu" + std::to_string(gpus.size() - 1);
    gpu.pci = pci;
    gpu.aliases = std::move(aliases);
  }

  void add_drm_node(const std::string& name, const std::string& pci) {
    const std::string node = sysfs.path() + "/class/drm/" + name;
    std::filesystem::create_directories(node);
    std::filesystem::create_symlink("../../../" + pci, node + "/device");
    paths.push_back("/dev/dri/" + name);
  }

  Names excluded(const GpuRequest& request, const Names& own) {
    std::vector<oci::AcceleratorFile> files;
    files.reserve(paths.size());
    for (const std::string& path : paths)
      files.push_back({{}, path});
    GpuAllocator allocator({{.name = "gpu0", .transport = {}, .devices = dies},
                            {.name = "gpu1", .transport = {}, .devices = dies}});
    const node::GpuMap map(gpus, [](const std::string&) { return false; },
                           {sysfs.path(), sysfs.path()});
    Names out;
    for (const GpuFile& file : excluded_files(gpu_files(files, map, allocator), request, own))
      out.push_back(file.path);
    return out;
  }

  tlog::testing::TemporaryFolder sysfs;
  std::vector<installation::GovernedChip> gpus;
  Names paths;
  unsigned dies = 1;
};

TEST_F(GpuFilesTest, BothNodesOfOtherAndUnknownAmdGpusAreExcluded) {
  add_gpu("0000:05:00.0");
  add_gpu("0000:06:00.0");
  paths = {"/dev/kfd", "/dev/vfio/1"};
  add_drm_node("renderD136", "0000:05:00.0");
  add_drm_node("card9", "0000:05:00.0");
  add_drm_node("renderD128", "0000:06:00.0");
  add_drm_node("card1", "0000:06:00.0");
  add_drm_node("renderD144", "0000:07:00.0");
  EXPECT_EQ(excluded({.gpus = {"gpu0"}}, {"gpu0"}),
            (Names{"/dev/dri/renderD128", "/dev/dri/card1", "/dev/dri/renderD144"}));
  EXPECT_EQ(excluded({.is_guessed = true}, {"gpu0"}), Names{});
}

TEST_F(GpuFilesTest, AnAscendCardHasAFileForEachDie) {
  paths = {"/dev/davinci0", "/dev/davinci1", "/dev/davinci2", "/dev/davinci3",
           "/dev/davinci_manager"};
  dies = 2;
  EXPECT_EQ(excluded({.named = {2}}, {"gpu1"}), (Names{"/dev/davinci0", "/dev/davinci1"}));
  add_gpu("", {"/dev/davinci2", "/dev/davinci3"});
  add_gpu("", {"/dev/davinci0", "/dev/davinci1"});
  EXPECT_EQ(excluded({.gpus = {"gpu1"}}, {"gpu1"}), (Names{"/dev/davinci2", "/dev/davinci3"}));
}

TEST_F(GpuFilesTest, AnNvidiaGpuIsExcludedEvenIfItHasNoFileInDev) {
  for (const std::string number : {"4", "5"}) {
    add_gpu("0000:0" + number + ":00.0");
    const std::string directory = sysfs.path() + "/driver/nvidia/gpus/" + gpus.back().pci;
    std::filesystem::create_directories(directory);
    std::ofstream(directory + "/information") << "Device Minor: \t " << number << "\n";
  }
  EXPECT_EQ(excluded({.gpus = {"gpu0"}}, {"gpu0"}), Names{"/dev/nvidia5"});
}

TEST_F(GpuFilesTest, APositionIsNotHeldAgainstAUuid) {
  paths = {"/dev/nvidia0", "/dev/nvidia1", "/dev/nvidiactl"};
  EXPECT_EQ(excluded({}, {"gpu1"}), Names{"/dev/nvidia0"});
  EXPECT_EQ(excluded({.gpus = {"gpu1"}}, {"gpu1"}), Names{});
}

}  // namespace
}  // namespace daymark::permits
