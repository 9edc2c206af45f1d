#include "daymark/gate/kubernetes/kueue_controller.h"

#include <map>

#include <gtest/gtest.h>

#include "daymark/gate/admission_errors.h"
#include "daymark/gate/kubernetes/kueue_testing.h"
#include "daymark/governor/errors.h"
#include "daymark/net/errors.h"

namespace daymark::kubernetes {
namespace {

/// A mock API server that returns prepared responses and records what was applied.
struct ScriptedCluster {
  std::map<std::string, net::HttpResponse> answers;  ///< Keyed by the path without its query.
  std::vector<std::string> watches;                  ///< The events of each watch.
  std::vector<std::string> watched;                  ///< Where each watch started.
  std::map<std::string, json> applied;
  unsigned apply_status = 200;

  ScriptedCluster() {
    put("/apis/kueue.x-k8s.io",
        {{"versions", {{{"version", "v1beta1"}}, {{"version", "v1beta2"}}}}});
    put(base + "admissionchecks/daymark",
        {{"metadata", {{"name", "daymark"}}}, {"spec", {{"controllerName", "daymark/gate"}}}});
    list({});
  }

  void put(const std::string& path, const json& document) {
    answers[path] = net::json_response(200, document.dump());
  }

  void list(const std::vector<json>& workloads) {
    put(base + "workloads", {{"metadata", {{"resourceVersion", "100"}}}, {"items", workloads}});
  }

  [[nodiscard]] ApiClient calls() {
    const auto bare = [](const std::string& path) { return path.substr(0, path.find('?')); };
    ApiClient out;
    out.get = [this, bare](const std::string& path) -> ApiClient::Answer {
      const auto found = answers.find(bare(path));
      return found == answers.end() ? net::text_response(404, "none") : found->second;
    };
    out.apply = [this, bare](const std::string& path,
                             const std::string& object) -> ApiClient::Answer {
      if (apply_status == 200) applied[bare(path)] = json::parse(object)["status"];
      return net::json_response(apply_status, "{}");
    };
    out.watch = [this](const std::string& path, const auto& take) -> ApiClient::Answer {
      const std::size_t at = path.find("resourceVersion=");
      watched.push_back(path.substr(at + 16, path.find('&', at) - at - 16));
      const std::string said = watched.size() <= watches.size() ? watches[watched.size() - 1] : "";
      // Chunks may end in the middle of a line.
      for (std::size_t i = 0; i < said.size(); i += 7)
        if (!take(std::string_view(said).substr(i, 7))) break;
      return net::json_response(200, "");
    };
    return out;
  }

  [[nodiscard]] std::string state_of(const std::string& name) const {
    const auto found = applied.find(base + "namespaces/default/workloads/" + name + "/status");
    if (found == applied.end()) return "";
    return found->second["admissionChecks"][0]["state"];
  }

  static inline const std::string base = "/apis/kueue.x-k8s.io/v1beta2/";
};

std::string event(const char* type, json object, const char* version = "101") {
  object["metadata"]["resourceVersion"] = version;
  return json{{"type", type}, {"object", std::move(object)}}.dump() + "\n";
}

class KueueControllerTest : public ::testing::Test {
 protected:
  KueueController controller() {
    KueueOptions options;
    options.ask = [this](const gate::JobRequest& request) -> Outcome<void> {
      if (!reachable) return refuse(errc::net_unreachable, "gpu0");
      return request.chips > 8 ? refuse(errc::gov_cluster, "gpu0") : Outcome<void>();
    };
    return {std::move(options), cluster.calls(), clock};
  }

