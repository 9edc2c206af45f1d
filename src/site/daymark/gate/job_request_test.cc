#include "daymark/gate/job_request.h"

#include <filesystem>

#include <gtest/gtest.h>
#include <unistd.h>

#include "daymark/agent/agent.h"
#include "daymark/base/file.h"
#include "daymark/gate/admission_errors.h"
#include "daymark/governor/errors.h"

namespace daymark::gate {

namespace {

governor::Status licensed(std::uint32_t cluster_max) {
  governor::Status out;
  out.standing = governor::Standing::licensed;
  out.current.id = 1;
  out.current.cluster_max = cluster_max;
  return out;
}

TEST(JobRequest, LicenceBoundsTheChipsThatWorkTogether) {
  EXPECT_TRUE(judge(licensed(8), {.chips = 8}));
  const Result<void> over = judge(licensed(8), {.chips = 9});
  ASSERT_FALSE(over);
  EXPECT_EQ(over.error().code, errc::gov_cluster);
}

TEST(JobRequest, SuspendedChipGivesItsReasonAndAFreeOneNone) {
  governor::Status status = licensed(8);
  status.standing = governor::Standing::suspended;
  status.reason = errc::gov_suspended;
  const Result<void> result = judge(status, {});
  ASSERT_FALSE(result);
  EXPECT_EQ(result.error().code, errc::gov_suspended);
  status.standing = governor::Standing::observing;
  EXPECT_TRUE(judge(status, {.chips = 9}));
}

TEST(JobRequest, RunningJobMattersWhereTheWorkIsToStartNow) {
  governor::Status status = licensed(8);
  status.job = JobId{ByteArray<16>{1}};
  EXPECT_FALSE(judge(status, {}));
  EXPECT_TRUE(judge(status, {.chips_here = 0}));
  EXPECT_TRUE(judge(status, {.may_share = true}));
}

TEST(JobRequest, UnreachableGovernorFallsBackToTheStateFile) {
  const std::string file = std::filesystem::temp_directory_path() /
                           ("daymark-question-" + std::to_string(::getpid()) + ".json");
  const std::array governors{LocalGovernor{"gpu0", file + ".no-socket", file}};
  EXPECT_FALSE(ask_chips({}, governors));
  agent::AgentState state;
  for (const auto standing :
       {governor::Standing::observing, governor::Standing::licensed, governor::Standing::lapsed}) {
    state.status.status.standing = standing;
    ASSERT_TRUE(write_text(file, agent::agent_state_json(state)));
    EXPECT_EQ(ask_chips({}, governors).has_value(), governor::is_free(standing));
  }
  std::filesystem::remove(file);
}

TEST(JobRequest, DiesAreRoundedUpToWholeCards) {
  const std::array governors{LocalGovernor{"gpu0", "", "", 1}, LocalGovernor{"gpu1", "", "", 2}};
  for (const auto& [dies, cards] : {std::pair{0U, 0U}, std::pair{1U, 1U}, std::pair{16U, 8U},
                                    std::pair{17U, 9U}, std::pair{0xffffffffU, 0x80000000U}}) {
    const JobRequest converted = with_size_in_cards({.chips = dies, .chips_here = 2}, governors);
    EXPECT_EQ(converted.chips, cards);
    EXPECT_EQ(converted.chips_here, 2U);
  }
  EXPECT_EQ(with_size_in_cards({.chips = 16}, {}).chips, 16U);
}

TEST(JobRequest, HostWithFewerChipsSaysSo) {
  const Outcome<void> asked = ask_chips({.chips = 2, .chips_here = 2}, {});
  ASSERT_FALSE(asked);
  EXPECT_EQ(asked.error().error.code, errc::admission_chips);
}

TEST(JobRequest, ForOtherHostsOnlyTheSizeCounts) {
  governor::Status status;
  status.standing = governor::Standing::suspended;
  status.reason = errc::gov_suspended;
  status.current.id = 1;
  status.current.cluster_max = 8;
  EXPECT_TRUE(judge(status, {.chips = 8, .chips_here = 0}));
  EXPECT_FALSE(judge(status, {.chips = 9, .chips_here = 0}));
  EXPECT_FALSE(judge(status, {.chips = 1, .chips_here = 1}));
}

}  // namespace

}  // namespace daymark::gate
