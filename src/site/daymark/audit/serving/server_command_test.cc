#include "daymark/audit/serving/server_command.h"

#include <gtest/gtest.h>

namespace daymark::serving {
namespace {

/// Formats arguments like /proc/PID/cmdline.
std::string command_line(const std::vector<std::string>& words) {
  std::string out;
  for (const std::string& word : words)
    out.append(word).push_back('\0');
  return out;
}

std::optional<ServerCommand> parsed(std::string_view name, const std::vector<std::string>& words) {
  return parse_server_command(name, command_line(words));
}

TEST(ServerCommands, OfTriton) {
  const auto plain = parsed("tritonserver", {"tritonserver", "--model-repository=/models"});
  ASSERT_TRUE(plain);
  EXPECT_EQ(plain->kind, ServerKind::triton);
  EXPECT_EQ(plain->port, 8000);
  EXPECT_EQ(plain->metrics_port, 8002);
  EXPECT_EQ(parsed("tritonserver", {"tritonserver", "--allow-metrics=false"})->metrics_port, 0);
  EXPECT_FALSE(plain->loads_models || plain->polls_repository || plain->keeps_repository);
  const auto open = parsed(
      "tritonserver", {"tritonserver", "--model-control-mode=explicit", "--http-port", "8123"});
  EXPECT_TRUE(open->loads_models);
  EXPECT_EQ(open->port, 8123);
  const auto kept =
      parsed("tritonserver", {"tritonserver", "--model-control-mode", "poll",
                              "--http-restricted-api=model-repository,logging:key=secret"});
  EXPECT_TRUE(kept->polls_repository && kept->keeps_repository);
}

TEST(ServerCommands, OfVllm) {
  const auto script = parsed("vllm", {"/usr/bin/python3", "/opt/bin/vllm", "serve", "llama",
                                      "--port=9", "--port", "8001"});
  ASSERT_TRUE(script);
  EXPECT_EQ(script->kind, ServerKind::vllm);
  EXPECT_EQ(script->port, 8001) << "the last one counts";
  EXPECT_TRUE(parsed("python3", {"python3", "-m", "vllm.entrypoints.openai.api_server"}));
}

TEST(ServerCommands, OfOthers) {
  EXPECT_FALSE(parsed("vllm", {"python3", "/opt/bin/vllm", "bench"}));
  EXPECT_FALSE(parsed("python3", {"python3", "serve.py", "vllm"}));
  EXPECT_FALSE(parsed("python3", {"python3", "-m"}));
  EXPECT_FALSE(parsed("grep", {"grep", "tritonserver"}));
  EXPECT_FALSE(parse_server_command("", ""));
  EXPECT_EQ(parsed("tritonserver", {"tritonserver", "--http-port=many"})->port, 8000);
  EXPECT_EQ(parsed("tritonserver", {"tritonserver", "--http-port"})->port, 8000);
}

}  // namespace
}  // namespace daymark::serving
