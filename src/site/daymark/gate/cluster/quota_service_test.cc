#include "daymark/gate/cluster/quota_service.h"

#include <filesystem>

#include <gtest/gtest.h>

#include "daymark/base/error_table.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/manual_clock.h"
#include "daymark/cbor/encode.h"
#include "daymark/cluster/errors.h"
#include "daymark/cluster/log_verifier.h"
#include "daymark/crypto/random.h"
#include "daymark/gate/cluster/allocation_files.h"
#include "daymark/gate/cluster/outage_tracker.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::cluster {

namespace {

constexpr ClusterLimit licence{384};

class QuotaServiceTest : public ::testing::Test {
 protected:
  QuotaServiceTest() { restart(); }

  void restart() {
    pods.reset();
    auto opened = QuotaService::open(directory.path(), clock, random, limits);
    ASSERT_TRUE(opened) << describe(opened.error());
    pods = std::make_unique<QuotaService>(*std::move(opened));
  }

  [[nodiscard]] std::string_view open(const std::string& job, std::uint32_t chips,
                                      const ClusterLimit& bound = licence) {
    const auto place = pods->allocate({job, chips, hours(1), bound});
    return place ? "ok" : entry_of(place.error().error.code).name;
  }

  [[nodiscard]] std::string_view count(const std::string& job, const std::string& host,
                                       const HostRanks& ranks,
                                       const ClusterLimit& bound = licence) {
    const auto done = pods->count({job, host, ranks, bound});
    return done ? "ok" : entry_of(done.error().error.code).name;
  }

  [[nodiscard]] std::uint32_t sum() { return pods->sum("").others; }

  [[nodiscard]] Verification verification() {
    const auto record = export_pods(directory.path(), true);
    EXPECT_TRUE(record) << describe(record.error());
    const auto out = cluster::judge(*record, {.cluster = 384});
    EXPECT_TRUE(out) << entry_of(out.error().code).name;
    return *out;
  }

