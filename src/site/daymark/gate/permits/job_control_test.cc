#include "daymark/gate/permits/job_control.h"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include <gtest/gtest.h>

#include "daymark/tlog/log_testing.h"

namespace daymark::permits {
namespace {

namespace fs = std::filesystem;

TEST(JobControl, TheSignalToSaveGoesToThoseThatCatchIt) {
  // Lines of /proc/PID/status for a shell that traps USR1, and for `sleep`.
  EXPECT_TRUE(
      catches_save_signal("Name:\tbash\nSigIgn:\t0000000000000000\n"
                          "SigCgt:\t0000000000010202\nCapInh:\t0\n"));
  EXPECT_FALSE(catches_save_signal("SigIgn:\t0000000000000200\nSigCgt:\t0000000000000000\n"));
  EXPECT_FALSE(catches_save_signal("SigCgt:\t0000000000000400\n")) << "SIGSEGV";
  EXPECT_FALSE(catches_save_signal(""));
}

TEST(JobControl, SlurmsOwnStepProcessIsLeftAlone) {
  const tlog::testing::TemporaryFolder folder;
  const std::string job = folder.path() + "/job_7";
  fs::create_directories(job + "/step_0/user/task_0");
  fs::create_directories(job + "/step_0/slurm");
  fs::create_directories(job + "/step_batch/user");
  std::vector<std::string> found = work_groups({"slurm:7", {{job, {1}, 2}}, 0, false});
  std::ranges::sort(found);
  EXPECT_EQ(found, (std::vector<std::string>{job + "/step_0/user", job + "/step_batch/user"}));
  EXPECT_EQ(work_groups({"container:7", {{job, {1}, 2}}, 0, false}), std::vector<std::string>{job});
  const std::string other = folder.path() + "/job_8";
  EXPECT_EQ(work_groups({"slurm:8", {{other, {1}, 2}}, 0, false}), std::vector<std::string>{other});
}

TEST(JobControl, ProcessesOfGroupsBelowCount) {
  const tlog::testing::TemporaryFolder folder;
  fs::create_directories(folder.path() + "/a/b");
  std::ofstream(folder.path() + "/cgroup.procs") << "1\n0\n";
  std::ofstream(folder.path() + "/a/b/cgroup.procs") << "22\n333\n";
  EXPECT_EQ(processes_in(folder.path()), (std::vector<int>{1, 22, 333}));
  EXPECT_TRUE(processes_in(folder.path() + "/none").empty());
}

}  // namespace
}  // namespace daymark::permits
