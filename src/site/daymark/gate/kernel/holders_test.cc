#include "daymark/gate/kernel/holders.h"

#include <algorithm>
#include <latch>
#include <thread>

#include <gtest/gtest.h>
#include <sched.h>

#include "daymark/gate/kernel/group_testing.h"

namespace daymark::kernel {

namespace {

using Work = GroupProcess::Work;

constexpr std::array<DeviceNumber, 2> wanted{{{1, 7}, {1, 9}}};

class HoldersTest : public testing::Test {
 protected:
  void SetUp() override {
    if (::geteuid() != 0) GTEST_SKIP() << "this test needs root";
    if (!group_->is_made()) GTEST_SKIP() << "this test needs cgroup v2";
    process_ = std::make_unique<GroupProcess>(group_->directory(), 65534);
  }

  /// Returns the test's process if it has one of the devices open.
  std::vector<Holder> look(std::span<const DeviceNumber> devices) const {
    std::vector<Holder> out = find_holders(devices).list;
    std::erase_if(out, [&](const Holder& holder) {
      return holder.process != static_cast<std::uint32_t>(process_->id());
    });
    return out;
  }

  std::unique_ptr<ScratchGroup> group_ = ScratchGroup::at_root("daymark-holders-test-");
  std::unique_ptr<GroupProcess> process_;
};

TEST_F(HoldersTest, OpenDeviceIsFoundWithWhoHoldsIt) {
  ASSERT_EQ(process_->ask(Work::open, "/dev/full"), 0);
  EXPECT_TRUE(look(wanted).empty());
  ASSERT_EQ(process_->ask(Work::hold, "/dev/full"), 0);
  ASSERT_EQ(process_->ask(Work::hold, "/dev/urandom"), 0);
  ASSERT_EQ(process_->ask(Work::hold, "/dev/full"), 0);
  const std::vector<Holder> found = look(wanted);
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].devices, std::vector(wanted.begin(), wanted.end()));
  EXPECT_EQ(found[0].user, 65534U);
  EXPECT_FALSE(found[0].name.empty());
  EXPECT_TRUE(group_->directory().ends_with(found[0].group)) << found[0].group;
}

TEST_F(HoldersTest, MappedDeviceIsFoundWhenItsFileIsClosed) {
  constexpr std::array zero{DeviceNumber{1, 5}};
  EXPECT_TRUE(look(zero).empty());
  ASSERT_EQ(process_->ask(Work::map, "/dev/zero"), 0);
  const std::vector<Holder> found = look(zero);
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].devices, std::vector(zero.begin(), zero.end()));
}

TEST_F(HoldersTest, ThreadsMayHaveFilesOfTheirOwn) {
  std::latch opened(1);
  std::latch looked(1);
  std::thread thread([&] {
    EXPECT_EQ(::unshare(CLONE_FILES), 0);
    const net::Descriptor file(::open("/dev/full", O_RDONLY | O_CLOEXEC));
    opened.count_down();
    looked.wait();
  });
  opened.wait();
  const std::vector<Holder> found = find_holders(wanted).list;
  looked.count_down();
  thread.join();
  EXPECT_EQ(std::ranges::count(found, static_cast<std::uint32_t>(::getpid()), &Holder::process), 1);
}

TEST(Holders, NothingIsFoundWhereNothingIs) {
  EXPECT_TRUE(find_holders(wanted, "/dev/none").list.empty());
  EXPECT_TRUE(find_holders({}).list.empty());
}

}  // namespace

}  // namespace daymark::kernel
