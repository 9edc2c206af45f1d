// These tests use a mock hierarchy. The kernel gate's tests cover real cgroups, which need root.
#include "daymark/os/cgroup.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include "daymark/base/file.h"
#include "daymark/os/cgroup_errors_internal.h"
#include "daymark/os/directory_testing.h"

namespace daymark::os {
namespace {

using MockCgroups = DirectoryTest;

TEST_F(MockCgroups, FindsTheVersion2MountInAHybridLayout) {
  write("mounts", "cgroup /sys/fs/cgroup/cpu cgroup rw 0 0\nnone /unified cgroup2 rw 0 0\n");
  EXPECT_EQ(cgroup_mount(root + "/mounts"), "/unified");
  EXPECT_EQ(cgroup_mount(root + "/missing"), "");
  EXPECT_FALSE(is_cgroup(root));
}

TEST_F(MockCgroups, ListsDescendantsAndTheirProcesses) {
  write("cgroup.procs", "1\n0\n");
  write("a/b/cgroup.procs", "22\n333\n");
  EXPECT_EQ(child_cgroups(root), std::vector{root + "/a"});
  EXPECT_EQ(cgroup_tree(root), (std::vector{root, root + "/a", root + "/a/b"}));
  EXPECT_EQ(cgroup_tree(root, 2), (std::vector{root, root + "/a"}));
  EXPECT_EQ(cgroup_processes(root), (std::vector<pid_t>{1, 22, 333}));
  EXPECT_TRUE(cgroup_processes(root + "/missing").empty());
  EXPECT_EQ(cgroup_id(root + "/missing"), 0U);
}

TEST_F(MockCgroups, ACgroupThatOthersCanJoinIsDelegated) {
  namespace fs = std::filesystem;
  write("cgroup.procs", "");
  EXPECT_FALSE(cgroup_delegate(root));
  fs::permissions(root + "/cgroup.procs", fs::perms::others_write, fs::perm_options::add);
  EXPECT_EQ(cgroup_delegate(root), ::geteuid());
}

TEST_F(MockCgroups, FreezingAndKillingWaitForTheKernel) {
  write("cgroup.freeze", "0");
  write("cgroup.kill", "");
  write("cgroup.events", "populated 1\nfrozen 0\n");
  EXPECT_EQ(freeze_cgroup(root, {}).error().error.code, errc::enforce_not_frozen);
  EXPECT_EQ(read_text(root + "/cgroup.freeze").value(), "1");
  EXPECT_EQ(kill_cgroup(root, {}).error().error.code, errc::enforce_not_ended);
  EXPECT_EQ(read_text(root + "/cgroup.kill").value(), "1");

  write("cgroup.events", "populated 0\nfrozen 1\n");
  EXPECT_TRUE(freeze_cgroup(root, {}));
  EXPECT_TRUE(kill_cgroup(root, {}));
  EXPECT_TRUE(thaw_cgroup(root));
  EXPECT_EQ(read_text(root + "/cgroup.freeze").value(), "0");
  EXPECT_EQ(thaw_cgroup(root + "/missing").error().error.code, errc::enforce_group);
}

}  // namespace
}  // namespace daymark::os
