#include "daymark/os/proc_fs.h"

#include <algorithm>
#include <cerrno>
#include <csignal>

#include <gtest/gtest.h>
#include <unistd.h>

#include "daymark/os/directory_testing.h"

namespace daymark::os {
namespace {

using MockProc = DirectoryTest;

TEST_F(MockProc, ListsOnlyNumberedEntriesInOrder) {
  for (const char* name : {"100", "9", "self", "12x", "-1", "99999999999"})
    write(std::string(name) + "/comm", "");
  EXPECT_EQ(ProcFs(root).pids(), (std::vector<pid_t>{9, 100}));
  EXPECT_FALSE(numbered_entries(root + "/missing"));
  EXPECT_EQ(numbered_entries(root + "/self"), std::vector<int>{});
}

TEST_F(MockProc, ReadsTheFilesOfAProcess) {
  write("7/comm", "train\n");
  write("7/cmdline", std::string("run\0\0--x\0", 9));
  write("7/status", "Name:\tSigCgt:\tffff\nPPid:\t42\nSigCgt:\t0000000000000200\n");
  write("7/cgroup", "1:cpu:/a0::b\n0::/system.slice/a.service\n");
  std::filesystem::create_directories(root + "/7/fd");
  std::filesystem::create_symlink("socket:[31]", root + "/7/fd/3");
  std::filesystem::create_symlink("pipe:[32]", root + "/7/fd/4");
  const ProcFs proc(root);
  EXPECT_EQ(proc.name(7), "train");
  EXPECT_EQ(proc.arguments(7), (std::vector<std::string>{"run", "", "--x"}));
  EXPECT_EQ(proc.parent(7), 42);
  EXPECT_TRUE(proc.has_handler(7, SIGUSR1));
  EXPECT_FALSE(proc.has_handler(7, SIGHUP)) << "a process cannot fake a line through its name";
  EXPECT_EQ(proc.cgroup(7), "/system.slice/a.service");
  EXPECT_EQ(proc.socket_inodes(7), std::vector<std::uint64_t>{31});
}

TEST_F(MockProc, AProcessThatHasExitedGivesEmptyValues) {
  const ProcFs proc(root);
  EXPECT_FALSE(proc.stat(7));
  EXPECT_FALSE(proc.read(7, "maps"));
  EXPECT_FALSE(proc.has_handler(7, SIGUSR1));
  EXPECT_EQ(proc.parent(7), 0);
  EXPECT_EQ(proc.name(7) + proc.cgroup(7) + proc.link(7, "exe"), "");
}

TEST(ProcFs, ParsesStatWhateverTheNameContains) {
  const auto stat = parse_stat("5 (a) S 1 (b) Z 2 3 0 0 -1 0 0 0 0 0 0 0 0 0 0 0 0 0 77 0\n");
  ASSERT_TRUE(stat);
  EXPECT_EQ((std::vector<pid_t>{stat->pid, stat->parent, stat->group}),
            (std::vector<pid_t>{5, 2, 3}));
  EXPECT_EQ(stat->start_time, 77U);
  EXPECT_TRUE(stat->is_zombie);
  EXPECT_FALSE(parse_stat("5 (a) S 1 1"));
}

TEST(ProcFs, FindsThisProcess) {
  const ProcFs proc;
  EXPECT_TRUE(std::ranges::binary_search(proc.pids(), ::getpid()));
  EXPECT_EQ(proc.stat(::getpid()).value().parent, ::getppid());
  EXPECT_TRUE(own_executable().ends_with("/" + std::string(program_invocation_short_name)));
}

}  // namespace
}  // namespace daymark::os
