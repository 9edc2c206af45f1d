#include "daymark/gate/permits/gpu_request.h"

#include <filesystem>
#include <fstream>

#include <gtest/gtest.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "daymark/gate/permits/kubelet_testing.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::permits {
namespace {

namespace fs = std::filesystem;

GpuRequest need_for(std::vector<unsigned> named, std::uint32_t chips, std::uint32_t world) {
  GpuRequest out;
  out.named = std::move(named);
  out.chips = chips;
  out.world = world;
  return out;
}

class GpuRequestFinderTest : public ::testing::Test {
 protected:
  void SetUp() override {
    for (const char* const part : {"/notes", "/proc", "/group"})
      fs::create_directories(folder.path() + part);
  }

  /// Adds a process to the job whose /dev has these files with major number 195.
  void run(int process, const std::string& group, const std::vector<std::string>& devices) const {
    const std::string root = folder.path() + "/proc/" + std::to_string(process) + "/root";
    fs::create_directories(root + "/dev");
    fs::create_directories(folder.path() + group);
    std::ofstream(folder.path() + group + "/cgroup.procs", std::ios::app) << process << "\n";
    for (std::size_t i = 0; i < devices.size(); ++i) {
      const std::string path = root + "/dev/" + devices[i];
      ASSERT_EQ(::mknod(path.c_str(), S_IFCHR | 0600, ::makedev(195, static_cast<unsigned>(i))), 0);
    }
  }

  void start_on_host(int process) const {
    const std::string place = folder.path() + "/proc/" + std::to_string(process);
    fs::create_directories(place);
    fs::create_directory_symlink("/", place + "/root");
    std::ofstream(folder.path() + "/group/cgroup.procs", std::ios::app) << process << "\n";
  }

  GpuRequest of(const std::string& name, std::uint32_t chips = 0) {
    return needs.of({name, {{folder.path() + "/group", {1}, 2}}, chips, false});
  }

