#include "daymark/node/installation/gpus/gpu_list.h"

#include <gmock/gmock.h>

#include "daymark/node/installation/installation_testing.h"

namespace daymark::installation {
namespace {

using GpuList = testing::NewInstallation;

TEST_F(GpuList, OnlyAGpuThatIsReleasedAndAbsentIsRetired) {
  EXPECT_FALSE(is_retired(directory, "gpu0"));
  put_state("gpu0", "released", false);
  put_state("gpu1", "licensed", true);
  EXPECT_TRUE(retired_gpus(directory).empty());
  put_state("gpu1", "released", true);
  const std::vector<ContextChip> retired = retired_gpus(directory);
  ASSERT_EQ(retired.size(), 1U);
  EXPECT_EQ(retired[0].name, "gpu1");
  EXPECT_EQ(retired[0].id, "abcd");
  EXPECT_EQ(retired[0].governor, directory.socket("gpu1"));
}

TEST_F(GpuList, PendingReasonIsOneSafeLine) {
  put_state("gpu0", "unprovisioned", false);
  ASSERT_TRUE(mark_pending(directory, "gpu0", "no\nwitness\x1b"));
  EXPECT_EQ(pending_reason(directory, "gpu0"), "no?witness?");
  clear_pending(directory, "gpu0");
  EXPECT_EQ(pending_reason(directory, "gpu0"), "");
}

}  // namespace
}  // namespace daymark::installation
