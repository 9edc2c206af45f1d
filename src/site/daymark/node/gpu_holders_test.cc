#include "daymark/node/gpu_holders.h"

#include <fstream>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/base/manual_clock.h"
#include "daymark/crypto/random.h"
#include "daymark/node/job_claims.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::node {
namespace {

class ProcessDriver final : public device::Driver {
 public:
  [[nodiscard]] std::string_view name() const override { return "processes"; }

  [[nodiscard]] unsigned chips() const override { return 1; }

  [[nodiscard]] Outcome<device::Identity> identify(unsigned /*chip*/) override { return {}; }

  [[nodiscard]] Outcome<usage::Sample> sample(unsigned /*chip*/) override { return {}; }

  [[nodiscard]] Outcome<std::vector<int>> processes(unsigned /*chip*/) override { return pids; }

  [[nodiscard]] Outcome<std::vector<device::MigInstance>> mig_instances(
      unsigned /*chip*/) override {
    return instances;
  }

  std::vector<int> pids;
  std::vector<device::MigInstance> instances;
};

class GpuHoldersTest : public ::testing::Test {
 protected:
  using Seconds = std::map<std::string, std::uint64_t>;

  GpuHoldersTest() {
    gpu.uuid = "GPU-a";
    for (const char* const name : {"/jobs", "/cgroup", "/chips/gpu0"})
      EXPECT_TRUE(make_folder(root + name));
    restart();
  }

  void restart() {
    holders.emplace(HolderSources{home,
                                  {gpu},
                                  {{gpu}, nullptr, {}},
                                  {root + "/jobs", root + "/proc"},
                                  root + "/cgroup",
                                  root + "/pods",
                                  root + "/kubelet"},
                    usage::JobLabelFile::open(home.labels()).value(), clock, random);
  }

  void note(int job, const std::string& account,
            const std::string& more = "SLURM_JOB_GPUS=0") const {
    EXPECT_TRUE(
        write_text(fmt::format("{}/jobs/slurm-{}", root, job),
                   fmt::format("SLURM_JOB_ID={}\nSLURM_JOB_ACCOUNT={}\n{}\n", job, account, more)));
  }