  tlog::testing::TemporaryFolder directory;
  ManualClock clock{UnixMillis{1'796'083'200'000}};
  crypto::SeededRandom random{3};
  CredentialLimits limits;
  std::unique_ptr<QuotaService> pods;
};

TEST_F(QuotaServiceTest, FortyEightJobsOfEightFillTheLimit) {
  for (int job = 0; job < 48; ++job)
    ASSERT_EQ(open("job " + std::to_string(job), 8), "ok");
  EXPECT_EQ(open("one more", 1), "pod_sum");
  EXPECT_EQ(sum(), 384U);
  ASSERT_TRUE(pods->close("job 7"));
  EXPECT_EQ(open("one more", 9), "pod_sum");
  EXPECT_EQ(open("one more", 8), "ok");
  const Verification out = verification();
  EXPECT_TRUE(out.findings.empty());
  EXPECT_EQ(out.most, 384U);
  EXPECT_EQ(out.pods.size(), 49U);
}

TEST_F(QuotaServiceTest, HostsOfOneJobShareItsAllocation) {
  const auto first = pods->allocate({"a", 16, hours(1), licence});
  const auto second = pods->allocate({"a", 16, hours(1), licence});
  ASSERT_TRUE(first && second);
  EXPECT_EQ(first->job, second->job);
  EXPECT_TRUE(first->is_new);
  EXPECT_FALSE(second->is_new);
  EXPECT_EQ(sum(), 16U);
  EXPECT_EQ(open("a", 17), "pod_other_size");
  EXPECT_EQ(open("a", 16, {8}), "pod_sum") << "this host's chips allow fewer";
}

TEST_F(QuotaServiceTest, AcknowledgedChangesSurviveARestart) {
  ASSERT_EQ(open("a", 380), "ok");
  const JobId job = pods->list().front().id;
  restart();
  ASSERT_EQ(pods->list().size(), 1U);
  EXPECT_EQ(pods->list().front().id, job);
  EXPECT_EQ(open("b", 5), "pod_sum");
  EXPECT_TRUE(pods->close("a"));
  restart();
  EXPECT_TRUE(pods->list().empty());
  EXPECT_EQ(open("b", 384), "ok");
}

TEST_F(QuotaServiceTest, ReadsAVersionOneAllocationFile) {
  ASSERT_EQ(open("a", 380), "ok");
  const JobId job = pods->list().front().id;
  const StoredAllocation kept = load_allocation(directory.path(), job).value();
  const std::vector<Byte> first = cbor::encode([&](cbor::Writer& out) {
    out.open_array(4);
    out.put_unsigned(1);
    out.put_unsigned(static_cast<std::uint64_t>(kept.until.value));
    out.put_bool(false);
    cluster::put_opening(out, kept.opening);
  });
  ASSERT_TRUE(write_file(directory.path() + "/pods/" + to_hex(job.view()), first));
  restart();
  EXPECT_EQ(open("b", 5), "pod_sum");
  EXPECT_TRUE(pods->close("a", {}, {"host", false, 64})) << "its opener is not known";
}

TEST_F(QuotaServiceTest, AllocationsExpireUnlessRenewed) {
  ASSERT_EQ(open("a", 384), "ok");
  clock.advance(minutes(50));
  ASSERT_TRUE(pods->renew("a", hours(1)));
  clock.advance(minutes(50));
  EXPECT_EQ(open("b", 1), "pod_sum");
  clock.advance(minutes(11));
  EXPECT_EQ(open("b", 1), "ok");
  EXPECT_EQ(pods->renew("a", hours(1)).error().error.code, errc::pod_unknown);
  EXPECT_TRUE(verification().findings.empty());
}

TEST_F(QuotaServiceTest, SettingTheClockExpiresNothing) {
  ASSERT_EQ(open("a", 384), "ok");
  clock.set_skew(days(2));
  EXPECT_EQ(open("b", 1), "pod_sum");
}

TEST_F(QuotaServiceTest, HostsCanRenewWhatExpiredDuringDowntime) {
  ASSERT_EQ(open("a", 384), "ok");
  pods.reset();
  clock.advance(days(1));
  restart();
  EXPECT_EQ(open("b", 1), "pod_sum");
  EXPECT_TRUE(pods->renew("a", hours(1)));
  clock.advance(minutes(11));
  EXPECT_EQ(open("b", 1), "pod_sum");
}

TEST_F(QuotaServiceTest, ShrunkenLicenceTakesNoNewJobs) {
  ASSERT_EQ(open("a", 200), "ok");
  EXPECT_EQ(open("b", 1, {192}), "pod_sum");
  EXPECT_TRUE(pods->renew("a", hours(1))) << "what runs goes on";
  ASSERT_TRUE(pods->close("a"));
  EXPECT_EQ(open("b", 192, {192}), "ok");
}

TEST_F(QuotaServiceTest, ObserveOnlyModeRefusesNothing) {
  ASSERT_EQ(open("a", 384, {384, true}), "ok");
  ASSERT_EQ(open("b", 100, {384, true}), "ok");
  const auto record = export_pods(directory.path(), false);
  const auto out = cluster::judge(*record);
  EXPECT_EQ(out->noted, 1U);
  EXPECT_TRUE(out->findings.empty());
  EXPECT_TRUE(out->pods.front().name.empty());
}

TEST_F(QuotaServiceTest, CallerWithoutGpusUsesTheReportedLimit) {
  EXPECT_EQ(open("a", 500, {}), "ok") << "nobody said anything yet";
  ASSERT_TRUE(pods->close("a"));
  ASSERT_EQ(open("b", 8), "ok");
  EXPECT_EQ(open("c", 380, {}), "pod_sum");
  EXPECT_EQ(pods->sum("b").bound, licence);
  EXPECT_EQ(pods->sum("b").others, 0U);
  clock.advance(minutes(61));
  EXPECT_EQ(open("c", 380, {}), "ok") << "an old word refuses nobody";
}

TEST_F(QuotaServiceTest, InvalidRequestsAreRefused) {
  EXPECT_EQ(open("", 1), "pod_wish");
  EXPECT_EQ(open("a\n", 1), "pod_wish");
  EXPECT_EQ(open("a", 0), "pod_wish");
  EXPECT_EQ(pods->allocate({"a", 1, seconds(1), licence}).error().error.code, errc::pod_wish);
  EXPECT_EQ(pods->close("a").error().error.code, errc::pod_unknown);
  EXPECT_TRUE(std::filesystem::is_empty(directory.path() + "/pods"));
}

TEST_F(QuotaServiceTest, ManySmallCommunicatorsAddUp) {
  for (int host = 0; host < 48; ++host)
    ASSERT_EQ(count("llm", "node" + std::to_string(host), {8, 8}), "ok");
  EXPECT_EQ(sum(), 384U);
  EXPECT_EQ(count("llm", "node48", {1, 8}), "pod_sum");
  EXPECT_EQ(sum(), 384U) << "a refused count leaves the former one";
  EXPECT_EQ(count("llm", "node0", {4, 8}), "ok");
  EXPECT_EQ(sum(), 380U);
  EXPECT_EQ(open("other", 5), "pod_sum");
  EXPECT_TRUE(verification().findings.empty());
}

TEST_F(QuotaServiceTest, GatesOfOneHostCountTheSameChips) {
  ASSERT_EQ(count("a", "node0#gate", {8, 8}), "ok");
  ASSERT_EQ(count("a", "node0#nccl", {4, 4}), "ok");
  EXPECT_EQ(sum(), 8U);
  ASSERT_EQ(count("a", "node1#nccl", {4, 4}), "ok");
  EXPECT_EQ(sum(), 12U);
}

TEST_F(QuotaServiceTest, LargeCommunicatorCountsWithItsFirstRank) {
  EXPECT_EQ(count("llm", "node0", {1, 385}), "pod_sum");
  EXPECT_TRUE(pods->list().empty());
  EXPECT_EQ(count("llm", "node0", {1, 384}), "ok");
  EXPECT_EQ(count("llm", "node1", {8, 384}), "ok");
  EXPECT_EQ(sum(), 384U);
  EXPECT_EQ(count("llm", "node0", {}), "ok");
  EXPECT_EQ(count("llm", "node1", {}), "ok");
  EXPECT_EQ(sum(), 0U);
}

TEST_F(QuotaServiceTest, RanksStayWithinTheirJobsAllocation) {
  ASSERT_EQ(open("a", 16), "ok");
  EXPECT_EQ(count("a", "node0", {8, 16}), "ok");
  EXPECT_EQ(count("a", "node1", {8, 16}), "ok");
  EXPECT_EQ(count("a", "node2", {1, 16}), "pod_ranks");
  EXPECT_EQ(sum(), 16U);
  EXPECT_EQ(count("a", "node2", {1, 16}, {384, true}), "ok");
}

TEST_F(QuotaServiceTest, RanksOfADeadHostAreForgotten) {
  ASSERT_EQ(count("a", "node0", {8, 8}), "ok");
  clock.advance(minutes(2));
  ASSERT_EQ(count("a", "node1", {8, 8}), "ok");
  EXPECT_EQ(sum(), 16U);
  clock.advance(minutes(2));
  ASSERT_EQ(count("a", "node1", {8, 8}), "ok");
  EXPECT_EQ(sum(), 8U);
  clock.advance(minutes(4));
  ASSERT_TRUE(pods->tick());
  EXPECT_EQ(sum(), 0U);
}

TEST_F(QuotaServiceTest, SchedulerTakesOverWhatRanksOpened) {
  ASSERT_EQ(count("a", "node0", {8, 8}), "ok");
  EXPECT_EQ(open("a", 16), "ok");
  EXPECT_EQ(sum(), 16U);
  EXPECT_FALSE(pods->list().front().counted);
  restart();
  EXPECT_EQ(sum(), 16U);
}

TEST_F(QuotaServiceTest, DirectoryIsLocked) {
  const auto second = QuotaService::open(directory.path(), clock, random);
  ASSERT_FALSE(second);
  EXPECT_EQ(entry_of(second.error().error.code).name, "folder_locked");
}

TEST_F(QuotaServiceTest, LostLogIsNotRecreated) {
  ASSERT_EQ(open("a", 8), "ok");
  pods.reset();
  std::filesystem::remove_all(directory.path() + "/log");
  const auto again = QuotaService::open(directory.path(), clock, random);
  ASSERT_FALSE(again);
  EXPECT_EQ(entry_of(again.error().error.code).name, "log_missing");
}

TEST_F(QuotaServiceTest, AHostBlocksOthersOnlyWithItsOwnGpus) {
  const QuotaCaller host{"host", false, 0};
  ASSERT_TRUE(pods->allocate({"observed", 500, days(30), {0, true}}, host));
  EXPECT_EQ(sum(), 0U);
  ASSERT_TRUE(pods->allocate({"greedy", 384, days(30), licence}, host));
  ASSERT_TRUE(pods->back({"greedy", "", 1, {crypto::PublicKey{{1}}}}, host));
  EXPECT_EQ(open("honest", 8), "pod_sum") << "the job's other hosts may still come";
  clock.advance(minutes(11));
  restart();
  EXPECT_EQ(sum(), 1U);
  EXPECT_EQ(open("honest", 383), "ok");
  EXPECT_EQ(open("one more", 1), "pod_sum");
}

TEST_F(QuotaServiceTest, AThirdPartyCannotCloseAnAllocationOrTakeItsName) {
  const QuotaCaller host{"host", false, 0};
  const QuotaCaller stranger{"stranger", false, 0};
  ASSERT_TRUE(pods->allocate({"job", 1, hours(1), licence}, stranger));
  ASSERT_TRUE(pods->allocate({"job", 16, hours(1), licence}, host));
  ASSERT_TRUE(pods->renew("job", minutes(1), stranger));
  ASSERT_TRUE(pods->close("job", {}, stranger));
  EXPECT_EQ(pods->close("job", {}, stranger).error().error.code, errc::pod_foreign);
  clock.advance(minutes(5));
  EXPECT_EQ(sum(), 16U);
  ASSERT_TRUE(pods->close("job", {}, host));
  EXPECT_EQ(sum(), 0U);
}

/// Two hosts with their own credentials and small quotas.
class CredentialQuotaTest : public QuotaServiceTest {
 protected:
  CredentialQuotaTest() {
    limits = {{1, 6}, 3, 2};
    restart();
  }