  ScriptedCluster cluster;
  SystemClock clock;
  bool reachable = true;
};

TEST_F(KueueControllerTest, DecidesWhatIsListedAndWhatComes) {
  cluster.list({workload_of("small", 2, 4), workload_of("big", 4, 4)});
  cluster.watches = {event("ADDED", workload_of("later", 1, 1)) +
                     event("BOOKMARK", json::object(), "150")};
  KueueController one = controller();
  ASSERT_TRUE(one.pass());
  EXPECT_EQ(cluster.state_of("small"), "Ready");
  EXPECT_EQ(cluster.state_of("big"), "Rejected");
  EXPECT_EQ(cluster.state_of("later"), "Ready");
  const json check = cluster.applied[ScriptedCluster::base + "admissionchecks/daymark/status"];
  EXPECT_EQ(check["conditions"][0]["type"], "Active");
  ASSERT_TRUE(one.pass());
  EXPECT_EQ(cluster.watched, (std::vector<std::string>{"100", "150"}));
}

TEST_F(KueueControllerTest, ListsAgainWhenItsResourceVersionExpires) {
  cluster.watches = {"{\"type\":\"ERROR\",\"object\":{\"kind\":\"Status\",\"code\":410}}\n"};
  KueueController one = controller();
  ASSERT_TRUE(one.pass());
  cluster.list({workload_of("missed", 1, 1)});
  ASSERT_TRUE(one.pass());
  EXPECT_EQ(cluster.state_of("missed"), "Ready");
}

TEST_F(KueueControllerTest, UndecidedWorkloadIsRetried) {
  const json workload = workload_of("train", 1, 1);
  cluster.list({workload});
  cluster.put(ScriptedCluster::base + "namespaces/default/workloads/train", workload);
  reachable = false;
  KueueController one = controller();
  ASSERT_TRUE(one.pass());
  EXPECT_EQ(cluster.state_of("train"), "Pending");
  reachable = true;
  ASSERT_TRUE(one.pass());
  EXPECT_EQ(cluster.state_of("train"), "Ready");
}

TEST_F(KueueControllerTest, ClaimsCountAndOneThatCannotBeReadIsRetried) {
  json workload = workload_of("train", 4, 0);
  workload["spec"]["podSets"][0]["template"]["spec"]["resourceClaims"] = {
      {{"name", "gpus"}, {"resourceClaimTemplateName", "four"}}};
  cluster.list({workload});
  cluster.put(ScriptedCluster::base + "namespaces/default/workloads/train", workload);
  const std::string path =
      "/apis/resource.k8s.io/v1/namespaces/default/resourceclaimtemplates/four";
  cluster.answers[path] = net::text_response(503, "busy");
  KueueController one = controller();
  ASSERT_TRUE(one.pass());
  EXPECT_EQ(cluster.state_of("train"), "Pending");
  cluster.put(path, json::parse(R"({"spec": {"spec": {"devices": {"requests": [
      {"name": "gpus", "exactly": {"deviceClassName": "gpu.nvidia.com", "count": 4}}]}}}})"));
  ASSERT_TRUE(one.pass());
  EXPECT_EQ(cluster.state_of("train"), "Rejected");
}

TEST_F(KueueControllerTest, ConflictIsIgnoredButRefusalIsAnError) {
  cluster.list({workload_of("train", 1, 1)});
  cluster.answers.at(ScriptedCluster::base + "admissionchecks/daymark") = net::json_response(
      200, R"({"metadata": {"name": "daymark"}, "spec": {"controllerName": "daymark/gate"},
               "status": {"conditions": [{"type": "Active", "status": "True"}]}})");
  cluster.apply_status = 409;
  EXPECT_TRUE(controller().pass());
  cluster.apply_status = 403;
  const Outcome<void> passed = controller().pass();
  ASSERT_FALSE(passed);
  EXPECT_EQ(passed.error().error.code, errc::admission_api);
}

TEST_F(KueueControllerTest, MalformedWorkloadDoesNotBlockOthers) {
  json bad = workload_of("bad", 1, 1);
  bad["spec"]["podSets"][0]["template"]["spec"]["containers"][0]["resources"]["requests"]
     ["nvidia.com/gpu"] = "x";
  cluster.list({bad, workload_of("good", 1, 1)});
  ASSERT_TRUE(controller().pass());
  EXPECT_EQ(cluster.state_of("bad"), "");
  EXPECT_EQ(cluster.state_of("good"), "Ready");
}

TEST_F(KueueControllerTest, ExemptNamespacesAreReady) {
  json free = workload_of("big", 4, 4);
  free["metadata"]["namespace"] = "free";
  cluster.list({free});
  KueueOptions options;
  options.exempt = {"free"};
  options.ask = [](const gate::JobRequest& /*request*/) {
    return refuse(errc::gov_cluster, "gpu0");
  };
  ASSERT_TRUE(KueueController(std::move(options), cluster.calls(), clock).pass());
  const json& told =
      cluster.applied[ScriptedCluster::base + "namespaces/free/workloads/big/status"];
  EXPECT_EQ(told["admissionChecks"][0]["state"], "Ready");
}

TEST_F(KueueControllerTest, ObserveModeHoldsNothingBack) {
  cluster.list({workload_of("big", 4, 4)});
  for (const Errc why : std::to_array<Errc>({errc::gov_cluster, errc::net_unreachable})) {
    KueueOptions options;
    options.observe = true;
    options.ask = [why](const gate::JobRequest& /*request*/) { return refuse(why, "gpu0"); };
    cluster.applied.clear();
    ASSERT_TRUE(KueueController(std::move(options), cluster.calls(), clock).pass());
    EXPECT_EQ(cluster.state_of("big"), "Ready");
    EXPECT_TRUE(json(cluster.applied).dump().contains("otherwise this check would be"));
  }
}

TEST_F(KueueControllerTest, MissingPartsAreNamed) {
  cluster.answers.erase(ScriptedCluster::base + "admissionchecks/daymark");
  EXPECT_EQ(controller().pass().error().error.code, errc::admission_check);
  cluster.answers.erase("/apis/kueue.x-k8s.io");
  EXPECT_EQ(controller().pass().error().error.code, errc::admission_kueue);
}

}  // namespace
}  // namespace daymark::kubernetes