  /// The seconds of the next 70 that each account gets.
  Seconds next_reading() {
    governor::UsageRequest reading;
    reading.start = now;
    reading.end = now = now + seconds(70);
    reading.use.chip_millis = {70'000};
    reading.job = holders->holder_of(0, &driver, 0);
    labels = usage::read_job_labels(home.labels()).value();
    Seconds out;
    for (const governor::UsageRequest& part : holders->divide({reading})) {
      out[part.job == JobId{} ? "free" : labels.at(part.job).account] +=
          part.use.chip_millis.value / 1000;
    }
    return out;
  }

  tlog::testing::TemporaryFolder directory;
  std::string root = directory.path();
  installation::Directory home{root};
  installation::GovernedChip gpu{"gpu0", "NVIDIA H100", "1", "", 0};
  UnixMillis now = UnixMillis{} + days(20'000);
  ManualClock clock{&now};
  crypto::SystemRandom random;
  ProcessDriver driver;
  usage::JobLabels labels;
  std::optional<GpuHolders> holders;
};

TEST_F(GpuHoldersTest, JobsShareAGpuAndARequeuedJobGetsItsNewAccount) {
  EXPECT_EQ(next_reading(), (Seconds{{"free", 70}}));
  note(1, "biology");
  note(2, "climate", "SLURM_JOB_GPUS=5\nDAYMARK_DEVICES=GPU-a");
  note(3, "elsewhere", "SLURM_JOB_GPUS=1");
  EXPECT_EQ(next_reading(), (Seconds{{"biology", 35}, {"climate", 35}}));
  note(1, "physics");
  EXPECT_EQ(next_reading(), (Seconds{{"physics", 35}, {"climate", 35}}));
}

TEST_F(GpuHoldersTest, AMigInstanceOrADieIsItsFractionOfTheCard) {
  note(1, "biology", "DAYMARK_DEVICES=GPU-a\nDAYMARK_MIG=GPU-a=3g.40gb");
  note(2, "climate", "DAYMARK_DEVICES=GPU-a\nDAYMARK_MIG=GPU-a=1g.10gb,GPU-a=1g.10gb");
  EXPECT_EQ(next_reading(), (Seconds{{"biology", 30}, {"climate", 20}, {"free", 20}}));
  gpu.devices = 2;
  restart();
  note(1, "biology", "SLURM_JOB_GPUS=1");
  note(2, "climate", "SLURM_JOB_GPUS=2");
  EXPECT_EQ(next_reading(), (Seconds{{"biology", 35}, {"free", 35}}));
}

TEST_F(GpuHoldersTest, AJobEndsWithItsCgroupEvenAcrossARestart) {
  note(1, "biology");
  EXPECT_EQ(next_reading(), (Seconds{{"biology", 70}})) << "it has no cgroup yet";
  for (const char* const path :
       {"/system.slice/slurmstepd.scope/job_1", "/freezer/slurm_node1/uid_1000/job_1"}) {
    note(1, "biology");
    ASSERT_TRUE(make_folder(root + "/cgroup" + path));
    EXPECT_EQ(next_reading(), (Seconds{{"biology", 70}}));
    std::filesystem::remove(root + "/cgroup" + path);
    EXPECT_EQ(next_reading(), (Seconds{{"free", 70}})) << path;
    restart();
    EXPECT_EQ(next_reading(), (Seconds{{"free", 70}})) << path;
  }
}

TEST_F(GpuHoldersTest, AnUncontainedJobOutlastsItsStepsButNotItsBatchScript) {
  const std::string cgroup = root + "/cgroup/system.slice/slurmstepd.scope/job_1";
  for (const auto& [step, holder] : {std::pair{"/step_0", "biology"}, {"/step_batch", "free"}}) {
    note(1, "biology", "SLURM_JOB_GPUS=0\nDAYMARK_PROLOG=alloc");
    ASSERT_TRUE(make_folder(cgroup + step));
    next_reading();
    std::filesystem::remove_all(cgroup);
    EXPECT_EQ(next_reading(), (Seconds{{holder, 70}})) << step;
  }
}

TEST_F(GpuHoldersTest, ACgroupThatAUserCouldHaveMadeEndsNoJob) {
  const std::string delegated = root + "/cgroup/user.slice";
  ASSERT_TRUE(make_folder(delegated + "/slurm/job_1"));
  std::filesystem::permissions(delegated, std::filesystem::perms::all);
  note(1, "biology");
  next_reading();
  std::filesystem::remove(delegated + "/slurm/job_1");
  EXPECT_EQ(next_reading(), (Seconds{{"biology", 70}}));
}

TEST_F(GpuHoldersTest, AGatedJobReplacesOnlyTheSlurmJobInWhichItRuns) {
  note(1, "biology");
  note(2, "climate");
  const usage::JobLabel gated{{1}, "slurm:2+train", {}, "climate-models", {}};
  ASSERT_TRUE(usage::JobLabelFile::open(home.labels())->append(gated));
  std::optional<GpuClaim> claim = GpuClaim::take(home.chip("gpu0")).value();
  ASSERT_TRUE(claim->begin(usage::job_id(gated), now));
  EXPECT_EQ(next_reading(), (Seconds{{"biology", 35}, {"climate-models", 35}}));
}

TEST_F(GpuHoldersTest, PodsAreBilledToTheirNamespaces) {
  for (const auto& [pid, pod] :
       {std::pair{1, "vision_server-6d4cf56db6-x2x8k"}, {2, "speech_web-0"}}) {
    const std::string uid = fmt::format("0000000{}-1111-2222-3333-444444444444", pid);
    ASSERT_TRUE(make_folder(fmt::format("{}/pods/{}_{}", root, pod, uid)));
    ASSERT_TRUE(make_folder(fmt::format("{}/proc/{}", root, pid)));
    std::ofstream(fmt::format("{}/proc/{}/cgroup", root, pid))
        << "0::/kubepods/pod" << uid << "/x\n";
    driver.pids.push_back(pid);
  }
  EXPECT_EQ(next_reading(), (Seconds{{"speech", 35}, {"vision", 35}}));
  std::set<std::string> workloads;
  for (const auto& [id, label] : labels)
    workloads.insert(label.pod_namespace + "/" + label.workload);
  EXPECT_EQ(workloads, (std::set<std::string>{"speech/web", "vision/server"}));
  const std::vector<JobTags> tags = holders->jobs_on(0);
  EXPECT_EQ(tags.size(), 2U);
  EXPECT_EQ(std::ranges::count(tags, JobTags{"", "speech", "web-0", "speech"}), 1);

  driver.pids.push_back(3);
  driver.instances = {{0, 3, {1}}, {1, 1, {2}}, {2, 2, {}}};
  EXPECT_EQ(next_reading(), (Seconds{{"speech", 10}, {"vision", 30}, {"free", 30}}));
}

TEST_F(GpuHoldersTest, APodHoldsItsGpuWithoutAProcessUntilItsCgroupIsGone) {
  const auto uid = [](int pod) {
    return fmt::format("0000000{}-1111-2222-3333-444444444444", pod);
  };
  const auto cgroup = [&](int pod) { return root + "/cgroup/kubepods/burstable/pod" + uid(pod); };
  std::string entries;
  for (const auto& [pod, name] : {std::pair{1, "vision"}, {2, "speech"}, {3, "ended"}}) {
    ASSERT_TRUE(make_folder(fmt::format("{}/pods/{}_notebook-0_{}", root, name, uid(pod))));
    ASSERT_TRUE(pod == 3 || make_folder(cgroup(pod)));
    entries += fmt::format(
        R"(,{{"PodUID":"{}","ResourceName":"nvidia.com/gpu","DeviceIDs":{{"0":["GPU-a::{}"]}}}})",
        uid(pod), pod);
  }
  ASSERT_TRUE(make_folder(root + "/kubelet/device-plugins"));
  ASSERT_TRUE(write_text(root + "/kubelet/device-plugins/kubelet_internal_checkpoint",
                         R"({"Data":{"PodDeviceEntries":[)" + entries.substr(1) + "]}}"));
  EXPECT_EQ(next_reading(), (Seconds{{"speech", 35}, {"vision", 35}}));
  std::filesystem::remove(cgroup(1));
  EXPECT_EQ(next_reading(), (Seconds{{"speech", 70}}));
  std::filesystem::remove(cgroup(2));
  EXPECT_EQ(next_reading(), (Seconds{{"free", 70}}));
}

}  // namespace
}  // namespace daymark::node
