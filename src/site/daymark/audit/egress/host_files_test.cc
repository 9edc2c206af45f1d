// Tests the readers of /proc and /sys with mock directory trees.
#include <filesystem>
#include <fstream>

#include <gtest/gtest.h>
#include <sys/stat.h>

#include "daymark/audit/egress/cgroup_names.h"
#include "daymark/audit/egress/interfaces.h"
#include "daymark/audit/egress/processes.h"
#include "daymark/audit/egress/shown_name.h"

namespace daymark::egress {
namespace {

namespace fs = std::filesystem;

class EgressHostFilesTest : public ::testing::Test {
 protected:
  void SetUp() override {
    const auto* const test = ::testing::UnitTest::GetInstance()->current_test_info();
    root = ::testing::TempDir() + "daymark-egress-" + test->name();
    fs::remove_all(root);
  }

  void TearDown() override { fs::remove_all(root); }

  void put(const std::string& path, std::string_view content) const {
    fs::create_directories(fs::path(root + path).parent_path());
    std::ofstream(root + path) << content;
  }

  void link(const std::string& path, const std::string& target) const {
    fs::create_directories(fs::path(root + path).parent_path());
    fs::create_symlink(target, root + path);
  }

  std::string root;
};

TEST_F(EgressHostFilesTest, ProcessesAreNamedButNotTheirArguments) {
  put("/proc/7/comm", "kworker/0:1\n");
  put("/proc/7/cmdline", "python3\0--password=secret");
  put("/proc/7/cgroup", "4:memory:/old\n0::/system.slice/x.service\n");
  link("/proc/7/exe", "/usr/bin/python3.11");
  link("/proc/7/fd/0", "/dev/null");
  link("/proc/7/fd/3", "socket:[4711]");
  put("/proc/8/comm", "curl\n");
  link("/proc/8/exe", "/usr/bin/curl");
  link("/proc/8/fd/3", "socket:[815]");
  put("/proc/self/comm", "x\n");
  const Processes processes(root + "/proc");
  const auto holders = processes.socket_holders();
  ASSERT_EQ(holders.size(), 2U);
  EXPECT_EQ(holders.at(4711).name, "kworker/0:1");
  EXPECT_EQ(holders.at(4711).program, "python3.11");
  EXPECT_EQ(holders.at(4711).unit, "/system.slice/x.service");
  EXPECT_EQ(holders.at(815).program, "");  // The same as the process name.
  // The ID has been reused by another process.
  EXPECT_EQ(processes.program_of(7, "wget"), std::nullopt);
  EXPECT_EQ(processes.program_of(9, "curl"), std::nullopt);
  EXPECT_EQ(processes.program_of(0, ""), std::nullopt);
  EXPECT_EQ(processes.program_of(8, "curl"), "");
}

TEST_F(EgressHostFilesTest, InterfacesReportBytesSinceTheLastCall) {
  const std::string titles =
      "Inter-|   Receive                                                |  Transmit\n"
      " face |bytes packets errs drop fifo frame compressed multicast|bytes packets errs\n";
  const auto sent = [&](int eth0, int veth) {
    put("/proc/net/dev", titles +
                             "    lo: 9 9 0 0 0 0 0 0 500 9 0 0 0 0 0 0\n  eth0: 1 2 3 4 5 6 7 8 " +
                             std::to_string(eth0) + " 1 0 0 0 0 0 0\n veth1: 1 2 3 4 5 6 7 8 " +
                             std::to_string(veth) + " 1 0 0 0 0 0 0\n");
  };
  sent(1000, 0);
  InterfaceCounters counters(root);
  EXPECT_TRUE(counters.take().empty());
  sent(1500, 7);
  auto found = counters.take();
  ASSERT_EQ(found.size(), 2U);
  EXPECT_EQ(found[0].name, "eth0");
  EXPECT_EQ(found[0].bytes, 500U);
  // Only eth0 is a physical interface. It has been recreated, so its counter restarted.
  fs::create_directories(root + "/sys/class/net/eth0/device");
  put("/sys/class/infiniband/mlx5_0/ports/1/counters/port_xmit_data", "25\n");
  sent(30, 900);
  found = counters.take();
  ASSERT_EQ(found.size(), 2U);
  EXPECT_EQ(found[0].bytes, 30U);
  EXPECT_EQ(found[1].name, "mlx5_0/1");
  EXPECT_EQ(found[1].bytes, 100U);
}

TEST_F(EgressHostFilesTest, GroupsAreNamedByTheirId) {
  fs::create_directories(root + "/system.slice/ssh.service");
  const auto id_of = [&](const std::string& path) {
    struct stat about{};
    EXPECT_EQ(::stat((root + path).c_str(), &about), 0);
    return about.st_ino;
  };
  CgroupNames names(root);
  EXPECT_EQ(names.name_of(id_of("/system.slice/ssh.service")), "/system.slice/ssh.service");
  EXPECT_EQ(names.name_of(id_of("")), "/");
  fs::create_directories(root + "/late.scope");
  EXPECT_EQ(names.name_of(id_of("/late.scope")), "");  // Only one scan is allowed per sample.
  names.allow_search();
  EXPECT_EQ(names.name_of(id_of("/late.scope")), "/late.scope");
  put("/mounts", "proc /proc proc rw 0 0\ncgroup2 /sys/fs/cgroup/unified cgroup2 rw 0 0\n");
  EXPECT_EQ(find_group_root(root + "/mounts"), "/sys/fs/cgroup/unified");
  EXPECT_EQ(find_group_root(root + "/none"), "");
}

TEST(ShownName, ReplacesControlCharacters) {
  EXPECT_EQ(shown_name("kworker/0:1", 15), "kworker/0:1");
  EXPECT_EQ(shown_name("a\x1b[2J\n", 15), "a?[2J?");
  EXPECT_EQ(shown_name("训练", 15), "训练");
  EXPECT_EQ(shown_name("训练", 5), "训");        // not half a character
  EXPECT_EQ(shown_name("训\xE7\xBB", 5), "训");  // The kernel has already cut this name.
  EXPECT_EQ(shown_name("\xC2\x9B", 5), "?");
  EXPECT_EQ(shown_name("训\xFF", 5), "训?");
  EXPECT_EQ(shown_name("\xFFx", 5), "?x");
}

}  // namespace
}  // namespace daymark::egress
