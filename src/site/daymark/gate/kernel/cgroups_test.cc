#include "daymark/gate/kernel/cgroups.h"

#include <csignal>

#include <gtest/gtest.h>

#include "daymark/gate/kernel/errors.h"
#include "daymark/gate/kernel/group_testing.h"

namespace daymark::kernel {

namespace {

TEST(Groups, ErrorNamesAMissingCgroup) {
  for (const char* name : {"", "/tmp", "daymark-none", "../.."}) {
    const auto found = find_group(name);
    ASSERT_FALSE(found) << name;
    EXPECT_EQ(found.error().error.code, errc::enforce_group);
    EXPECT_EQ(found.error().subject, name);
  }
  EXPECT_FALSE(id_of_group("/tmp"));
  EXPECT_FALSE(folder_of_group({0xFFFF'FFFF'FFFFULL}));
}

class ScratchGroupTest : public testing::Test {
 protected:
  void SetUp() override {
    if (::geteuid() != 0) GTEST_SKIP() << "this test needs root";
    if (!group_->is_made()) GTEST_SKIP() << "this test needs cgroup v2";
    process_ = std::make_unique<GroupProcess>(group_->directory());
  }

  std::unique_ptr<ScratchGroup> group_ = ScratchGroup::at_root("daymark-groups-test-");
  std::unique_ptr<GroupProcess> process_;
};

TEST_F(ScratchGroupTest, IsFoundByNameByDirectoryAndById) {
  const std::string name = group_->directory().substr(group_->directory().rfind('/') + 1);
  for (const std::string& named :
       {name, "/" + name, name + "/", group_->directory(), group_->directory() + "/"})
    EXPECT_EQ(find_group(named), group_->directory()) << named;
  const auto id = id_of_group(group_->directory());
  ASSERT_TRUE(id);
  EXPECT_EQ(folder_of_group(*id), group_->directory());
}

TEST_F(ScratchGroupTest, FreezesThawsAndKills) {
  ASSERT_EQ(process_->ask(GroupProcess::Work::open, "/dev/null"), 0);
  ASSERT_TRUE(freeze_group(group_->directory()));
  ASSERT_TRUE(thaw_group(group_->directory()));
  EXPECT_EQ(process_->ask(GroupProcess::Work::open, "/dev/null"), 0);
  ASSERT_TRUE(freeze_group(group_->directory()));
  ASSERT_TRUE(kill_group(group_->directory()));
  EXPECT_EQ(process_->process().poll(), 128 + SIGKILL);
}

TEST_F(ScratchGroupTest, OwnCgroupIsRefused) {
  const std::string root = *find_group("/");
  for (const auto& done : {freeze_group(root), kill_group(root)}) {
    ASSERT_FALSE(done);
    EXPECT_EQ(done.error().error.code, errc::enforce_own_group);
  }
}

}  // namespace

}  // namespace daymark::kernel
