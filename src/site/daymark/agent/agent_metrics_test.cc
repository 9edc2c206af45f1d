#include "daymark/agent/agent_metrics.h"

#include <gtest/gtest.h>

namespace daymark::agent {
namespace {

AgentState licensed() {
  AgentState out;
  out.time = {1'767'225'600'000};
  governor::Status& status = out.status.status;
  status.standing = governor::Standing::licensed;
  status.clock.latest = out.time;
  status.clock.fresh = true;
  status.current.id = 3;
  status.current.not_after = out.time + hours(1);
  return out;
}

bool has(const std::string& text, const std::string& line) {
  return ("\n" + text).contains("\n" + line + "\n");
}

const std::string labels = R"({chip="00000000000000000000000000000000"})";

TEST(AgentMetrics, SayWhatHoldsAndHowLong) {
  const std::string text = agent_metrics(licensed());
  EXPECT_TRUE(has(text, "daymark_chip_may_work" + labels + " 1")) << text;
  EXPECT_TRUE(has(text, "daymark_licence_left_seconds" + labels + " 3600")) << text;
  EXPECT_TRUE(text.contains(R"(,state="licensed"} 1)"));
  EXPECT_FALSE(text.contains("restriction_in_seconds")) << "nothing is announced";
}

TEST(AgentMetrics, NameTheNextOfSeveralOrders) {
  AgentState state = licensed();
  governor::Status& status = state.status.status;
  status.standing = governor::Standing::lapsed;
  status.pending_count = 2;
  status.pending[0].binds_at = state.time + days(2);
  status.pending[1].binds_at = state.time + days(1);
  const std::string text = agent_metrics(state);
  EXPECT_TRUE(has(text, "daymark_chip_may_work" + labels + " 0")) << text;
  EXPECT_TRUE(has(text, "daymark_restriction_in_seconds" + labels + " 86400")) << text;
}

TEST(AgentMetrics, StricterTermsAreARestriction) {
  AgentState state = licensed();
  state.status.status.queued.id = 2;
  state.status.status.queued.not_before = state.time + days(1);
  const std::string text = agent_metrics(state);
  EXPECT_TRUE(has(text, "daymark_restriction_in_seconds" + labels + " 86400")) << text;
  EXPECT_FALSE(text.contains("amendment_in_seconds")) << text;
}

TEST(AgentMetrics, AnAmendmentIsNotARestriction) {
  AgentState state = licensed();
  governor::Status& status = state.status.status;
  status.pending_count = 1;
  status.pending[0].kind = order::OrderKind::amend;
  status.pending[0].binds_at = state.time + days(1);
  status.denied = 3;
  const std::string text = agent_metrics(state);
  EXPECT_TRUE(has(text, "daymark_amendment_in_seconds" + labels + " 86400")) << text;
  EXPECT_FALSE(text.contains("restriction_in_seconds")) << text;
  EXPECT_TRUE(has(text, "daymark_licence_denied" + labels + " 1")) << text;
}

}  // namespace
}  // namespace daymark::agent
