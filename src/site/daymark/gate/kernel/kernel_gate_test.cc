#include "daymark/gate/kernel/kernel_gate.h"

#include <gtest/gtest.h>

#include "daymark/gate/kernel/cgroups.h"
#include "daymark/gate/kernel/errors.h"
#include "daymark/gate/kernel/group_testing.h"
#include "daymark/os/bpf/cgroup_programs.h"

namespace daymark::kernel {

namespace {

using Work = GroupProcess::Work;

constexpr const char* device_file = "/dev/fuse";
constexpr DeviceNumber stand_in{10, 229};

class KernelGateTest : public testing::Test {
 protected:
  void SetUp() override {
    if (::geteuid() != 0) GTEST_SKIP() << "only root guards control groups";
    if (!group_->is_made()) GTEST_SKIP() << "no control groups of version 2 here";
    if (::access(device_file, R_OK) != 0) GTEST_SKIP() << "no " << device_file;
    auto gate = KernelGate::open(settings_);
    if (!gate) GTEST_SKIP() << "the kernel takes no programs here: " << gate.error().detail;
    gate_ = *std::move(gate);
    process_ = std::make_unique<GroupProcess>(group_->folder(), 65534);
  }

  int opened() { return process_->ask(Work::open, device_file); }

  std::size_t programs() const {
    const net::Descriptor group(::open(group_->folder().c_str(), O_RDONLY | O_CLOEXEC));
    return bpf::programs_on({group.get(), BPF_CGROUP_DEVICE}).value().size();
  }

  std::unique_ptr<ScratchGroup> group_ = ScratchGroup::at_root("daymark-gate-test-");
  GateSettings settings_{.groups = {group_->folder()}, .devices = {stand_in}, .pins = ""};
  std::unique_ptr<KernelGate> gate_;
  std::unique_ptr<GroupProcess> process_;
};

TEST_F(KernelGateTest, PermitEndsByItself) {
  const GroupId group = *id_of_group(group_->folder());
  ASSERT_TRUE(gate_->permit(group, hours(1)));
  EXPECT_EQ(opened(), 0);
  ASSERT_TRUE(gate_->permit(group, Millis{1}));
  ::usleep(5000);
  EXPECT_EQ(opened(), EPERM);
}

TEST_F(KernelGateTest, NextProcessTakesItOverWithPermitsAndState) {
  const GroupId group = *id_of_group(group_->folder());
  ASSERT_TRUE(gate_->permit(group, hours(1)));
  gate_.reset();
  EXPECT_EQ(opened(), 0);
  settings_.starts_open = true;  // This has no effect on an existing gate.
  for (int i = 0; i < 3; ++i)
    gate_ = *KernelGate::open(settings_);
  EXPECT_EQ(programs(), 1U);
  EXPECT_EQ(opened(), 0);
  ASSERT_TRUE(gate_->permit(group, {}));
  EXPECT_EQ(opened(), EPERM);
  ASSERT_TRUE(gate_->open_to_all(true));
  gate_.reset();
  EXPECT_EQ(opened(), 0);
  const auto view = view_gate(settings_);
  ASSERT_TRUE(view);
  EXPECT_TRUE(view->is_open_to_all);
  EXPECT_EQ(view->devices, std::vector{stand_in});
  EXPECT_TRUE(view->permits.empty());
}

TEST_F(KernelGateTest, AttemptsSayWhoAndWhatAndAreToldOnce) {
  EXPECT_EQ(opened(), EPERM);
  gate_ = *KernelGate::open(settings_);
  const auto seen = gate_->attempts();
  ASSERT_TRUE(seen);
  ASSERT_EQ(seen->list.size(), 1U);
  const Attempt& attempt = seen->list.front();
  EXPECT_EQ(attempt.process, static_cast<std::uint32_t>(process_->id()));
  EXPECT_EQ(attempt.user, 65534U);
  EXPECT_EQ(attempt.device, stand_in);
  EXPECT_EQ(attempt.group, *id_of_group(group_->folder()));
  EXPECT_FALSE(attempt.name.empty());
  EXPECT_TRUE(attempt.refused);
  EXPECT_TRUE(gate_->attempts()->list.empty());
}

TEST_F(KernelGateTest, AttemptsThatFindNoRoomAreCountedOnce) {
  constexpr std::size_t tries = 10'000;
  for (std::size_t i = 0; i < tries; ++i)
    ASSERT_EQ(opened(), EPERM);
  const auto seen = gate_->attempts();
  ASSERT_TRUE(seen);
  EXPECT_GT(seen->lost, 0U);
  EXPECT_EQ(seen->list.size() + seen->lost, tries);
  EXPECT_EQ(opened(), EPERM);
  EXPECT_EQ(gate_->attempts()->list.size(), 1U);
  EXPECT_EQ(gate_->attempts()->lost, 0U);
}

TEST_F(KernelGateTest, HoldPutsItBackAndRemovalTakesItAway) {
  EXPECT_EQ(gate_->hold(), 0U);
  EXPECT_EQ(remove_gate(settings_), settings_.groups);
  EXPECT_EQ(opened(), 0);
  EXPECT_EQ(view_gate(settings_).error().error.code, errc::enforce_no_gate);
  EXPECT_EQ(gate_->hold(), 1U);
  EXPECT_EQ(opened(), EPERM);
}

TEST_F(KernelGateTest, PermitsThatRanOutMakeRoomForOthers) {
  for (std::uint64_t group = 1; group <= 20'000; ++group)
    ASSERT_TRUE(gate_->permit({group << 40U}, Millis{1})) << group;
  const auto view = view_gate(settings_);
  ASSERT_TRUE(view);
  EXPECT_LT(view->permits.size(), 20'000U);
}

TEST_F(KernelGateTest, GroupsAndPinsThatAreNotThereAreNamed) {
  settings_.groups = {"daymark-none"};
  EXPECT_EQ(KernelGate::open(settings_).error().error.code, errc::enforce_group);
  settings_.pins = "/tmp/daymark-none";
  EXPECT_EQ(pin_gate(settings_).error().error.code, errc::enforce_pins);
}

}  // namespace

}  // namespace daymark::kernel
