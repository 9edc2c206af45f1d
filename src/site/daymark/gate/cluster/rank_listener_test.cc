#include "daymark/gate/cluster/rank_listener.h"

#include <cstring>
#include <mutex>
#include <thread>

#include <gtest/gtest.h>
#include <sys/socket.h>
#include <sys/un.h>

#include "daymark/cluster/errors.h"
#include "daymark/net/descriptor.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::cluster {

namespace {

/// A process that is connected to the listener.
class TestRank {
 public:
  explicit TestRank(const std::string& path)
      : socket_(::socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0)) {
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    std::memcpy(&address.sun_path, path.data(), path.size());
    EXPECT_EQ(
        0, ::connect(socket_.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address));
  }

  [[nodiscard]] std::string say(const std::string& text) {
    EXPECT_GT(::send(socket_.get(), text.data(), text.size(), 0), 0);
    std::array<char, 512> answer{};
    const ssize_t got = ::recv(socket_.get(), answer.data(), answer.size(), 0);
    return {answer.data(), static_cast<std::size_t>(std::max<ssize_t>(got, 0))};
  }

 private:
  net::Descriptor socket_;
};

class RankListenerTest : public ::testing::Test {
 protected:
  RankListenerTest() {
    auto opened = RankListener::listen(
        {path, minutes(1), Millis{20}},
        [this](const std::string& job, const HostRanks& ranks) { return take(job, ranks); });
    EXPECT_TRUE(opened);
    listener = std::make_unique<RankListener>(*std::move(opened));
    serving = std::jthread([this] { listener->run(); });
  }

  void TearDown() override {
    listener->stop();
    serving.join();
  }

  Outcome<void> take(const std::string& job, const HostRanks& ranks) {
    const std::lock_guard lock(mutex);
    if (std::max(ranks.here, ranks.largest) > 8) return refuse(errc::pod_sum, job);
    told[job] = ranks;
    ++questions;
    return {};
  }

  [[nodiscard]] HostRanks of(const std::string& job) {
    const std::lock_guard lock(mutex);
    return told[job];
  }

  [[nodiscard]] bool becomes(const std::string& job, const HostRanks& ranks) {
    for (int tries = 0; tries < 1000 && of(job) != ranks; ++tries)
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
    return of(job) == ranks;
  }

  tlog::testing::TemporaryFolder directory;
  std::string path = directory.path() + "/ranks";
  std::mutex mutex;
  std::map<std::string, HostRanks> told;
  int questions = 0;
  std::unique_ptr<RankListener> listener;
  std::jthread serving;
};

TEST_F(RankListenerTest, ProcessesOfAJobAddUpUntilTheyAreGone) {
  auto first = std::make_unique<TestRank>(path);
  EXPECT_EQ(first->say("1 4 1 a"), "ok");
  TestRank second(path);
  EXPECT_EQ(second.say("1 2 2 a"), "ok");
  EXPECT_EQ(of("a"), (HostRanks{3, 4}));
  EXPECT_EQ(second.say("1 2 2 a"), "ok") << "the same again";
  first.reset();
  EXPECT_TRUE(becomes("a", {2, 2}));
}

TEST_F(RankListenerTest, RefusedRankDoesNotCount) {
  TestRank first(path);
  EXPECT_EQ(first.say("1 8 8 a"), "ok");
  TestRank second(path);
  const std::string refusal = second.say("1 1 1 a");
  EXPECT_TRUE(refusal.starts_with("no a: All jobs together")) << refusal;
  EXPECT_TRUE(refusal.contains("gate nccl")) << refusal;
  EXPECT_EQ(of("a"), (HostRanks{8, 8}));
  EXPECT_EQ(second.say("1 1 1 b"), "ok") << "it may do something else";
}

TEST_F(RankListenerTest, MalformedMessageIsRefusedAndHarmless) {
  TestRank rank(path);
  for (const char* bad : {"x", "1 2 3 a", "2 8 1 a", "1 8 0 a", "1 8 1 ", "1 8 1 a\nb", "1 8 1",
                          "1 99999999999 1 a", "1 -8 1 a"})
    EXPECT_TRUE(rank.say(bad).starts_with("no ")) << bad;
  EXPECT_EQ(rank.say("1 8 1 a b"), "ok");
  EXPECT_EQ(of("a b"), (HostRanks{1, 8}));
  const auto second =
      RankListener::listen({path}, [](const auto&, const auto&) -> Outcome<void> { return {}; });
  EXPECT_FALSE(second) << "the door is taken";
}

}  // namespace

}  // namespace daymark::cluster
