// A head node, which has no GPUs, and a quota service on a socket in its installation directory.
#include "daymark/gate/cluster/local_host.h"

#include <filesystem>
#include <thread>

#include <gtest/gtest.h>
#include <unistd.h>

#include "daymark/agent/agent.h"
#include "daymark/base/error_table.h"
#include "daymark/base/file.h"
#include "daymark/base/manual_clock.h"
#include "daymark/cluster/errors.h"
#include "daymark/crypto/random.h"
#include "daymark/gate/cluster/quota_settings.h"
#include "daymark/gate/cluster/request_handler.h"
#include "daymark/governor/errors.h"
#include "daymark/net/unix_socket.h"
#include "daymark/node/installation/state_files.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::cluster {
namespace {

template <class T>
std::string_view result_name(const Outcome<T>& result) {
  return result ? "ok" : entry_of(result.error().error.code).name;
}

class LocalHostTest : public ::testing::Test {
 protected:
  void TearDown() override { stop_service(); }

  void start_service() {
    net::FrameServerOptions options;
    options.path = socket;
    server.emplace(net::FrameServer::listen(std::move(options), [this](ByteView request) {
                     return handler.answer(request, AccessRight::change);
                   }).value());
    serving = std::jthread([this] { server->run(); });
  }

  void stop_service() {
    if (server) server->stop();
    serving = {};
    server.reset();
  }

  void start_and_select() {
    start_service();
    ASSERT_EQ(result_name(select_quota_service(home, {socket})), "ok");
  }

  [[nodiscard]] Outcome<std::optional<SignedAllocation>> request(std::uint32_t chips) const {
    return request_allocation(home, {.job = "slurm:1", .chips = chips}, {}, clock);
  }

  tlog::testing::TemporaryFolder temporary;
  std::string home = temporary.path();
  std::string socket = default_service_directory(home) + "/socket";
  std::shared_ptr<ManualClock> clock = std::make_shared<ManualClock>();
  crypto::SeededRandom random{1};
  QuotaService service =
      QuotaService::open(default_service_directory(home), *clock, random).value();
  RequestHandler handler{service};
  std::optional<net::FrameServer> server;
  std::jthread serving;
};

TEST_F(LocalHostTest, OnlyAServiceThatRespondsCanBeSelected) {
  EXPECT_EQ(result_name(select_quota_service(home, {socket})), "pod_silent");
  EXPECT_FALSE(read_quota_settings(home).value());
  start_service();
  ASSERT_TRUE(select_quota_service(home, {home + "/x/../pods/socket", "", {"", "ab"}, true}));
  const QuotaSettings stored = read_quota_settings(home).value().value();
  EXPECT_EQ(stored.address, socket);
  EXPECT_EQ(stored.trust.pin, "ab");
  EXPECT_TRUE(stored.insecure_cleartext);
  ASSERT_TRUE(clear_quota_settings(home));
  EXPECT_FALSE(configured_client(home).value());
}

TEST_F(LocalHostTest, MalformedSettingsNameTheField) {
  for (const auto& [text, field] : {std::pair{"{}", "\"at\""}, std::pair{R"({"at": ""})", "\"at\""},
                                    std::pair{R"({"at": "/s", "tls_pin": 7})", "\"tls_pin\""}}) {
    ASSERT_TRUE(write_text(home + "/pods.json", text));
    const auto read = read_quota_settings(home);
    ASSERT_EQ(result_name(read), "json_malformed") << text;
    EXPECT_TRUE(read.error().detail.contains(field)) << read.error().detail;
  }
}

TEST_F(LocalHostTest, CommandsFindALocalServiceButGatesNeedItSelected) {
  EXPECT_EQ(result_name(request(4)), "pod_nowhere");
  start_service();
  EXPECT_EQ(request(4).value().value().place.chips, 4U);
  EXPECT_EQ(result_name(local_job_check(home, clock)), "usage_wrong");
}

TEST_F(LocalHostTest, HeadNodeChecksJobsAgainstTheLimitThatHostsReported) {
  ASSERT_TRUE(service.allocate({"other", 6, hours(1), {8}}));
  start_and_select();
  const gate::JobCheck check = local_job_check(home, clock).value();
  EXPECT_EQ(result_name(check({.chips = 2, .chips_here = 0})), "ok");
  EXPECT_EQ(result_name(check({.chips = 3, .chips_here = 0})), "pod_sum");
  EXPECT_EQ(result_name(request(3)), "pod_sum");
}

TEST_F(LocalHostTest, JobsStartWithoutAnAllocationOnlyForTheNoticePeriodOfEachOutage) {
  start_and_select();
  stop_service();
  EXPECT_FALSE(request(4).value()) << "permitted, but no allocation";
  clock->advance(days(3));
  end_outage_if_recovered(home, *clock);
  EXPECT_EQ(result_name(request(4)), "pod_silent");
  start_service();
  end_outage_if_recovered(home, *clock);
  stop_service();
  EXPECT_EQ(result_name(request(4)), "ok") << "this is a new outage";
}

TEST_F(LocalHostTest, CounterReportsJobsToTheConfiguredService) {
  EXPECT_FALSE(JobCounter::open(home, "gate", *clock).value()->has_quota_service());
  start_and_select();
  const auto counter = JobCounter::open(home, "gate", *clock).value();
  EXPECT_FALSE(counter->has_gpus());
  ASSERT_TRUE(counter->count("slurm:1", {2, 2}));
  EXPECT_EQ(configured_client(home).value()->list().value().at(0).chips, 2U);
}

TEST_F(LocalHostTest, AbsentGpusHaveAGovernorButNoClient) {
  const installation::Directory directory(home);
  installation::Context context;
  context.chips = {{"gpu0", "00", directory.socket("gpu0")},
                   {"gpu1", "01", directory.socket("gpu1")}};
  agent::AgentState absent;
  absent.absent = true;
  ASSERT_TRUE(make_folder(directory.client()) && make_folder(directory.chip("gpu1")));
  ASSERT_TRUE(write_text(directory.context(), print_context(context)));
  ASSERT_TRUE(write_text(directory.state("gpu1"), agent::agent_state_json(absent)));
  EXPECT_EQ(local_governors(home).value().at(1).state_file, directory.state("gpu1"));
  EXPECT_EQ(LocalGpus::open(home).value().list().size(), 1U);
}

TEST_F(LocalHostTest, ListenersOwnJobDoesNotNameAPeer) {
  const auto put_in_job = [&](int pid, const std::string& job) {
    const std::string directory = home + "/" + std::to_string(pid);
    ASSERT_TRUE(make_folder(directory));
    ASSERT_TRUE(write_text(directory + "/cgroup", "3:devices:/slurm/uid_0/job_" + job + "\n"));
  };
  const int own = ::getpid();
  put_in_job(own, "7");
  put_in_job(own + 1, "7");
  put_in_job(own + 2, "8");
  EXPECT_EQ(job_of_peer(own + 1, home), "");
  EXPECT_EQ(job_of_peer(own + 2, home), "slurm:8");
}

TEST(AllocationRefusal, ExcludesErrorsThatDecideNothing) {
  EXPECT_TRUE(is_allocation_refusal(errc::pod_sum));
  EXPECT_TRUE(is_allocation_refusal(errc::gov_suspended));
  EXPECT_FALSE(is_allocation_refusal(errc::pod_silent));
  EXPECT_FALSE(is_allocation_refusal(errc::pod_wish));
}

}  // namespace
}  // namespace daymark::cluster
