#include "daymark/audit/serving/inspect.h"

#include <gtest/gtest.h>

#include "daymark/audit/serving/errors.h"
#include "daymark/audit/serving/server_testing.h"

namespace daymark::serving {
namespace {

LocalServer local_vllm(std::string process, std::uint16_t port, std::string url) {
  return {std::move(process), {ServerKind::vllm, port}, false, std::move(url), false};
}

TEST(InspectServers, NamedServerIsMatchedWithItsProcessByKindAndLoopbackPort) {
  testing::FakeServer server;
  const std::vector local{local_vllm("10", 8000, ""), local_vllm("11", 8001, "http://[::1]:8001"),
                          local_vllm("12", 8000, "http://127.0.0.1:8000")};
  std::vector<NamedServer> named(3, {ServerKind::vllm, server.client()});
  named[1].kind = ServerKind::triton;
  named[2].client.url = "http://192.0.2.1:8000";

  const auto reports = inspect_named(named, local);
  ASSERT_EQ(reports.size(), 3U);
  EXPECT_EQ(reports[0].process, "12");
  EXPECT_EQ(reports[1].kind, ServerKind::triton);
  EXPECT_EQ(reports[1].process, "");
  EXPECT_EQ(reports[2].process, "");
}

TEST(InspectServers, LocalServerIsQueriedOnlyOnLoopback) {
  testing::FakeServer server;
  server.put("/version", R"({"version":"0.11.0"})");
  const std::vector local{local_vllm("10", 8000, ""), local_vllm("11", 8001, "http://[::1]:8001")};
  std::vector<std::string> contacted;
  const auto reports = inspect_local(local, [&](const std::string& url) {
    contacted.push_back(url);
    return server.client();
  });

  EXPECT_EQ(contacted, std::vector<std::string>{"http://[::1]:8001"});
  ASSERT_EQ(reports.size(), 2U);
  EXPECT_EQ(reports[0].problem.value().error.code, errc::serving_unasked);
  EXPECT_EQ(reports[1].version, "0.11.0");
}

}  // namespace
}  // namespace daymark::serving
