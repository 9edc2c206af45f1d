#include "daymark/audit/serving/triton.h"

#include <gtest/gtest.h>

#include "daymark/audit/serving/errors.h"
#include "daymark/audit/serving/server_testing.h"

namespace daymark::serving {
namespace {

using Names = std::vector<std::string>;

/// The responses follow docs/protocol in Triton's repository.
class TritonTest : public ::testing::Test {
 protected:
  TritonTest() {
    server.put("/v2", R"({"name":"triton","version":"2.59.0","extensions":["model_repository",
                          "system_shared_memory"]})");
    server.put("/v2/repository/index", R"([{"name":"llama","version":"1","state":"READY"},
                                           {"name":"a b/c","version":"1","state":"READY"},
                                           {"name":"old","state":"UNAVAILABLE"}])");
    server.put("/v2/models/llama/config", R"({"name":"llama","backend":"python"})");
    server.put("/v2/models/a%20b%2Fc/config", R"({"platform":"tensorrt_plan","backend":""})");
    server.put("/v2/systemsharedmemory/status", "[]");
    server.put("/v2/cudasharedmemory/status", "[]");
  }

  [[nodiscard]] ServerReport look(const LocalServer* here = nullptr) {
    return inspect_triton(server.client(), here);
  }

  testing::FakeServer server;
};

TEST_F(TritonTest, ReportsVersionModelsAndBackends) {
  const ServerReport report = look();
  EXPECT_FALSE(report.problem);
  EXPECT_EQ(report.version, "2.59.0");
  ASSERT_EQ(report.models.size(), 3U);
  EXPECT_EQ(report.models[0].backend, "python");
  EXPECT_EQ(report.models[1].backend, "tensorrt_plan");
  EXPECT_EQ(report.models[2].backend, "") << "what isn't loaded is not asked about";
  EXPECT_EQ(testing::names_of(report), (Names{"note serving_repository", "note serving_python"}));
  EXPECT_EQ(report.findings[1].detail, "llama");
  EXPECT_EQ(server.asked.size(), 6U);
}

TEST_F(TritonTest, ModelControlModeIsReported) {
  LocalServer here{"10", {}, true, "http://127.0.0.1:8000", true};
  EXPECT_EQ(testing::names_of(look(&here)),
            (Names{"note serving_python", "note serving_metrics", "open serving_everywhere"}));
  here.is_everywhere = false;
  here.has_metrics = false;
  here.command.loads_models = true;
  EXPECT_EQ(testing::names_of(look(&here)), (Names{"open serving_loads", "note serving_python"}));
  here.command.keeps_repository = true;
  EXPECT_EQ(testing::names_of(look(&here)), Names{"note serving_python"});
}

TEST_F(TritonTest, ARestrictedRepositoryIsClosed) {
  server.put("/v2/repository/index", R"({"error":"This API is restricted"})", 403);
  const ServerReport report = look();
  EXPECT_FALSE(report.problem);
  EXPECT_TRUE(report.findings.empty());
}

TEST_F(TritonTest, SharedMemoryOfOthersIsOpen) {
  server.put("/v2/systemsharedmemory/status",
             R"([{"name":"input\u001b[2J","key":"/in","offset":0,"byte_size":64}])");
  const ServerReport report = look();
  EXPECT_TRUE(report.is_open());
  EXPECT_EQ(report.findings.back().what, errc::serving_memory);
  EXPECT_EQ(report.findings.back().detail, "input?[2J") << "nothing steers the terminal";
}

TEST_F(TritonTest, AnotherServerIsNamed) {
  server.put("/v2", R"({"name":"OpenVINO Model Server","version":"2026.1","extensions":[]})");
  ServerReport report = look();
  ASSERT_TRUE(report.problem);
  EXPECT_EQ(report.problem->error.code, errc::serving_not_triton);
  server.put("/v2", "<html>");
  report = look();
  EXPECT_EQ(report.problem->error.code, errc::serving_answer);
  EXPECT_EQ(server.asked.size(), 2U) << "nothing else was asked";
}

TEST_F(TritonTest, ARedirectIsNotFollowed) {
  server.answers["/v2"] = {302, "text/plain", "", {{"Location", "http://192.0.2.1/v2"}}};
  const ServerReport report = look();
  ASSERT_TRUE(report.problem);
  EXPECT_EQ(report.problem->error.code, errc::serving_redirect);
  EXPECT_EQ(report.problem->detail, "http://192.0.2.1/v2");
  EXPECT_EQ(server.asked, Names{"/v2"});
}

TEST_F(TritonTest, TimeoutEndsTheAudit) {
  server.timeout_path = "/v2/models/llama/config";
  const ServerReport report = look();
  ASSERT_TRUE(report.problem);
  EXPECT_EQ(report.problem->error.code, errc::net_timeout);
  EXPECT_EQ(report.models.size(), 3U) << "what was told is kept";
  EXPECT_EQ(server.asked.back(), server.timeout_path);
}

TEST_F(TritonTest, MalformedIndexIsReported) {
  server.put("/v2/repository/index", R"({"models":[]})");
  EXPECT_EQ(look().problem->error.code, errc::serving_answer);
  server.put("/v2/repository/index", R"([{"version":"1"}])");
  EXPECT_EQ(look().problem->error.code, errc::serving_answer);
}

}  // namespace
}  // namespace daymark::serving
