#include "daymark/gate/kubernetes/kueue.h"

#include <gtest/gtest.h>

#include "daymark/base/time.h"
#include "daymark/cluster/errors.h"
#include "daymark/gate/admission_errors.h"
#include "daymark/gate/kubernetes/kueue_testing.h"
#include "daymark/governor/errors.h"
#include "daymark/net/errors.h"

namespace daymark::kubernetes {
namespace {

std::optional<WaitingWorkload> read(const json& workload) {
  const auto out = parse_workload(workload.dump(), "daymark", AcceleratorNames());
  EXPECT_TRUE(out);
  return out ? *out : std::nullopt;
}

TEST(Kueue, WorkloadWithQuotaWaitsForItsUndecidedCheck) {
  const auto waiting = read(workload_of("train", 4, 4));
  ASSERT_TRUE(waiting);
  EXPECT_EQ(waiting->space, "default");
  EXPECT_EQ(waiting->need.chips(), 16U);
  EXPECT_EQ(waiting->need.pods, 4U);
}

TEST(Kueue, OtherWorkloadsNeedNoDecision) {
  json none = workload_of("train", 4, 4);
  none["status"]["admissionChecks"][0]["name"] = "other";
  EXPECT_FALSE(read(none));
  json decided = workload_of("train", 4, 4);
  decided["status"]["admissionChecks"][0]["state"] = "Ready";
  EXPECT_FALSE(read(decided));
  json without_quota = workload_of("train", 4, 4);
  without_quota["status"]["conditions"][0]["status"] = "False";
  EXPECT_FALSE(read(without_quota));
  for (const char* over : {"Admitted", "Evicted", "Finished"}) {
    json ended = workload_of("train", 4, 4);
    ended["status"]["conditions"].push_back({{"type", over}, {"status", "True"}});
    EXPECT_FALSE(read(ended)) << over;
    ended["status"]["conditions"][1]["status"] = "False";
    EXPECT_TRUE(read(ended)) << over;
  }
  json young = workload_of("train", 4, 4);
  young.erase("status");
  EXPECT_FALSE(read(young));
}

TEST(Kueue, PodsThatWereNotAdmittedDoNotCount) {
  json partial = workload_of("train", 4, 4);
  partial["status"]["admission"]["podSetAssignments"] = {{{"name", "main"}, {"count", 2}}};
  EXPECT_EQ(read(partial)->need.chips(), 8U);
}

TEST(Kueue, ResourceUsageIsTheTotalOfAPodSet) {
  const auto gpus_with = [](int in_template, const json& usage) {
    json workload = workload_of("train", 4, in_template);
    workload["status"]["admission"]["podSetAssignments"] = {
        {{"name", "main"}, {"count", 4}, {"resourceUsage", usage}}};
    return read(workload)->need.chips();
  };
  EXPECT_EQ(gpus_with(0, {{"nvidia.com/gpu", "16"}, {"cpu", "64"}}), 16U);
  EXPECT_EQ(gpus_with(4, {{"nvidia.com/gpu", "16"}}), 16U) << "it is not added to the template";
  EXPECT_EQ(gpus_with(4, {{"example.com/credits", "160"}}), 16U) << "Kueue renamed the resource";
}

TEST(Kueue, StateFollowsFromTheRefusal) {
  const WaitingWorkload workload = read(workload_of("train", 4, 4)).value();
  const auto state = [&](Errc why) {
    const auto ask = [why](const gate::JobRequest& /*request*/) { return refuse(why, "gpu0"); };
    const CheckVerdict verdict = judge_workload(workload, ask, Language::english);
    EXPECT_NE(verdict.message.find("gate kubernetes"), std::string::npos);
    return verdict.state;
  };
  EXPECT_EQ(state(errc::gov_cluster), CheckState::rejected);
  EXPECT_EQ(state(errc::gov_suspended), CheckState::retry);
  EXPECT_EQ(state(errc::gov_lapsed), CheckState::retry);
  EXPECT_EQ(state(errc::pod_sum), CheckState::retry);
  EXPECT_EQ(state(errc::admission_node_only), CheckState::retry);
  EXPECT_EQ(state(errc::admission_no_limits), CheckState::pending);
  EXPECT_EQ(state(errc::net_unreachable), CheckState::pending);
  EXPECT_EQ(state(errc::gov_response), CheckState::pending);
  const auto yes = [](const gate::JobRequest& /*request*/) { return Outcome<void>(); };
  EXPECT_EQ(judge_workload(workload, yes, Language::english).state, CheckState::ready);
}

TEST(Kueue, WorkloadWithoutGpusIsNotChecked) {
  const auto never = [](const gate::JobRequest& /*request*/) -> Outcome<void> {
    ADD_FAILURE();
    return {};
  };
  EXPECT_EQ(judge_workload({}, never, Language::english).state, CheckState::ready);
}

TEST(Kueue, AppliedObjectHasOneCheckAndTheCheckedVersion) {
  const WaitingWorkload workload = read(workload_of("train", 4, 4)).value();
  const UnixMillis now{1'798'106'400'123};
  const json applied =
      json::parse(print_check(workload, {CheckState::retry, "later"}, "daymark", "v1beta2", now));
  EXPECT_EQ(applied["apiVersion"], "kueue.x-k8s.io/v1beta2");
  EXPECT_EQ(applied["metadata"], (json{{"name", "train"},
                                       {"namespace", "default"},
                                       {"uid", "uid-train"},
                                       {"resourceVersion", "7"}}));
  EXPECT_EQ(applied["status"],
            (json{{"admissionChecks",
                   {{{"name", "daymark"},
                     {"state", "Retry"},
                     {"message", "later"},
                     {"lastTransitionTime", to_rfc3339(UnixMillis{1'798'106'400'000})},
                     {"requeueAfterSeconds", 300}}}}}));
  const json older =
      json::parse(print_check(workload, {CheckState::retry, "later"}, "daymark", "v1beta1", now));
  EXPECT_FALSE(older["status"]["admissionChecks"][0].contains("requeueAfterSeconds"));
}

TEST(Kueue, CheckIsMadeActiveOnceAndOnlyIfItIsOurs) {
  json check{{"metadata", {{"name", "daymark"}, {"generation", 3}}},
             {"spec", {{"controllerName", "daymark/gate"}}}};
  const auto object = activate_check(check.dump(), "v1beta2", UnixMillis{0});
  ASSERT_TRUE(object && *object);
  check["status"] = json::parse(**object)["status"];
  EXPECT_EQ(check["status"]["conditions"][0]["observedGeneration"], 3);
  const auto again = activate_check(check.dump(), "v1beta2", UnixMillis{0});
  EXPECT_TRUE(again && !*again);
  check["spec"]["controllerName"] = "example.com/other";
  const auto other = activate_check(check.dump(), "v1beta2", UnixMillis{0});
  ASSERT_FALSE(other);
  EXPECT_EQ(other.error().error.code, errc::admission_check);
}

}  // namespace
}  // namespace daymark::kubernetes
