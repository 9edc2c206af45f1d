#include "daymark/gate/kernel/kernel_gate.h"

#include <gtest/gtest.h>

#include "daymark/gate/kernel/cgroups.h"
#include "daymark/gate/kernel/errors.h"
#include "daymark/gate/kernel/group_testing.h"
#include "daymark/os/bpf/allow_all_devices.h"
#include "daymark/os/bpf/cgroup_programs.h"
#include "daymark/os/bpf/kernel.h"
#include "daymark/os/proc_fs.h"

namespace daymark::kernel {

namespace {

using Work = GroupProcess::Work;

constexpr const char* device_file = "/dev/fuse";
constexpr DeviceNumber mock_gpu{10, 229};

class KernelGateTest : public testing::Test {
 protected:
  void SetUp() override {
    if (::geteuid() != 0) GTEST_SKIP() << "this test needs root";
    if (!group_->is_made()) GTEST_SKIP() << "this test needs cgroup v2";
    if (::access(device_file, R_OK) != 0) GTEST_SKIP() << "no " << device_file;
    if (!bpf::load_allow_all_devices()) GTEST_SKIP() << "eBPF is not available";
    auto gate = KernelGate::open(settings_);
    ASSERT_TRUE(gate) << gate.error().detail;
    gate_ = *std::move(gate);
    process_ = std::make_unique<GroupProcess>(group_->directory(), 65534);
  }

  int opened() { return process_->ask(Work::open, device_file); }

  std::size_t programs() const {
    const net::Descriptor group(::open(group_->directory().c_str(), O_RDONLY | O_CLOEXEC));
    return bpf::programs_on({group.get(), BPF_CGROUP_DEVICE}).value().size();
  }

