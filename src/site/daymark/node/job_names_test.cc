#include "daymark/node/job_names.h"

#include <filesystem>
#include <fstream>

#include <gtest/gtest.h>
#include <unistd.h>

#include "daymark/node/job_notes.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::node {
namespace {

TEST(JobNames, AreThoseOfTheScheduler) {
  EXPECT_EQ(job_in_groups("0::/system.slice/slurmstepd.scope/job_1234/step_0/user/task_0\n"),
            "slurm:1234");
  EXPECT_EQ(job_in_groups("0::/system.slice/node7_slurmstepd.scope/job_12/step_batch\n"),
            "slurm:12");
  EXPECT_EQ(job_in_groups("5:devices:/slurm/uid_1000/job_77/step_0\n1:name=systemd:/x\n"),
            "slurm:77");
}

TEST(JobNames, AreThoseOfPods) {
  const std::string uid = "1f2e3d4c-0000-1111-2222-333344445555";
  const std::string container(64, 'a');
  EXPECT_EQ(job_in_groups("0::/kubepods/burstable/pod" + uid + "/" + container), "pod:" + uid);
  EXPECT_EQ(job_in_groups("0::/kubepods.slice/kubepods-besteffort.slice/kubepods-besteffort-"
                          "pod1f2e3d4c_0000_1111_2222_333344445555.slice/cri-containerd-" +
                          container + ".scope"),
            "pod:" + uid);
}

TEST(JobNames, AreThoseOfContainers) {
  const std::string id = "0123456789ab" + std::string(52, 'c');
  EXPECT_EQ(job_in_groups("0::/system.slice/docker-" + id + ".scope"), "container:0123456789ab");
  EXPECT_EQ(job_in_groups("3:cpu:/docker/" + id + "\n"), "container:0123456789ab");
  EXPECT_EQ(job_in_groups("0::/machine.slice/libpod-" + id + ".scope/container"),
            "container:0123456789ab");
}

TEST(JobNames, IncludeTheUserIfUsersCanNameTheCgroup) {
  namespace fs = std::filesystem;
  const tlog::testing::TemporaryFolder mount;
  const std::string groups = "1:name=systemd:/\n0::/shared/slurm/job_12\n";
  fs::create_directories(mount.path() + "/shared/slurm/job_12");
  EXPECT_EQ(job_of_process_groups(groups, mount.path()), "slurm:12");
  fs::permissions(mount.path() + "/shared", fs::perms::all);
  EXPECT_EQ(job_of_process_groups(groups, mount.path()), "slurm:12@" + std::to_string(::geteuid()));
}

TEST(JobNames, AreMissingElsewhere) {
  EXPECT_EQ(job_in_groups(""), "");
  EXPECT_EQ(job_in_groups("0::/user.slice/user-1000.slice/session-2.scope\n"), "");
  EXPECT_EQ(job_in_groups("0::/user.slice/job_12\n"), "") << "no group of Slurm";
  EXPECT_EQ(job_in_groups("0::/docker/" + std::string(63, 'a')), "");
  EXPECT_EQ(job_in_groups(std::string(100'000, '/') + "slurm/job_1"), "");
}

TEST(JobNames, ASluidIsReplacedByTheJobsNumber) {
  const std::string name =
      job_in_groups("0::/system.slice/slurmstepd.scope/sEKNKTV3WPV500/step_0/user/task_0\n");
  EXPECT_EQ(name, "slurm:sEKNKTV3WPV500");
  EXPECT_EQ(job_in_groups("0::/system.slice/slurmstepd.scope/system\n"), "");
  const tlog::testing::TemporaryFolder directory;
  JobNotes notes(directory.path());
  EXPECT_EQ(notes.numbered_name(name), name);
  std::ofstream(directory.path() + "/slurm-7")
      << "SLURM_JOB_ID=7\nSLURM_JOB_SLUID=sEKNKTV3WPV500\n";
  EXPECT_EQ(notes.numbered_name(name), "slurm:7");
}

}  // namespace
}  // namespace daymark::node