  [[nodiscard]] std::string_view open_as(const QuotaCaller& caller, const std::string& job) {
    const auto place = pods->allocate({job, 1, hours(1), licence}, caller);
    return place ? "ok" : entry_of(place.error().error.code).name;
  }

  [[nodiscard]] std::string_view count_as(const QuotaCaller& caller, const std::string& host,
                                          std::uint32_t ranks) {
    const auto done = pods->count({"counted", host, {ranks, ranks}, licence}, caller);
    return done ? "ok" : entry_of(done.error().error.code).name;
  }

  void run_job(const QuotaCaller& caller, const std::string& job) {
    ASSERT_EQ(open_as(caller, job), "ok");
    ASSERT_TRUE(pods->close(job, {}, caller));
  }

  [[nodiscard]] std::set<std::string> names_kept() {
    std::set<std::string> out;
    for (const auto record = export_pods(directory.path(), true);
         const AllocationDetails& one : record->openings)
      out.insert(one.name);
    return out;
  }

  const QuotaCaller busy{"busy", false, 64};
  const QuotaCaller quiet{"quiet", false, 64};
};

TEST_F(CredentialQuotaTest, AHostThatFloodsTheLogIsSlowedAndNobodyElse) {
  for (int job = 0; job < 6; ++job)
    run_job(busy, "job");
  EXPECT_EQ(open_as(busy, "job"), "pod_quota");
  EXPECT_TRUE(is_quota_decision(errc::pod_quota))
      << "a flood must not count as an outage, which lifts the limit";
  EXPECT_EQ(open_as(quiet, "other"), "ok");
  for (int job = 0; job < 7; ++job)
    run_job({"shared", false, 0}, "job");
  clock.advance(seconds(1));
  EXPECT_EQ(open_as(busy, "job"), "ok");
}

TEST_F(CredentialQuotaTest, ARunningJobOutlastsTheQuotaOfItsHost) {
  for (std::uint32_t ranks = 8; ranks > 2; --ranks)
    ASSERT_EQ(count_as(busy, "node", ranks), "ok");
  EXPECT_EQ(count_as(busy, "node", 2), "pod_quota");
  EXPECT_EQ(count_as(busy, "node", 4), "pod_quota");
  EXPECT_EQ(count_as(busy, "node", 3), "ok");
  EXPECT_EQ(open_as(busy, "scheduled"), "ok");
  EXPECT_EQ(count_as(busy, "node", 0), "ok");
  EXPECT_EQ(pods->list().size(), 1U);
}

TEST_F(CredentialQuotaTest, AHostHasFewSharesAtOnce) {
  ASSERT_EQ(open_as(busy, "a"), "ok");
  ASSERT_EQ(count_as(busy, "node0", 1), "ok");
  ASSERT_EQ(count_as(busy, "node1", 1), "ok");
  EXPECT_EQ(count_as(busy, "node2", 1), "pod_quota");
  EXPECT_EQ(open_as(busy, "b"), "pod_quota");
  EXPECT_EQ(open_as(busy, "a"), "ok");
  EXPECT_EQ(pods->list().size(), 2U);
  ASSERT_TRUE(pods->close("a", {}, busy));
  EXPECT_EQ(open_as(busy, "b"), "ok");
}

TEST_F(CredentialQuotaTest, AHostExpiresOnlyItsOwnClosedAllocations) {
  run_job(quiet, "quiet");
  ASSERT_EQ(open_as(busy, "both"), "ok");
  run_job(quiet, "both");
  ASSERT_TRUE(pods->close("both", {}, busy));
  for (const char* job : {"1", "2", "3"})
    run_job(busy, job);
  EXPECT_EQ(names_kept(), (std::set<std::string>{"quiet", "both", "2", "3"}));
  restart();
  run_job(busy, "4");
  EXPECT_EQ(names_kept(), (std::set<std::string>{"quiet", "both", "3", "4"}));
  const Verification out = verification();
  EXPECT_TRUE(out.findings.empty());
  EXPECT_EQ(out.pods.size(), 6U) << "the log still holds every pod";
}

}  // namespace

}  // namespace daymark::cluster
