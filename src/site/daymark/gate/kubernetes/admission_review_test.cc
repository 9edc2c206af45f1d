#include "daymark/gate/kubernetes/admission_review.h"

#include <filesystem>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/gate/admission_errors.h"
#include "daymark/gate/kubernetes/observe_only_check.h"
#include "daymark/governor/errors.h"

namespace daymark::kubernetes {
namespace {

using nlohmann::json;

/// Requests that API servers sent (tests/vectors/kubernetes).
std::string recorded(const std::string& name) {
  return read_text(std::string(DAYMARK_SOURCE_DIR) + "/tests/vectors/kubernetes/" + name).value();
}

/// A licence for eight GPUs that counts how often it is checked.
struct Licence {
  std::vector<gate::JobRequest> asked;

  [[nodiscard]] ReviewRules rules() {
    ReviewRules out;
    out.ask = [this](const gate::JobRequest& request) -> Outcome<void> {
      asked.push_back(request);
      return request.chips > 8 ? refuse(errc::gov_cluster, "gpu0") : Outcome<void>();
    };
    return out;
  }
};

json answer_to(const std::string& body, const ReviewRules& rules) {
  const Outcome<ReviewResponse> answer = answer_review(body, rules);
  EXPECT_TRUE(answer) << describe(answer.error());
  const json document = json::parse(answer->json);
  EXPECT_EQ(document["apiVersion"], "admission.k8s.io/v1");
  EXPECT_EQ(document["kind"], "AdmissionReview");
  EXPECT_EQ(document["response"]["uid"], json::parse(body)["request"]["uid"]);
  EXPECT_EQ(document["response"]["allowed"], answer->allowed);
  return document["response"];
}

/// A recorded request with a merge patch (RFC 7396) applied.
std::string changed(const std::string& name, const json& patch) {
  json document = json::parse(recorded(name));
  document.merge_patch(patch);
  return document.dump();
}

TEST(Review, WorkBeyondTheLicenceIsRefusedWithReasonAndLevel) {
  Licence licence;
  const json pod = answer_to(recorded("1.20/create-pod-big.json"), licence.rules());
  EXPECT_EQ(pod["status"]["code"], 403);
  const std::string message = pod["status"]["message"];
  for (const char* part : {"Pod default/big requests 16 GPUs", "more GPUs than the licence",
                           "(L1, gate kubernetes; can be bypassed by"})
    EXPECT_NE(message.find(part), std::string::npos) << message;
  const json job = answer_to(recorded("1.20/create-job-train.json"), licence.rules());
  EXPECT_NE(job["status"]["message"].get<std::string>().find("16 GPUs in 4 pods"),
            std::string::npos);
  ASSERT_EQ(licence.asked.size(), 2U);
  EXPECT_EQ(licence.asked[0].job, "kubernetes:default/big");
  EXPECT_EQ(licence.asked[0].chips_here, 0U);
}

TEST(Review, WorkWithinItIsAllowed) {
  Licence licence;
  // The Deployment has two replicas of four GPUs.
  for (const auto& [name, gpus] : {std::pair("1.20/create-pod-small.json", "8"),
                                   std::pair("1.20/create-deployment-serve.json", "4")}) {
    const json response = answer_to(recorded(name), licence.rules());
    EXPECT_EQ(response["allowed"], true);
    EXPECT_FALSE(response.contains("status"));
    EXPECT_EQ(response["auditAnnotations"]["accelerators"], gpus);
  }
}

TEST(Review, DeletionsAndUpdatesThatRequestNoMoreAreNotChecked) {
  Licence licence;
  for (const char* name : {"1.20/delete-pod-small.json", "1.20/update-pod-small.json"})
    EXPECT_EQ(answer_to(recorded(name), licence.rules())["allowed"], true);
  const json fewer{
      {"request", {{"operation", "UPDATE"}, {"oldObject", {{"spec", {{"parallelism", 9}}}}}}}};
  json shrinks = json::parse(recorded("1.20/create-job-train.json"));
  shrinks["request"]["oldObject"] = shrinks["request"]["object"];
  shrinks.merge_patch(fewer);
  EXPECT_EQ(answer_to(shrinks.dump(), licence.rules())["allowed"], true);
  EXPECT_TRUE(licence.asked.empty());
}

TEST(Review, GrowingOrResumedObjectsAreChecked) {
  Licence licence;
  json grows = json::parse(recorded("1.20/create-job-train.json"));
  grows["request"]["operation"] = "UPDATE";
  grows["request"]["oldObject"] = grows["request"]["object"];
  grows["request"]["oldObject"]["spec"]["parallelism"] = 1;
  EXPECT_EQ(answer_to(grows.dump(), licence.rules())["allowed"], false);
  grows["request"]["oldObject"]["spec"]["parallelism"] = 4;
  EXPECT_EQ(answer_to(grows.dump(), licence.rules())["allowed"], true);
  grows["request"]["oldObject"]["spec"]["suspend"] = true;
  EXPECT_EQ(answer_to(grows.dump(), licence.rules())["allowed"], false);
}

TEST(Review, ScalingUsesTheScaledObjectsTemplate) {
  Licence licence;
  ReviewRules rules = licence.rules();
  // The API server omits a count of 0.
  const json from_zero{{"oldObject", {{"spec", {{"replicas", nullptr}}}}}};
  const std::string body = changed("1.34/update-scale-serve.json", {{"request", from_zero}});
  EXPECT_EQ(answer_to(body, rules)["allowed"], true) << "nobody to ask for the template";
  std::vector<std::string> fetched;
  rules.fetch = [&](const std::string& path) -> Outcome<std::string> {
    fetched.push_back(path);
    json object = json::parse(recorded("1.34/update-deployment-serve.json"))["request"]["object"];
    object["spec"]["template"] =
        json::parse(recorded("1.34/create-pod-big.json"))["request"]["object"];
    return object.dump();
  };
  const json response = answer_to(body, rules);
  EXPECT_EQ(response["allowed"], false);
  EXPECT_TRUE(response["status"]["message"].get<std::string>().contains("requests 16 GPUs: "));
  const std::string down = changed("1.34/update-scale-serve.json",
                                   {{"request", {{"object", {{"spec", {{"replicas", 1}}}}}}}});
  EXPECT_EQ(answer_to(down, rules)["allowed"], true);
  const std::string elsewhere =
      changed("1.34/update-scale-serve.json", {{"request", {{"name", "../../secrets/x?y"}}}});
  EXPECT_EQ(answer_to(elsewhere, rules)["allowed"], true);
  EXPECT_EQ(fetched,
            std::vector<std::string>{"/apis/apps/v1/namespaces/default/deployments/serve"});
}

TEST(Review, ExemptNamespacesAreNotChecked) {
  Licence licence;
  ReviewRules rules = licence.rules();
  rules.exempt = {"ci"};
  for (const char* space : {"kube-system", "ci"}) {
    const std::string body =
        changed("1.20/create-pod-big.json", {{"request", {{"namespace", space}}}});
    EXPECT_EQ(answer_to(body, rules)["allowed"], true);
  }
  EXPECT_TRUE(licence.asked.empty());
  EXPECT_EQ(answer_to(changed("1.20/create-pod-big.json", {{"request", {{"namespace", "cicd"}}}}),
                      rules)["allowed"],
            false);
}

TEST(Review, DryRunGetsTheSameResponseButIsNotLogged) {
  Licence licence;
  const std::string real = recorded("1.20/create-pod-big.json");
  const std::string dry = changed("1.20/create-pod-big.json", {{"request", {{"dryRun", true}}}});
  EXPECT_EQ(answer_to(real, licence.rules()), answer_to(dry, licence.rules()));
  EXPECT_FALSE(answer_review(real, licence.rules())->note.empty());
  EXPECT_TRUE(answer_review(dry, licence.rules())->note.empty());
}

TEST(Review, ObservingChipsWarn) {
  ReviewRules rules;
  rules.ask = [](const gate::JobRequest&) { return Outcome<void>(); };
  rules.foresee = [](const gate::JobRequest&) { return refuse(errc::gov_cluster, "gpu0"); };
  const json response = answer_to(recorded("1.20/create-pod-big.json"), rules);
  EXPECT_EQ(response["allowed"], true);
  ASSERT_EQ(response["warnings"].size(), 1U);
  EXPECT_LT(response["warnings"][0].get<std::string>().size(), 256U);
}

TEST(Review, ObserveModeTurnsARefusalIntoAWarning) {
  Licence licence;
  ReviewRules rules = licence.rules();
  rules.observe = true;
  const json big = answer_to(recorded("1.20/create-pod-big.json"), rules);
  EXPECT_EQ(big["allowed"], true);
  EXPECT_TRUE(big["warnings"][0].get<std::string>().contains("would refuse Pod default/big"));
  EXPECT_FALSE(answer_to(recorded("1.20/create-pod-small.json"), rules).contains("warnings"));
}

TEST(Review, UnknownLimitsAreNotARefusal) {
  ReviewRules rules;
  rules.ask = [](const gate::JobRequest&) { return refuse(errc::admission_no_limits, {}); };
  const json response = answer_to(recorded("1.20/create-pod-big.json"), rules);
  EXPECT_EQ(response["allowed"], true);
  EXPECT_TRUE(response["warnings"][0].get<std::string>().contains("limits are not known"));
}

TEST(Review, SuspendedJobIsCheckedOnlyWhenItResumes) {
  Licence licence;
  const json suspended{{"request", {{"object", {{"spec", {{"suspend", true}}}}}}}};
  const std::string body = changed("1.34/create-job-train.json", suspended);
  EXPECT_EQ(answer_to(body, licence.rules())["allowed"], true);
  EXPECT_TRUE(licence.asked.empty());
}

TEST(Review, ControlCharactersReachNoLog) {
  Licence licence;
  const std::string body =
      changed("1.20/create-pod-big.json", {{"request", {{"name", "a\nb\x1b[2J\xc2\x9b!"}}}});
  const Outcome<ReviewResponse> answer = answer_review(body, licence.rules());
  ASSERT_TRUE(answer);
  EXPECT_TRUE(std::ranges::none_of(answer->note, [](char c) { return c >= 0 && c < ' '; }));
  EXPECT_TRUE(answer->note.contains("/a?b?[2J?!")) << answer->note;
}

TEST(Review, MalformedBodiesGetAnExplanation) {
  Licence licence;
  const auto trouble = [&](const std::string& body) {
    const Outcome<ReviewResponse> answer = answer_review(body, licence.rules());
    EXPECT_FALSE(answer) << body;
    return answer ? Failure(Error{}) : answer.error();
  };
  EXPECT_EQ(trouble("").error.code, errc::json_malformed);
  EXPECT_EQ(trouble("{\"kind\":").error.code, errc::json_malformed);
  EXPECT_EQ(trouble("[]").subject, "kind");
  EXPECT_EQ(trouble("{\"kind\":\"AdmissionReview\"}").subject, "apiVersion");
  const Failure old =
      trouble(changed("1.20/create-pod-big.json", {{"apiVersion", "admission.k8s.io/v1beta1"}}));
  EXPECT_EQ(old.error.code, errc::admission_review);
  EXPECT_NE(old.detail.find("v1beta1; set admissionReviewVersions: [v1]"), std::string::npos);
  EXPECT_EQ(trouble(changed("1.20/create-pod-big.json", {{"request", nullptr}})).subject,
            "request.uid");
  EXPECT_EQ(trouble(std::string(100'000, '[')).error.code, errc::json_malformed);
}

governor::Status observing(std::uint32_t cluster_max) {
  governor::Status out;
  out.standing = governor::Standing::observing;
  out.queued.id = cluster_max == 0 ? 0 : 1;
  out.queued.cluster_max = cluster_max;
  return out;
}

TEST(ObserveOnlyCheck, PredictsWhatTheNextLicenceRefuses) {
  const gate::JobRequest request{.chips = 9, .chips_here = 0};
  const Result<void> later = foresee(observing(8), request);
  ASSERT_FALSE(later);
  EXPECT_EQ(later.error().code, errc::gov_cluster);
  EXPECT_TRUE(foresee(observing(9), request));
  EXPECT_TRUE(foresee(observing(0), request)) << "no licence, nothing to foresee";
  governor::Status limited = observing(8);
  limited.standing = governor::Standing::licensed;
  EXPECT_TRUE(foresee(limited, request)) << "that chip refuses by itself";
}

}  // namespace
}  // namespace daymark::kubernetes
