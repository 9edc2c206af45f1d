#include "daymark/gate/permits/kubelet.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "daymark/gate/permits/grpc_call.h"
#include "daymark/gate/permits/kubelet_testing.h"
#include "daymark/gate/permits/pod_resources.h"
#include "daymark/gate/permits/start_barrier.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::permits {
namespace {

PodDevices plugin_gpu(const std::string& id) {
  return {{"nvidia.com/gpu", id}};
}

struct KubeletTest : ::testing::Test {
  tlog::testing::TemporaryFolder directory;
  testing::MockKubelet mock{directory.path()};
  std::shared_ptr<Kubelet> kubelet = mock.client();
};

RC_GTEST_PROP(PodResources, AnyPodSurvivesEncoding,
              (const std::vector<std::tuple<std::string, std::string, bool>>& items)) {
  PodDevices devices;
  for (const auto& [resource, id, is_claim] : items)
    devices.insert({resource, id, is_claim});
  const std::string message = testing::listed_pod("a/b", devices);
  RC_ASSERT(parse_pod_resources(message)->find("a/b")->second == devices);
  const auto cut = *rc::gen::inRange<std::size_t>(1, message.size());
  RC_ASSERT(!parse_pod_resources(message.substr(0, cut)).has_value());
}

TEST(PodResources, ACheckpointMayBeEmptyButNotMalformed) {
  EXPECT_TRUE(parse_device_checkpoint(R"({"Data":{"PodDeviceEntries":null}})")->empty());
  for (const char* const text : {"", "{}", R"({"Data":{"PodDeviceEntries":[{"PodUID":1}]}})"})
    EXPECT_FALSE(parse_device_checkpoint(text)) << text;
}

TEST(PodGpus, VendorsIdsSuggestDeviceFiles) {
  EXPECT_EQ(suggested_file({"huawei.com/Ascend910", "Ascend910-3"}), "/dev/davinci3");
  EXPECT_EQ(suggested_file({"nvidia.com/gpu", "nvidia2/gi1"}), "/dev/nvidia2");
  EXPECT_EQ(suggested_file({"gpu.nvidia.com", "gpu-5-mig-19-0-1", true}), "/dev/nvidia5");
  EXPECT_EQ(suggested_file({"gpu.amd.com", "gpu-9-136", true}), "/dev/dri/renderD136");
  EXPECT_EQ(suggested_file({"nvidia.com/gpu", "MIG-1234"}), "");
  EXPECT_FALSE(is_gpu_resource({"nvidia.com/hostdev", "0000:3b:00.2"}));
  EXPECT_FALSE(is_gpu_resource({"compute-domain.nvidia.com", "channel-0", true}));
}

TEST_F(KubeletTest, OneQueryAnswersForAllPodsUntilAnotherStarts) {
  for (int i = 0; i < 50; ++i)
    mock.start_pod(std::to_string(i), "team/p" + std::to_string(i), plugin_gpu("GPU-a"));
  for (int i = 0; i < 50; ++i)
    EXPECT_EQ(kubelet->pod(std::to_string(i))->devices, plugin_gpu("GPU-a"));
  EXPECT_EQ(mock.queries, 1U);
  EXPECT_FALSE(kubelet->pod("new")->is_complete) << "its cgroup precedes its log directory";
  mock.start_pod("new", "team/new", plugin_gpu("GPU-b"));
  EXPECT_EQ(kubelet->pod("new")->devices, plugin_gpu("GPU-b"));
  EXPECT_TRUE(kubelet->pod("new")->is_complete);
}

TEST_F(KubeletTest, AnInitContainersGpuIsInTheCheckpoint) {
  mock.start_pod("1", "team/init", {});
  mock.checkpoint("1", "GPU-a");
  EXPECT_EQ(kubelet->pod("1")->devices, plugin_gpu("GPU-a"));
}

TEST_F(KubeletTest, APodDoesNotInheritTheGpusOfItsNamesake) {
  mock.start_pod("1", "team/set-0", plugin_gpu("GPU-a"));
  ASSERT_TRUE(kubelet->pod("1")->is_complete);
  mock.start_pod("2", "team/set-0", plugin_gpu("GPU-b"));
  mock.checkpoint("2", "GPU-b");
  EXPECT_EQ(kubelet->pod("2")->devices, plugin_gpu("GPU-b"));
}

TEST_F(KubeletTest, TheLastAnswerAppliesWhileTheKubeletIsDown) {
  mock.start_pod("1", "team/a", plugin_gpu("GPU-a"));
  ASSERT_TRUE(kubelet->pod("1")->is_complete);
  mock.is_down = true;
  mock.start_pod("2", "team/b", plugin_gpu("GPU-b"));
  for (int i = 0; i < 100; ++i)
    EXPECT_FALSE(kubelet->pod("2")->is_complete);
  EXPECT_EQ(mock.queries, 2U);
  EXPECT_FALSE(kubelet->health());
  EXPECT_EQ(kubelet->pod("1")->devices, plugin_gpu("GPU-a"));
  mock.is_down = false;
  mock.clock.advance(Millis{20});
  EXPECT_EQ(kubelet->pod("2")->devices, plugin_gpu("GPU-b"));
  EXPECT_TRUE(kubelet->health());
}

TEST_F(KubeletTest, ASocketThatIsMissingOrSilentIsAnError) {
  const std::string socket = directory.path() + "/gate.sock";
  EXPECT_EQ(call_grpc(socket, "/a/b", seconds(1)).error().error.code, errc::permits_kubelet);
  const StartBarrier silent = StartBarrier::listen(directory.path()).value();
  EXPECT_EQ(call_grpc(socket, "/a/b", Millis{5}).error().detail, "no response in time");
  EXPECT_EQ(silent.take_clients().size(), 1U);
  EXPECT_EQ(std::filesystem::status(socket).permissions(), std::filesystem::perms(0600));
}

}  // namespace
}  // namespace daymark::permits