  tlog::testing::TemporaryFolder folder;
  GpuRequestFinder needs{
      {folder.path() + "/notes", folder.path() + "/proc", folder.path() + "/pods"},
      {{{{195, 0}, true}}, {"kube-system/watch-*", "a.service"}},
      JobPrograms::open({}).value()};
};

TEST_F(GpuRequestFinderTest, TheSchedulerTellsThem) {
  std::ofstream(folder.path() + "/notes/slurm-1")
      << "SLURM_JOB_ID=1\nSLURM_JOB_GPUS=2,3\nDAYMARK_CHIPS=16\n";
  std::ofstream(folder.path() + "/notes/slurm-2") << "SLURM_JOB_ID=2\n";
  EXPECT_EQ(of("slurm:1"), need_for({2, 3}, 2, 16));
  EXPECT_EQ(of("slurm:2"), GpuRequest{}) << "a job without accelerators";
  EXPECT_EQ(of("slurm:3").chips, 0U) << "no note at all";
  EXPECT_NE(of("slurm:3").problem, "");
  EXPECT_EQ(of("service:a.service", 4), need_for({}, 4, 4));
}

TEST_F(GpuRequestFinderTest, ReportsAMalformedGpuList) {
  std::ofstream(folder.path() + "/notes/slurm-4") << "SLURM_JOB_ID=4\nSLURM_JOB_GPUS=1,gpu2\n";
  const GpuRequest request = of("slurm:4");
  EXPECT_EQ(request.named, std::vector<unsigned>{1});
  EXPECT_EQ(request.invalid_gpus, "1,gpu2");
}

TEST_F(GpuRequestFinderTest, AContainerShowsThemInItsOwnDev) {
  if (::geteuid() != 0) GTEST_SKIP() << "device files need root";
  EXPECT_TRUE(of("pod:x").is_open) << "nothing runs yet";
  start_on_host(10);
  EXPECT_TRUE(of("pod:x").is_open) << "its runtime still sets it up";
  EXPECT_EQ(of("pod:x").chips, 0U);
  fs::remove(folder.path() + "/group/cgroup.procs");
  run(11, "/group", {});
  EXPECT_EQ(of("pod:x"), GpuRequest{});
  run(12, "/group/below", {"nvidia3", "nvidiactl", "nvidia1"});
  EXPECT_EQ(of("pod:x"), need_for({1, 3}, 2, 2));
  run(13, "/group/below", {"nvidia1"});
  EXPECT_EQ(of("pod:x").chips, 2U) << "two containers share one";
}

TEST_F(GpuRequestFinderTest, AFileThatAllShareIsOne) {
  if (::geteuid() != 0) GTEST_SKIP() << "device files need root";
  run(11, "/group", {"nvidiactl"});
  EXPECT_EQ(of("container:x"), need_for({}, 1, 1));
}

TEST_F(GpuRequestFinderTest, APodThatWatchesAcceleratorsTakesNone) {
  if (::geteuid() != 0) GTEST_SKIP() << "device files need root";
  for (const char* const pod : {"kube-system_watch-x7_uid-1", "team_watch-x7_uid-2", "x_uid-3"})
    fs::create_directories(folder.path() + "/pods/" + pod);
  run(11, "/group", {"nvidia0", "nvidia1"});
  EXPECT_TRUE(of("pod:uid-1").is_keeper);
  EXPECT_EQ(of("pod:uid-1").chips, 0U);
  EXPECT_EQ(of("pod:uid-2"), need_for({0, 1}, 2, 2)) << "of another namespace";
  EXPECT_EQ(of("pod:uid-9"), need_for({0, 1}, 2, 2));
  EXPECT_EQ(pod_named("uid-2", folder.path() + "/pods"), "team/watch-x7");
  EXPECT_EQ(pod_named("uid-3", folder.path() + "/pods"), "") << "it names no pod";
  EXPECT_EQ(pod_named("uid-3", "/nowhere"), "");
}

TEST_F(GpuRequestFinderTest, APodIsUnsettledWhileAContainersCgroupIsEmpty) {
  if (::geteuid() != 0) GTEST_SKIP() << "device files need root";
  run(11, "/group/below", {});
  EXPECT_FALSE(of("pod:x").is_open) << "only the sandbox";
  fs::create_directories(folder.path() + "/group/next");
  EXPECT_TRUE(of("pod:x").is_open);
}

/// Three GPUs whose device files are in reverse order, and a kubelet.
class IdentifiedGpusTest : public GpuRequestFinderTest {
 protected:
  using Names = std::vector<std::string>;

  void SetUp() override {
    GpuRequestFinderTest::SetUp();
    if (::geteuid() != 0) GTEST_SKIP() << "device files need root";
    std::vector<installation::GovernedChip> gpus(3);
    for (std::size_t i = 0; i < gpus.size(); ++i) {
      gpus[i].name = "gpu" + std::to_string(i);
      gpus[i].uuid = "GPU-f" + std::to_string(i);
      gpus[i].pci = "0000:0" + std::to_string(i) + ":00.0";
      gpus[i].aliases = {"/dev/nvidia" + std::to_string(2 - i)};
    }
    const std::string proc = folder.path() + "/proc";
    const node::GpuMap map(gpus, [](const std::string&) { return false; }, {proc, proc});
    needs = {{folder.path() + "/notes", proc},
             {{{{195, 0}, true}}, {"kube-system/*"}, map, kubelet.client()},
             JobPrograms::open({}).value()};
  }

  void run_privileged() const {
    run(11, "/group/below", {"nvidia0", "nvidia1", "nvidia2"});
    const std::string log = folder.path() + "/proc/11/root/dev/kmsg";
    ASSERT_EQ(::mknod(log.c_str(), S_IFCHR | 0600, ::makedev(1, 11)), 0);
  }

