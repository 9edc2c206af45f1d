// Compares the eBPF program with a simple model, using real processes that open devices.
#include <algorithm>
#include <filesystem>
#include <map>
#include <set>

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>
#include <sys/sysmacros.h>

#include "daymark/gate/kernel/cgroups.h"
#include "daymark/gate/kernel/group_testing.h"
#include "daymark/gate/kernel/kernel_gate.h"
#include "daymark/os/bpf/allow_all_devices.h"

namespace daymark::kernel {

namespace {

/// A direct implementation of the rules in device_gate.h.
struct NaiveGate {
  std::set<DeviceNumber> devices;
  std::map<GroupId, std::vector<DeviceNumber>> permitted;  ///< With the excluded devices.
  bool open = false;

  [[nodiscard]] bool guards(DeviceNumber device) const {
    return devices.contains(device) || devices.contains({device.major, any_minor});
  }

  /// `groups` are the process's cgroup and its ancestors.
  [[nodiscard]] bool permits(const std::vector<GroupId>& groups) const {
    return std::ranges::any_of(groups, [&](GroupId group) { return permitted.contains(group); });
  }

  [[nodiscard]] bool opens(const std::vector<GroupId>& groups, DeviceNumber device) const {
    return open || !guards(device) || std::ranges::any_of(groups, [&](GroupId group) {
             return permitted.contains(group) &&
                    std::ranges::count(permitted.at(group), device) == 0;
           });
  }
};

/// A guarded cgroup with the descendants a, a/b, a/b/c and d, a process in each, and device files
/// that work on every machine.
class GateProgramTest : public testing::Test {
 protected:
  static constexpr std::array<DeviceNumber, 4> devices{{{1, 3}, {1, 5}, {1, 7}, {10, 229}}};
  static constexpr std::array<DeviceNumber, 4> guardable{
      {{1, 5}, {1, any_minor}, {10, 229}, {10, any_minor}}};

  void SetUp() override {
    if (::geteuid() != 0) GTEST_SKIP() << "this test needs root";
    groups_.push_back(ScratchGroup::at_root("daymark-program-test-"));
    if (!groups_[0]->is_made()) GTEST_SKIP() << "this test needs cgroup v2";
    for (const char* below : {"/a", "/a/b", "/a/b/c", "/d"})
      groups_.push_back(std::make_unique<ScratchGroup>(groups_[0]->directory() + below));
    if (!bpf::load_allow_all_devices()) GTEST_SKIP() << "eBPF is not available";
    auto gate =
        KernelGate::open({.groups = {groups_[0]->directory()}, .devices = {{10, 229}}, .pins = ""});
    ASSERT_TRUE(gate) << gate.error().detail;
    gate_ = *std::move(gate);
    ASSERT_NE(::mkdtemp(directory_.data()), nullptr);
    for (const DeviceNumber device : devices)
      ASSERT_EQ(
          ::mknod(file_of(device).c_str(), S_IFCHR | 0666, ::makedev(device.major, device.minor)),
          0);
    for (const auto& group : groups_) {
      ids_.push_back(*id_of_group(group->directory()));
      processes_.push_back(std::make_unique<GroupProcess>(group->directory()));
    }
  }

  void TearDown() override {
    processes_.clear();
    while (!groups_.empty())
      groups_.pop_back();  // Remove children before their parents.
    std::filesystem::remove_all(directory_);
  }

  [[nodiscard]] std::string file_of(DeviceNumber device) const {
    return directory_ + "/" + std::to_string(device.major) + "-" + std::to_string(device.minor);
  }

  /// Returns the IDs of the cgroup with this index and of its ancestors.
  [[nodiscard]] std::vector<GroupId> lineage(std::size_t group) const {
    std::vector<GroupId> out;
    for (std::size_t i = 0; i < groups_.size(); ++i) {
      if ((groups_[group]->directory() + "/").starts_with(groups_[i]->directory() + "/"))
        out.push_back(ids_[i]);
    }
    return out;
  }

  void change(NaiveGate& model) {
    const auto group = ids_[*rc::gen::inRange<std::size_t>(0, ids_.size())];
    switch (*rc::gen::inRange(0, 4)) {
      case 0: {
        model.open = !model.open;
        RC_ASSERT(gate_->open_to_all(model.open).has_value());
        break;
      }
      case 1: {
        const auto some = *rc::gen::nonEmpty(rc::gen::container<std::vector<DeviceNumber>>(
            rc::gen::elementOf(std::vector(guardable.begin(), guardable.end()))));
        model.devices = {some.begin(), some.end()};
        RC_ASSERT(gate_->guard(some).has_value());
        break;
      }
      case 2: {
        std::vector<DeviceNumber>& excluded = model.permitted[group] = {};
        for (const DeviceNumber device : devices)
          if (*rc::gen::arbitrary<bool>()) excluded.push_back(device);
        const Millis life = *rc::gen::element(hours(1), Millis{INT64_MAX});
        RC_ASSERT(gate_->permit_except(group, life, excluded).has_value());
        break;
      }
      default: {
        model.permitted.erase(group);
        RC_ASSERT(gate_->permit(group, *rc::gen::element(Millis{0}, Millis{-5})).has_value());
      }
    }
  }

