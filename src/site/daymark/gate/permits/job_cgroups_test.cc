#include "daymark/gate/permits/job_cgroups.h"

#include <filesystem>
#include <thread>

#include <gtest/gtest.h>
#include <unistd.h>

#include "daymark/node/job_names.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::permits {
namespace {

namespace fs = std::filesystem;

const std::string container_digits(64, 'a');
const std::string pod_name = "kubepods-pod0a1b2c3d_0000_0000_0000_0123456789ab.slice";

/// Ordinary directories serve as mock cgroups, since both are created and watched alike.
class JobCgroupScannerTest : public ::testing::Test {
 protected:
  void SetUp() override {
    make("/system.slice");
    make("/kubepods.slice");
    settings.services = {{"train*.service", 4}};
    settings.always = {"exporter.service"};
  }

  void make(const std::string& path) const { fs::create_directories(folder.path() + path); }

  [[nodiscard]] JobCgroupScanner groups() const {
    return {folder.path(),
            {folder.path() + "/system.slice", folder.path() + "/kubepods.slice",
             folder.path() + "/none.slice"},
            settings};
  }

  static std::vector<std::string> names(const std::vector<FoundJob>& jobs) {
    std::vector<std::string> out;
    out.reserve(jobs.size());
    for (const FoundJob& job : jobs)
      out.push_back(job.name);
    return out;
  }

  tlog::testing::TemporaryFolder folder;
  PermitSettings settings;
};

TEST_F(JobCgroupScannerTest, AreTheTopmostOfEachJob) {
  make("/system.slice/slurmstepd.scope/job_12/step_0/user/task_0");
  make("/system.slice/slurmstepd.scope/job_13");
  make("/system.slice/slurmstepd.scope/system");
  make("/system.slice/ssh.service");
  make("/kubepods.slice/" + pod_name + "/cri-containerd-" + container_digits + ".scope");
  make("/job_99");
  const auto found = groups().look();
  EXPECT_EQ(names(found), (std::vector<std::string>{"pod:0a1b2c3d-0000-0000-0000-0123456789ab",
                                                    "slurm:12", "slurm:13"}));
  ASSERT_EQ(found[1].groups.size(), 1U);
  EXPECT_EQ(found[1].groups[0].folder, folder.path() + "/system.slice/slurmstepd.scope/job_12");
  EXPECT_NE(found[1].groups[0].id.value, 0U);
}

TEST_F(JobCgroupScannerTest, AServiceIsOneWhereTheSettingsSaySo) {
  for (const char* const name : {"train-a.service", "web.service", "exporter.service",
                                 "daymark.service", "nvidia-persistenced.service"})
    make(std::string("/system.slice/") + name);
  const auto found = groups().look();
  ASSERT_EQ(names(found), (std::vector<std::string>{
                              "keeper:daymark.service", "keeper:exporter.service",
                              "keeper:nvidia-persistenced.service", "service:train-a.service"}));
  EXPECT_TRUE(found[0].is_keeper);
  EXPECT_FALSE(found[3].is_keeper);
  EXPECT_EQ(found[3].chips, 4U);
}

TEST_F(JobCgroupScannerTest, WhatStartsAContainerIsNotPartOfIt) {
  make("/system.slice/libpod-" + container_digits + ".scope");
  make("/system.slice/libpod-conmon-" + container_digits + ".scope");
  const auto found = groups().look();
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].groups.size(), 1U);
}

TEST_F(JobCgroupScannerTest, EachChangeIsNoticedAtOnce) {
  JobCgroupScanner jobs = groups();
  EXPECT_TRUE(jobs.look().empty());
  EXPECT_FALSE(jobs.wait(Millis{0}));
  // Both directories are created at once, before the outer one can be watched.
  make("/system.slice/slurmstepd.scope/job_12");
  ASSERT_TRUE(jobs.wait(seconds(10)));
  auto found = jobs.look();
  ASSERT_EQ(names(found), std::vector<std::string>{"slurm:12"});
  const std::jthread later([&] {
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
    make("/system.slice/slurmstepd.scope/job_12/step_1");
  });
  while (jobs.wait(seconds(10)) && jobs.look() == found) {
  }
  EXPECT_NE(jobs.look(), found) << "its parts are others";
  fs::remove_all(folder.path() + "/system.slice/slurmstepd.scope");
  EXPECT_TRUE(jobs.wait(seconds(10)));
  EXPECT_TRUE(jobs.look().empty());
}

TEST_F(JobCgroupScannerTest, NamesBelowADelegatedGroupAreTheUsers) {
  make("/system.slice/user.service/docker.service");
  make("/system.slice/user.service/slurmstepd.scope/job_12");
  make("/system.slice/slurmstepd.scope/job_12");
  fs::permissions(folder.path() + "/system.slice/user.service", fs::perms::all);
  const std::string users = "slurm:12@" + std::to_string(::geteuid());
  EXPECT_EQ(names(groups().look()), (std::vector<std::string>{"slurm:12", users}));
  EXPECT_EQ(node::job_of_process_groups("0::/system.slice/user.service/slurmstepd.scope/job_12/a",
                                        folder.path()),
            users);
}

}  // namespace
}  // namespace daymark::permits
