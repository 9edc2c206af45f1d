#include "daymark/gate/kernel/holder_report.h"

#include <gtest/gtest.h>

#include "daymark/gate/kernel/errors.h"
#include "daymark/gate/kernel/group_testing.h"
#include "daymark/os/bpf/errors.h"

namespace daymark::kernel {
namespace {

/// A process in a temporary cgroup has /dev/full open, and a mock gate guards that cgroup.
class HolderReportTest : public testing::Test {
 protected:
  void SetUp() override {
    if (!group_->is_made()) GTEST_SKIP() << "this test needs root and cgroup v2";
    process_ = std::make_unique<GroupProcess>(group_->directory());
    ASSERT_EQ(process_->ask(GroupProcess::Work::hold, "/dev/full"), 0);
  }

  /// Returns the report with only the test's process in it.
  HolderReport report(const Outcome<GateSnapshot>& gate, std::vector<DeviceNumber> devices = {}) {
    HolderReport out = report_holders(gate, std::move(devices)).value();
    std::erase_if(out.holders, [&](const HolderStatus& one) {
      return one.holder.process != static_cast<std::uint32_t>(process_->id());
    });
    return out;
  }

  std::unique_ptr<ScratchGroup> group_ = ScratchGroup::at_root("daymark-report-test-");
  std::unique_ptr<GroupProcess> process_;
  GateSnapshot gate_{false, {group_->directory()}, {{1, 7}}, {}};
};

TEST_F(HolderReportTest, HolderIsUnpermittedOnlyUnderAClosedGateWithoutAPermit) {
  EXPECT_EQ(report(gate_).gate, "closed");
  EXPECT_TRUE(report(gate_).has_unpermitted);

  gate_.is_open_to_all = true;
  EXPECT_EQ(report(gate_).gate, "open");
  EXPECT_FALSE(report(gate_).has_unpermitted);

  gate_.is_open_to_all = false;
  gate_.permits = {{GroupId{os::cgroup_id(group_->directory())}, minutes(2)}};
  const HolderReport permitted = report(gate_);
  EXPECT_FALSE(permitted.has_unpermitted);
  EXPECT_EQ(permitted.holders.at(0).cgroup.value().permit, minutes(2));
}

TEST_F(HolderReportTest, MissingGateDiffersFromUnreadableGate) {
  const HolderReport none = report(refuse(errc::enforce_no_gate, "gate"), gate_.devices);
  EXPECT_EQ(none.gate, "none");
  EXPECT_FALSE(none.holders.at(0).cgroup.value().is_guarded);

  const HolderReport unknown = report(refuse(errc::bpf_refused, "gate"), gate_.devices);
  EXPECT_EQ(unknown.gate, "unknown");
  EXPECT_FALSE(unknown.holders.at(0).cgroup);

  EXPECT_EQ(report_holders(refuse(errc::enforce_group, "x"), {}).error().error.code,
            errc::enforce_group);
}

}  // namespace
}  // namespace daymark::kernel
