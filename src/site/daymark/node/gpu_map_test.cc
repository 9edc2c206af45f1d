#include "daymark/node/gpu_map.h"

#include <set>

#include <fmt/format.h>

#include "daymark/os/directory_testing.h"

namespace daymark::node {
namespace {

class GpuMapTest : public os::DirectoryTest {
 protected:
  void enrol(const std::string& uuid, const std::string& pci,
             std::vector<std::string> aliases = {}) {
    installation::GovernedChip& gpu = gpus.emplace_back();
    gpu.name = fmt::format("gpu{}", gpus.size() - 1);
    gpu.uuid = uuid;
    gpu.pci = pci;
    gpu.aliases = std::move(aliases);
  }

  /// The file as NVIDIA's kernel module prints it.
  void nvidia(unsigned minor, const std::string& uuid, const std::string& pci) const {
    write("proc/driver/nvidia/gpus/" + pci + "/information",
          fmt::format("Model: \t\t NVIDIA H20\nIRQ:   \t\t 18\nGPU UUID: \t {}\nBus Type: \t PCIe\n"
                      "Bus Location: \t {}\nDevice Minor: \t {}\nGPU Excluded:\t No\n",
                      uuid, pci, minor));
  }

  void link(const std::string& name, const std::string& target) const {
    const std::filesystem::path path = root + "/sys/" + name;
    std::filesystem::create_directories(path.parent_path());
    std::filesystem::create_symlink(target, path);
  }

  [[nodiscard]] GpuLookup find(const std::string& device) const {
    const auto is_absent = [this](const std::string& name) { return absent.contains(name); };
    return GpuMap(gpus, is_absent, {root + "/proc", root + "/sys"}).find(device);
  }

  std::vector<installation::GovernedChip> gpus;
  std::set<std::string> absent;
};

TEST_F(GpuMapTest, NvidiaMinorNumbersAreNotPositions) {
  enrol("GPU-aaaa", "0000:1b:00.0");
  enrol("GPU-bbbb", "0000:43:00.0");
  nvidia(1, "GPU-aaaa", "0000:1b:00.0");
  nvidia(0, "GPU-????????", "0000:43:00.0");
  EXPECT_EQ(find("/dev/nvidia1").gpu, "gpu0");
  EXPECT_EQ(find("/dev/nvidia0").gpu, "gpu1");
  EXPECT_EQ(find("GPU-BBBB").gpu, "gpu1");
  EXPECT_EQ(find("00000000:1B:00.0").gpu, "gpu0");
  for (const char* const other : {"/dev/nvidiactl", "/dev/nvidia7", "MIG-cccc", ""})
    EXPECT_EQ(find(other), GpuLookup{}) << other;
}

TEST_F(GpuMapTest, AReplacementIsNotTheGpuThatLeft) {
  enrol("GPU-aaaa", "0000:1b:00.0");
  nvidia(0, "GPU-cccc", "0000:1b:00.0");
  EXPECT_EQ(find("/dev/nvidia0"), (GpuLookup{"", true}));
  enrol("GPU-cccc", "0000:1b:00.0");
  EXPECT_EQ(find("/dev/nvidia0").gpu, "gpu1");
  absent = {"gpu0"};
  EXPECT_EQ(find("0000:1b:00.0").gpu, "gpu1");
  absent = {"gpu1"};
  EXPECT_EQ(find("0000:1b:00.0").gpu, "gpu0") << "the first was put back";
}

TEST_F(GpuMapTest, AmdRenderNodesAndPartitionsBelongToTheirCard) {
  enrol("a", "0000:05:00.0");
  enrol("b", "0001:85:00.0", {"0001:88:00.0"});
  link("class/drm/renderD128/device", "../../../0000:05:00.0");
  link("class/drm/renderD136/device", "../../../0001:85:00.0");
  link("class/drm/renderD144/device", "../../../0001:88:00.0");
  link("class/drm/renderD137/device", "../../../amdgpu_xcp_7");
  link("class/drm/card9/device", "../../../amdgpu_xcp_7");
  write("sys/devices/platform/amdgpu_xcp_7/drm/renderD137/dev", "226:137\n");
  write("sys/class/kfd/kfd/topology/nodes/11/properties",
        "simd_count 152\nlocation_id 34049\ndomain 1\ndrm_render_minor 137\n");
  EXPECT_EQ(find("/dev/dri/renderD128").gpu, "gpu0");
  for (const char* const device : {"/dev/dri/renderD136", "/dev/dri/renderD137",
                                   "/dev/dri/renderD144", "amdgpu_xcp_7", "/dev/dri/card9"})
    EXPECT_EQ(find(device).gpu, "gpu1") << device;
}

TEST_F(GpuMapTest, AVfioFileIsAnIommuGroup) {
  enrol("a", "0000:1b:00.0");
  write("sys/kernel/iommu_groups/42/devices/0000:1b:00.1", "");
  write("sys/kernel/iommu_groups/42/devices/0000:1b:00.0", "");
  write("sys/kernel/iommu_groups/0/devices/0000:99:00.0", "");
  link("class/vfio-dev/vfio3/device", "../../../0000:1b:00.0");
  EXPECT_EQ(find("/dev/vfio/42").gpu, "gpu0");
  EXPECT_EQ(find("/dev/vfio/devices/vfio3").gpu, "gpu0");
  EXPECT_TRUE(find("/dev/vfio/0").is_foreign);
}

TEST_F(GpuMapTest, AscendFilesAreThoseThatItsLibraryReported) {
  enrol("a", "0000:81:00.0", {"/dev/davinci4", "/dev/davinci5"});
  enrol("b", "0000:82:00.0", {"/dev/davinci4", "/dev/davinci5"});
  gpus.back().part_of = "gpu0";
  EXPECT_EQ(find("/dev/davinci5").gpu, "gpu0");
  EXPECT_EQ(find("/dev/davinci0"), GpuLookup{});
}

TEST_F(GpuMapTest, NothingIsForeignToSimulatedGpus) {
  enrol("", "");
  nvidia(0, "GPU-aaaa", "0000:1b:00.0");
  EXPECT_EQ(find("/dev/nvidia0"), GpuLookup{});
}

}  // namespace
}  // namespace daymark::node