  testing::MockKubelet kubelet{folder.path() + "/kubelet"};
};

TEST_F(IdentifiedGpusTest, APodHasWhatTheKubeletGaveItBeforeItRuns) {
  kubelet.start_pod("1", "team/a",
                    {{"example.com/any", "GPU-f2::3"},
                     {"amd.com/gpu", "0000:01:00.0"},
                     {"nvidia.com/hostdev", "0000:77:00.0"}});
  const GpuRequest request = of("pod:1");
  EXPECT_EQ(request.gpus, (Names{"gpu1", "gpu2"}));
  EXPECT_EQ(request.world, 2U);
  EXPECT_EQ(request.foreign_device, "");
  EXPECT_FALSE(request.is_open);
  kubelet.start_pod("2", "team/b", {{"amd.com/gpu", "0000:77:00.0"}});
  EXPECT_EQ(of("pod:2").foreign_device, "0000:77:00.0");
}

TEST_F(IdentifiedGpusTest, APrivilegedPodHasOnlyWhatItWasGiven) {
  run_privileged();
  kubelet.start_pod("1", "calico-system/node", {});
  EXPECT_EQ(of("pod:1"), GpuRequest{});
  kubelet.start_pod("2", "team/a", {{"gpu.nvidia.com", "gpu-0", true}});
  EXPECT_EQ(of("pod:2").gpus, Names{"gpu2"});
  kubelet.start_pod("3", "team/b", {{"nvidia.com/mig-1g.10gb", "MIG-a"}});
  EXPECT_EQ(of("pod:3").chips, 1U);
  kubelet.start_pod("4", "kube-system/plugin", {});
  EXPECT_TRUE(of("pod:4").is_keeper);
  EXPECT_EQ(of("container:x").chips, 3U) << "no scheduler says otherwise";
  fs::remove_all(folder.path() + "/kubelet");
  EXPECT_EQ(of("pod:1").chips, 0U) << "without a kubelet";
}

TEST_F(IdentifiedGpusTest, DeviceFilesDecideWhereTheIdsDoNot) {
  kubelet.start_pod("1", "team/a", {{"nvidia.com/gpu", "MIG-a"}, {"nvidia.com/gpu", "MIG-b"}});
  kubelet.start_pod("2", "team/b", {{"nvidia.com/gpu", "nvidia0"}});
  kubelet.start_pod("3", "team/c", {});
  EXPECT_TRUE(of("pod:1").is_open);
  EXPECT_EQ(of("pod:2").gpus, Names{"gpu2"});
  run(11, "/group/below", {"nvidia2", "nvidiactl"});
  EXPECT_EQ(of("pod:1").gpus, Names{"gpu0"});
  EXPECT_EQ(of("pod:1").world, 1U);
  EXPECT_EQ(of("pod:2").gpus, Names{"gpu0"});
  EXPECT_EQ(of("pod:3").chips, 0U) << "as with NVIDIA_VISIBLE_DEVICES in an image";
}

TEST_F(IdentifiedGpusTest, ASlurmJobHasTheDevicesInItsNote) {
  std::ofstream(folder.path() + "/notes/slurm-1")
      << "SLURM_JOB_ID=1\nSLURM_JOB_GPUS=3,9\nDAYMARK_CHIPS=1\nDAYMARK_DEVICES=/dev/nvidia0\n";
  std::ofstream(folder.path() + "/notes/slurm-3")
      << "SLURM_JOB_ID=3\nSLURM_JOB_GPUS=3,9\nDAYMARK_CHIPS=2\nDAYMARK_DEVICES=/dev/nvidia0\n";
  std::ofstream(folder.path() + "/notes/slurm-2")
      << "SLURM_JOB_ID=2\nDAYMARK_CHIPS=16\nDAYMARK_DEVICES=GPU-f0,GPU-f1\n";
  EXPECT_EQ(of("slurm:1").gpus, Names{"gpu2"});
  EXPECT_EQ(of("slurm:1").world, 1U) << "two MIG instances of one GPU";
  EXPECT_EQ(of("slurm:3").world, 2U) << "and the same on a second node";
  EXPECT_EQ(of("slurm:2").gpus, (Names{"gpu0", "gpu1"}));
  EXPECT_EQ(of("slurm:2").world, 16U);
}

TEST(AcceleratorNumber, IsThatOfTheFile) {
  EXPECT_EQ(accelerator_number("/dev/nvidia3"), 3U);
  EXPECT_EQ(accelerator_number("/dev/davinci12"), 12U);
  EXPECT_EQ(accelerator_number("/dev/dri/renderD129"), 1U);
  EXPECT_EQ(accelerator_number("/dev/nvidiactl"), std::nullopt);
  EXPECT_EQ(accelerator_number("/dev/fuse"), std::nullopt);
}

}  // namespace
}  // namespace daymark::permits
