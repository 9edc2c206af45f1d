// Reviews of the objects in tests/vectors/kubernetes/workloads.json, whole and damaged.
#include <map>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>
#include <rapidcheck/gtest.h>

#include "daymark/base/file.h"
#include "daymark/base/text.h"
#include "daymark/gate/admission_errors.h"
#include "daymark/gate/kubernetes/admission_review.h"
#include "daymark/net/errors.h"

namespace daymark::kubernetes {
namespace {

using nlohmann::json;

/// An API server that stores all the objects, and serves each in the version it was written in.
struct WorkloadCluster {
  WorkloadCluster() {
    for (const json& example : examples) {
      const json& object = example["object"];
      const std::string kind = object["kind"];
      const std::string resource =
          kind == "DeviceClass" ? "deviceclasses" : "namespaces/ml/" + ascii_lower(kind) + "s";
      objects["/apis/" + object["apiVersion"].get<std::string>() + "/" + resource + "/" +
              object["metadata"]["name"].get<std::string>()] = object;
    }
    rules.ask = [this](const gate::JobRequest& request) {
      asked = request;
      return Outcome<void>();
    };
    rules.fetch = [this](const std::string& path) -> Outcome<std::string> {
      ++fetches;
      if (!objects.contains(path)) return refuse(errc::admission_missing, path);
      return objects[path].dump();
    };
  }

  [[nodiscard]] const json& object_named(std::string_view name) const {
    const auto is_it = [&](const json& one) { return one["object"]["metadata"]["name"] == name; };
    return (*std::ranges::find_if(examples, is_it))["object"];
  }

  static json review_of(const json& object) {
    const json request{{"uid", "1"},
                       {"operation", "CREATE"},
                       {"namespace", "ml"},
                       {"kind", {{"kind", object["kind"]}}},
                       {"object", object}};
    return {
        {"apiVersion", "admission.k8s.io/v1"}, {"kind", "AdmissionReview"}, {"request", request}};
  }

  Outcome<ReviewResponse> answer(const json& review) {
    asked = {.chips = 0};
    fetches = 0;
    return answer_review(review.dump(), rules);
  }

  const json examples =
      json::parse(read_text(DAYMARK_SOURCE_DIR "/tests/vectors/kubernetes/workloads.json").value());
  std::map<std::string, json> objects;
  ReviewRules rules;
  gate::JobRequest asked;
  int fetches = 0;
};

TEST(WorkloadReview, EachKindIsCounted) {
  WorkloadCluster cluster;
  ASSERT_GT(cluster.examples.size(), 40U);
  for (const json& example : cluster.examples) {
    const auto answer = cluster.answer(WorkloadCluster::review_of(example["object"]));
    ASSERT_TRUE(answer) << describe(answer.error());
    EXPECT_EQ(answer->note, "");
    EXPECT_EQ(cluster.asked.chips, example["gpus"]) << example["why"];
  }
}

TEST(WorkloadReview, GangIsAddedToTheClustersTotalOnlyOnce) {
  WorkloadCluster cluster;
  ASSERT_TRUE(cluster.answer(WorkloadCluster::review_of(cluster.object_named("torch"))));
  EXPECT_FALSE(cluster.asked.is_queued);
  ASSERT_TRUE(cluster.answer(WorkloadCluster::review_of(cluster.object_named("torch-worker-0"))));
  EXPECT_TRUE(cluster.asked.is_queued) << "its other pods may be running already";
  EXPECT_EQ(cluster.fetches, 1);
}

TEST(WorkloadReview, SettingsDescribeNodesAndClasses) {
  WorkloadCluster cluster;
  cluster.rules.gpus_per_node = 4;
  cluster.rules.names = AcceleratorNames({{"deviceclass.resource.kubernetes.io/h100", 0}});
  ASSERT_TRUE(cluster.answer(WorkloadCluster::review_of(cluster.object_named("node"))));
  EXPECT_EQ(cluster.asked.chips, 4U);
  ASSERT_TRUE(cluster.answer(WorkloadCluster::review_of(cluster.object_named("own-class"))));
  EXPECT_EQ(cluster.asked.chips, 0U);
}

TEST(WorkloadReview, FailedLookupLeavesThePodsOwnGpusAndAWarning) {
  WorkloadCluster cluster;
  cluster.rules.fetch = [](const std::string& path) { return refuse(errc::net_timeout, path); };
  const auto answer = cluster.answer(WorkloadCluster::review_of(cluster.object_named("sized-0")));
  EXPECT_EQ(cluster.asked.chips, 8U);
  EXPECT_TRUE(answer.value().note.contains("without a complete check: /apis/scheduling.volcano"));
}

TEST(WorkloadReview, LookupsAreBounded) {
  WorkloadCluster cluster;
  json pod = cluster.object_named("early");
  for (int i = 0; i < 1000; ++i)
    pod["spec"]["resourceClaims"].push_back({{"resourceClaimName", "c" + std::to_string(i)}});
  const auto answer = cluster.answer(WorkloadCluster::review_of(pod));
  EXPECT_LE(cluster.fetches, 32);
  EXPECT_TRUE(answer.value().note.contains("more Kubernetes objects than could be read"));
}

TEST(WorkloadReview, ObserveModeAdmitsAMalformedObjectAndSaysWhatIsWrong) {
  WorkloadCluster cluster;
  json review = WorkloadCluster::review_of(cluster.object_named("volcano"));
  review["request"]["object"]["spec"]["tasks"][1]["replicas"] = -4;
  EXPECT_EQ(cluster.answer(review).error().subject, "request.object.spec.tasks[1].replicas");
  cluster.rules.observe = true;
  EXPECT_TRUE(cluster.answer(review).value().note.contains("must be a non-negative integer"));
}

/// Replaces a random value in the document with one of another type, or with an extreme one.
void damage_json(json& document) {
  static const json odd = json::parse(R"([null, true, -1, 0.5, 1e300, 18446744073709551615, "",
      "../x", "a\nb", "9e99", [], [[]], [null], {}, {"spec": {"spec": 1}}])");
  const json flat = document.flatten();
  const auto leaf = *rc::gen::resize(100, rc::gen::inRange<std::ptrdiff_t>(0, std::ssize(flat)));
  json::json_pointer at(std::next(flat.begin(), leaf).key());
  for (int up = *rc::gen::element(0, 0, 1, 2, 3); up > 0 && !at.empty(); --up)
    at.pop_back();
  document[at] = odd[*rc::gen::resize(100, rc::gen::inRange<std::size_t>(0, odd.size()))];
}

RC_GTEST_PROP(WorkloadReview, DamageAnywhereGivesAnAnswerOrNamesThePlace, ()) {
  WorkloadCluster cluster;
  // What the API server returns may be damaged too, but that is not the request's fault.
  for (auto& [path, object] : cluster.objects)
    if (*rc::gen::arbitrary<bool>()) damage_json(object);
  const auto index =
      *rc::gen::resize(100, rc::gen::inRange<std::size_t>(0, cluster.examples.size()));
  json review = WorkloadCluster::review_of(cluster.examples[index]["object"]);
  RC_ASSERT(cluster.answer(review).has_value());
  damage_json(review);
  const Outcome<ReviewResponse> answer = cluster.answer(review);
  if (answer) {
    RC_ASSERT(answer->allowed && !answer->note.contains('\n'));
  } else {
    RC_ASSERT(!answer.error().subject.empty() && cluster.asked.chips == 0);
  }
}

}  // namespace
}  // namespace daymark::kubernetes