  void open_somewhere(const NaiveGate& model) {
    const auto at = *rc::gen::inRange<std::size_t>(0, processes_.size());
    const DeviceNumber device = *rc::gen::elementOf(std::vector(devices.begin(), devices.end()));
    const auto flags = *rc::gen::element<std::uint64_t>(O_RDONLY, O_WRONLY, O_RDWR);
    const bool is_free = !model.guards(device) || model.permits(lineage(at));
    const int got = processes_[at]->ask(GroupProcess::Work::open, file_of(device), flags);
    RC_ASSERT(got == (model.opens(lineage(at), device) ? 0 : EPERM));
    const auto seen = gate_->attempts();
    RC_ASSERT(seen.has_value() && seen->lost == 0);
    RC_ASSERT(seen->list.size() == (is_free ? 0U : 1U));
    if (is_free) return;
    const Attempt& attempt = seen->list.front();
    RC_ASSERT(attempt.group == ids_[at] && attempt.device == device);
    RC_ASSERT(attempt.refused == !model.open && attempt.user == 0);
  }

  std::string directory_ = std::filesystem::temp_directory_path() / "daymark-nodes-XXXXXX";
  std::vector<std::unique_ptr<ScratchGroup>> groups_;
  std::vector<GroupId> ids_;
  std::vector<std::unique_ptr<GroupProcess>> processes_;
  std::unique_ptr<KernelGate> gate_;
};

TEST_F(GateProgramTest, AgreesWithAPlainModel) {
  EXPECT_TRUE(rc::check([&] {
    NaiveGate model{{{10, 229}}, {}, false};
    RC_ASSERT(gate_->guard(std::array{DeviceNumber{10, 229}}).has_value());
    RC_ASSERT(gate_->open_to_all(false).has_value());
    for (const GroupId group : ids_)
      RC_ASSERT(gate_->permit(group, {}).has_value());
    for (int step = 0; step < 20; ++step) {
      change(model);
      open_somewhere(model);
    }
  }));
}

TEST_F(GateProgramTest, NodesAreMadeWithoutAPermitAndOpenNothing) {
  const std::string node = directory_ + "/made";
  GroupProcess& process = *processes_.front();
  EXPECT_EQ(process.ask(GroupProcess::Work::make_node, node, ::makedev(10, 229)), 0);
  EXPECT_EQ(process.ask(GroupProcess::Work::open, node), EPERM);
}

TEST_F(GateProgramTest, BlockDeviceOfTheSameNumberIsAnother) {
  const std::string node = directory_ + "/block";
  ASSERT_EQ(::mknod(node.c_str(), S_IFBLK | 0666, ::makedev(10, 229)), 0);
  EXPECT_EQ(processes_.front()->ask(GroupProcess::Work::open, node), ENXIO);
  EXPECT_EQ(processes_.front()->ask(GroupProcess::Work::open, file_of({10, 229})), EPERM);
}

TEST_F(GateProgramTest, PermitOfAGroupReachesFarBelow) {
  std::string directory = groups_.back()->directory();
  const std::size_t first = groups_.size();
  for (int level = 0; level < 28; ++level) {
    directory += "/x";
    groups_.push_back(std::make_unique<ScratchGroup>(directory));
    ASSERT_TRUE(groups_.back()->is_made());
  }
  processes_.push_back(std::make_unique<GroupProcess>(directory));
  const auto opened = [&] {
    return processes_.back()->ask(GroupProcess::Work::open, file_of({10, 229}));
  };
  EXPECT_EQ(opened(), EPERM);
  for (const std::size_t level : {first, groups_.size() - 1}) {
    const GroupId group = *id_of_group(groups_[level]->directory());
    ASSERT_TRUE(gate_->permit(group, hours(1)));
    EXPECT_EQ(opened(), 0) << level;
    ASSERT_TRUE(gate_->permit(group, {}));
    EXPECT_EQ(opened(), EPERM) << level;
  }
}

}  // namespace

}  // namespace daymark::kernel