  std::unique_ptr<ScratchGroup> group_ = ScratchGroup::at_root("daymark-gate-test-");
  GateSettings settings_{.groups = {group_->directory()}, .devices = {mock_gpu}, .pins = ""};
  std::unique_ptr<KernelGate> gate_;
  std::unique_ptr<GroupProcess> process_;
};

TEST_F(KernelGateTest, PermitEndsByItself) {
  const GroupId group = *id_of_group(group_->directory());
  ASSERT_TRUE(gate_->permit(group, hours(1)));
  EXPECT_EQ(opened(), 0);
  ASSERT_TRUE(gate_->permit(group, Millis{1}));
  ::usleep(5000);
  EXPECT_EQ(opened(), EPERM);
}

TEST_F(KernelGateTest, NextProcessTakesItOverWithPermitsAndState) {
  const GroupId group = *id_of_group(group_->directory());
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
  EXPECT_EQ(view->devices, std::vector{mock_gpu});
  EXPECT_TRUE(view->permits.empty());
}

/// Attaches a gate with the map layouts of version 0.2 and a program that denies everything.
/// Returns its map of permits.
net::Descriptor attach_released_gate(const std::string& directory) {
  std::array maps{
      bpf::make_map({BPF_MAP_TYPE_HASH, 8, 8, 16'384, -1, "gate_permits"}).value(),
      bpf::make_map({BPF_MAP_TYPE_HASH, 8, 4, 1024, -1, "gate_devices"}).value(),
      bpf::make_map({BPF_MAP_TYPE_ARRAY, 4, 8, 3, -1, "gate_numbers"}).value(),
      bpf::make_map({BPF_MAP_TYPE_RINGBUF, 0, 0, 1U << 19U, -1, "gate_attempts"}).value()};
  std::vector<bpf_insn> code;
  for (const net::Descriptor& map : maps) {
    code.push_back({BPF_LD | BPF_DW, BPF_REG_1, BPF_PSEUDO_MAP_FD, 0, map.get()});
    code.push_back({});
  }
  code.push_back({BPF_ALU64 | BPF_MOV, BPF_REG_0, 0, 0, 0});
  code.push_back({BPF_JMP | BPF_EXIT, 0, 0, 0, 0});
  const net::Descriptor program =
      bpf::load_program({BPF_PROG_TYPE_CGROUP_DEVICE, BPF_CGROUP_DEVICE, "daymark_gate"}, code)
          .value();
  const net::Descriptor group(::open(directory.c_str(), O_RDONLY | O_CLOEXEC));
  EXPECT_TRUE(bpf::put_program({group.get(), BPF_CGROUP_DEVICE}, program.get()));
  return std::move(maps.front());
}

TEST_F(KernelGateTest, GateOfAnEarlierVersionGetsTheNewProgramAndKeepsItsPermits) {
  ASSERT_TRUE(remove_gate(settings_));
  const net::Descriptor permits = attach_released_gate(group_->directory());
  const GroupId group = *id_of_group(group_->directory());
  const std::uint64_t never = UINT64_MAX;
  ASSERT_TRUE(bpf::put_value(permits.get(), &group, &never));
  EXPECT_EQ(opened(), EPERM);

  gate_ = KernelGate::open(settings_).value();
  EXPECT_EQ(programs(), 1U);
  EXPECT_EQ(opened(), 0);
  ASSERT_TRUE(gate_->permit_except(group, hours(1), settings_.devices));
  EXPECT_EQ(opened(), 0) << "a running job keeps all GPUs";
  ASSERT_TRUE(bpf::remove_value(permits.get(), &group));
  EXPECT_EQ(opened(), EPERM);
  ASSERT_TRUE(gate_->permit_except(group, hours(1), settings_.devices));
  EXPECT_EQ(opened(), EPERM) << "its next permit opens only its own";
}

TEST_F(KernelGateTest, GateOfAnEarlierVersionCanBeOpenedBeforeItIsUpgraded) {
  ASSERT_TRUE(remove_gate(settings_));
  const net::Descriptor permits = attach_released_gate(group_->directory());
  ASSERT_TRUE(open_gate_for(settings_, hours(1)));
  EXPECT_GT(view_gate(settings_)->opening, minutes(30));
  EXPECT_TRUE(open_gate_for(settings_, {}));
}

TEST_F(KernelGateTest, ExcludedDevicesSurviveARestart) {
  ASSERT_TRUE(gate_->permit_except(*id_of_group(group_->directory()), hours(1), settings_.devices));
  gate_ = KernelGate::open(settings_).value();
  EXPECT_EQ(opened(), EPERM);
  EXPECT_EQ(view_gate(settings_)->permits.at(0).excluded, settings_.devices);
}

TEST_F(KernelGateTest, AttemptsIdentifyTheProcessAndAreReportedOnce) {
  EXPECT_EQ(opened(), EPERM);
  gate_ = *KernelGate::open(settings_);
  const auto seen = gate_->attempts();
  ASSERT_TRUE(seen);
  ASSERT_EQ(seen->list.size(), 1U);
  const Attempt& attempt = seen->list.front();
  EXPECT_EQ(attempt.user, 65534U);
  EXPECT_EQ(attempt.device, mock_gpu);
  EXPECT_EQ(attempt.group, *id_of_group(group_->directory()));
  EXPECT_FALSE(attempt.name.empty());
  EXPECT_TRUE(attempt.refused);
  EXPECT_TRUE(gate_->attempts()->list.empty());
  if (!os::is_in_initial_pid_namespace())
    GTEST_SKIP() << "a container hides the host's process IDs";
  EXPECT_EQ(attempt.process, static_cast<std::uint32_t>(process_->id()));
}

TEST_F(KernelGateTest, DroppedAttemptsAreCountedOnce) {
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

TEST_F(KernelGateTest, RemovalDetachesAndHoldReattaches) {
  EXPECT_EQ(gate_->hold(), 0U);
  EXPECT_EQ(remove_gate(settings_), settings_.groups);
  EXPECT_EQ(opened(), 0);
  EXPECT_EQ(view_gate(settings_).error().error.code, errc::enforce_no_gate);
  EXPECT_EQ(gate_->hold(), 1U);
  EXPECT_EQ(opened(), EPERM);
}

TEST_F(KernelGateTest, ExpiredPermitsMakeRoomForOthers) {
  for (std::uint64_t group = 1; group <= 20'000; ++group)
    ASSERT_TRUE(gate_->permit({group << 40U}, Millis{1})) << group;
  const auto view = view_gate(settings_);
  ASSERT_TRUE(view);
  EXPECT_LT(view->permits.size(), 20'000U);
}

TEST_F(KernelGateTest, MissingCgroupsAndPinsAreErrors) {
  settings_.groups = {"daymark-none"};
  EXPECT_EQ(KernelGate::open(settings_).error().error.code, errc::enforce_group);
  settings_.pins = "/tmp/daymark-none";
  EXPECT_EQ(pin_gate(settings_).error().error.code, errc::enforce_pins);
}

TEST(KernelRelease, LinuxBefore510IsTooOld) {
  for (const char* const release : {"4.19.90", "5.4.0-91-generic", "5.9.16"})
    EXPECT_TRUE(is_old_kernel(release)) << release;
  for (const char* const release : {"5.10.0-60.18.0.50.oe2203", "6.1.0-18-amd64", "7.0.0"})
    EXPECT_FALSE(is_old_kernel(release)) << release;
}

}  // namespace

}  // namespace daymark::kernel
