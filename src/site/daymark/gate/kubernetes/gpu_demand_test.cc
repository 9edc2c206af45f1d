#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "daymark/gate/admission_errors.h"
#include "daymark/gate/kubernetes/gpu_demand_internal.h"

namespace daymark::kubernetes {
namespace {

using nlohmann::json;

json container_of(int gpus, const char* name = "nvidia.com/gpu") {
  return {{"name", "c"}, {"resources", {{"limits", {{name, std::to_string(gpus)}, {"cpu", "2"}}}}}};
}

json sidecar_of(int gpus) {
  json out = container_of(gpus);
  out["restartPolicy"] = "Always";
  return out;
}

json pod_of(std::vector<json> containers, std::vector<json> starting = {}) {
  json out{{"containers", std::move(containers)}};
  if (!starting.empty()) out["initContainers"] = std::move(starting);
  return out;
}

Outcome<GpuDemand> need_of_spec(const json& spec) {
  const AcceleratorNames names;
  ObjectLookup lookup({}, "default");
  std::optional<Failure> problem;
  const JsonFile file = object_file(problem);
  const GpuDemand need = need_of_object({json{{"spec", spec}}, file}, {names, lookup});
  if (problem) return std::unexpected(*problem);
  return need;
}

std::uint32_t chips_of(const json& spec) {
  return need_of_spec(spec).value().chips();
}

TEST(GpuDemandOf, ContainersAddUpAndInitContainersTakeTurns) {
  EXPECT_EQ(chips_of(pod_of({container_of(2), container_of(3)})), 5U);
  EXPECT_EQ(chips_of(pod_of({container_of(2)}, {container_of(4), container_of(3)})), 4U);
  EXPECT_EQ(chips_of(pod_of({container_of(2)}, {sidecar_of(1), container_of(3)})), 4U);
  EXPECT_EQ(chips_of(pod_of({container_of(2)}, {container_of(3), sidecar_of(1)})), 3U);
  EXPECT_EQ(chips_of(pod_of({{{"name", "plain"}}})), 0U);
}

TEST(GpuDemandOf, NamesAddUpEachWithItsOwnPeak) {
  const json spec =
      pod_of({container_of(2), container_of(1, "amd.com/gpu")}, {container_of(3, "amd.com/gpu")});
  EXPECT_EQ(chips_of(spec), 5U);
}

TEST(GpuDemandOf, SharesFillWholeChips) {
  EXPECT_EQ(chips_of(pod_of({container_of(7, "nvidia.com/mig-1g.10gb")})), 1U);
  EXPECT_EQ(chips_of(pod_of({container_of(8, "nvidia.com/mig-1g.10gb")})), 2U);
  const json template_of_one{{"spec", pod_of({container_of(1, "nvidia.com/mig-1g.10gb")})}};
  EXPECT_EQ(chips_of({{"parallelism", 14}, {"template", template_of_one}}), 2U);
}

TEST(GpuDemandOf, PodsOfControllersCountAsFarAsTheyRunAtOnce) {
  const json one{{"spec", pod_of({container_of(4)})}};
  EXPECT_EQ(chips_of(one["spec"]), 4U);
  EXPECT_EQ(chips_of({{"template", one}}), 4U);
  EXPECT_EQ(chips_of({{"replicas", 3}, {"template", one}}), 4U);
  EXPECT_EQ(chips_of({{"replicas", 0}, {"template", one}}), 0U);
  EXPECT_EQ(chips_of({{"parallelism", 4}, {"template", one}}), 16U);
  EXPECT_EQ(chips_of({{"parallelism", 4}, {"completions", 2}, {"template", one}}), 8U);
  EXPECT_EQ(chips_of({{"completions", 9}, {"template", one}}), 4U);
  const json job{{"spec", {{"parallelism", 2}, {"template", one}}}};
  EXPECT_EQ(chips_of({{"schedule", "@daily"}, {"jobTemplate", job}}), 8U);
}

TEST(GpuDemandOf, RequestsAloneCountAsWell) {
  const json asked{{"resources", {{"requests", {{"nvidia.com/gpu", 2}}}}}};
  EXPECT_EQ(chips_of(pod_of({asked})), 2U);
}

TEST(GpuDemandOf, WrongTypesAndQuantitiesAreNamed) {
  EXPECT_EQ(chips_of(json()), 0U);
  EXPECT_EQ(need_of_spec(3).error().subject, "spec");
  EXPECT_EQ(need_of_spec({{"containers", "x"}}).error().detail, "must be a list");
  EXPECT_EQ(need_of_spec({{"containers", {nullptr, 1}}}).error().subject, "spec.containers[1]");
  const json wrong{{"resources", {{"limits", {{"nvidia.com/gpu", "many"}}}}}};
  const Failure quantity = need_of_spec(pod_of({wrong})).error();
  EXPECT_EQ(quantity.error.code, errc::admission_quantity);
  EXPECT_EQ(quantity.subject, "spec.containers[0].resources.limits.nvidia.com/gpu");
}

TEST(GpuDemandOf, HugeNumbersDoNotOverflow) {
  const json one{{"spec", pod_of({container_of(2'000'000'000)})}};
  EXPECT_GE(chips_of({{"parallelism", 2'000'000'000}, {"template", one}}), 1'000'000'000U);
}

struct Started {
  int gpus = 0;
  bool stays = false;
};

/// Simulates a pod step by step. Init containers run in turn, and each one except a sidecar ends
/// before the next starts. Then all regular containers run.
int peak_by_steps(const std::vector<Started>& starting, const std::vector<int>& containers) {
  std::vector<int> running;
  int peak = 0;
  const auto note = [&](int more) {
    peak = std::max(peak, std::accumulate(running.begin(), running.end(), more));
  };
  for (const Started& one : starting) {
    note(one.gpus);
    if (one.stays) running.push_back(one.gpus);
  }
  running.insert(running.end(), containers.begin(), containers.end());
  note(0);
  return peak;
}

RC_GTEST_PROP(GpuDemandOf, IsThePeakOfThePodsLife, ()) {
  const auto gpus = rc::gen::inRange(0, 9);
  const auto starting = *rc::gen::container<std::vector<Started>>(
      rc::gen::construct<Started>(gpus, rc::gen::arbitrary<bool>()));
  const auto containers = *rc::gen::nonEmpty(rc::gen::container<std::vector<int>>(gpus));
  std::vector<json> first;
  first.reserve(starting.size());
  for (const Started& one : starting)
    first.push_back(one.stays ? sidecar_of(one.gpus) : container_of(one.gpus));
  std::vector<json> then;
  then.reserve(containers.size());
  for (const int one : containers)
    then.push_back(container_of(one));
  const Outcome<GpuDemand> need = need_of_spec(pod_of(then, first));
  RC_ASSERT(need.has_value());
  RC_ASSERT(static_cast<int>(need->chips()) == peak_by_steps(starting, containers));
}

}  // namespace
}  // namespace daymark::kubernetes
