// Finds servers in a mock /proc.
#include "daymark/audit/serving/local_servers.h"

#include <algorithm>
#include <filesystem>

#include <gtest/gtest.h>
#include <stdlib.h>

#include "daymark/base/file.h"

namespace daymark::serving {
namespace {

namespace fs = std::filesystem;

class LocalServersTest : public ::testing::Test {
 protected:
  LocalServersTest() {
    std::string pattern = ::testing::TempDir() + "daymark-serving-XXXXXX";
    EXPECT_NE(::mkdtemp(pattern.data()), nullptr);
    root = pattern;
    fs::create_directories(root + "/proc/self/ns");
    fs::create_symlink("net:[1]", root + "/proc/self/ns/net");
  }

  ~LocalServersTest() override { fs::remove_all(root); }

  /// Creates a process with one listening socket. `place` has the format of /proc/net/tcp.
  void run(const std::string& id, const std::string& name, const std::string& words,
           const std::string& place) const {
    const std::string folder = root + "/proc/" + id;
    fs::create_directories(folder + "/fd");
    fs::create_directories(folder + "/net");
    fs::create_directories(folder + "/ns");
    fs::create_symlink("net:[1]", folder + "/ns/net");
    fs::create_symlink("socket:[77" + id + "]", folder + "/fd/3");
    ASSERT_TRUE(write_text(folder + "/comm", name + "\n"));
    std::string line = words;
    std::ranges::replace(line, ' ', '\0');
    ASSERT_TRUE(write_text(folder + "/cmdline", line + std::string(1, '\0')));
    const bool is_v6 = place.size() > 13;
    ASSERT_TRUE(write_text(folder + (is_v6 ? "/net/tcp6" : "/net/tcp"),
                           "  sl  local_address rem_address   st\n   0: " + place +
                               " 00000000:0000 0A 00000000:00000000 00:00000000 00000000 0 0 77" +
                               id + " 1\n"));
  }

  std::string root;
};

TEST_F(LocalServersTest, AreFoundWithTheirAddresses) {
  run("10", "tritonserver", "tritonserver --model-control-mode=explicit", "00000000:1F40");
  run("11", "vllm", "python3 vllm serve llama --port 8001", "0100007F:1F41");
  run("12", "sshd", "sshd", "00000000:0016");
  const auto found = find_servers(root);
  ASSERT_EQ(found.size(), 2U);
  EXPECT_EQ(found[0].process, "10");
  EXPECT_TRUE(found[0].is_everywhere);
  EXPECT_TRUE(found[0].command.loads_models);
  EXPECT_EQ(found[0].url, "http://127.0.0.1:8000");
  EXPECT_FALSE(found[0].has_metrics);
  EXPECT_FALSE(found[1].is_everywhere);
  EXPECT_EQ(found[1].url, "http://127.0.0.1:8001");
}

/// A server that is not reachable on this machine's loopback interface must not be queried.
TEST_F(LocalServersTest, UnreachableServerHasNoUrl) {
  run("10", "tritonserver", "tritonserver", "0A0A0A0A:1F40");
  run("11", "tritonserver", "tritonserver --http-port=9000", "00000000:1F40");
  run("12", "tritonserver", "tritonserver", "00000000:1F40");
  fs::remove(root + "/proc/12/ns/net");
  fs::create_symlink("net:[2]", root + "/proc/12/ns/net");
  const auto found = find_servers(root);
  ASSERT_EQ(found.size(), 3U);
  for (const LocalServer& one : found)
    EXPECT_EQ(one.url, "") << one.process;
}

TEST_F(LocalServersTest, Ipv6UsesItsOwnLoopbackAddress) {
  run("10", "tritonserver", "tritonserver", "00000000000000000000000000000000:1F40");
  run("11", "tritonserver", "tritonserver", "00000000000000000000000001000000:1F40");
  const auto found = find_servers(root);
  ASSERT_EQ(found.size(), 2U);
  EXPECT_EQ(found[0].url, "http://[::1]:8000");
  EXPECT_TRUE(found[0].is_everywhere);
  EXPECT_EQ(found[1].url, "http://[::1]:8000");
  EXPECT_FALSE(found[1].is_everywhere);
}

}  // namespace
}  // namespace daymark::serving
