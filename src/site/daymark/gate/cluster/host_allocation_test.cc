// CloudMatrix384: 384 governors in one process, as one job and as many.
#include "daymark/gate/cluster/host_allocation.h"

#include <filesystem>

#include <gtest/gtest.h>

#include "daymark/base/error_table.h"
#include "daymark/cluster/errors.h"
#include "daymark/cluster/log_verifier.h"
#include "daymark/gate/cluster/allocation_files.h"
#include "daymark/gate/cluster/quota_check.h"
#include "daymark/gate/cluster/rank_checker.h"
#include "daymark/gate/cluster/request_handler.h"
#include "daymark/gate/cluster/supernode_testing.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::cluster {

namespace {

/// A quota service that is called directly, without a socket.
class LocalQuotaService {
 public:
  LocalQuotaService() { EXPECT_TRUE(opened_) << describe(opened_.error()); }

  [[nodiscard]] QuotaClient client(AccessRight right = AccessRight::change,
                                   const QuotaCaller& caller = {}) {
    return QuotaClient([this, right, caller](ByteView request) -> Outcome<std::vector<Byte>> {
      return handler_.answer(request, right, caller);
    });
  }

  [[nodiscard]] std::vector<Byte> ask(ByteView request) {
    return handler_.answer(request, AccessRight::change);
  }

  [[nodiscard]] Verification verification() {
    const Record record = export_pods(directory_.path(), true).value();
    return cluster::judge(cluster::parse_record(cluster::write_record(record)).value(),
                          {.cluster = 384})
        .value();
  }

  [[nodiscard]] std::string pods_directory() const { return directory_.path() + "/pods"; }

 private:
  tlog::testing::TemporaryFolder directory_;
  SystemClock clock_;
  crypto::SeededRandom random_{5};
  Outcome<QuotaService> opened_ = QuotaService::open(directory_.path(), clock_, random_);
  RequestHandler handler_{*opened_};
};

using Chips = std::span<governor::Client* const>;

std::string_view result_of_request(const Outcome<SignedAllocation>& place) {
  return place ? "ok" : entry_of(place.error().error.code).name;
}

class CloudMatrixTest : public ::testing::Test {
 protected:
  /// All tests share one machine, because its GPUs keep no job.
  static void SetUpTestSuite() { machine = std::make_unique<testing::Supernode>(385); }

  static void TearDownTestSuite() { machine.reset(); }

  /// The eight GPUs of the node with this number.
  static Chips node(std::size_t number) { return Chips(machine->clients()).subspan(number * 8, 8); }

  static std::unique_ptr<testing::Supernode> machine;
  LocalQuotaService site;
  QuotaClient pods = site.client();
};

std::unique_ptr<testing::Supernode> CloudMatrixTest::machine;

TEST(RequestHandler, GivesNoTotalWhileItCannotStoreAllocations) {
  LocalQuotaService site;
  const QuotaClient pods = site.client();
  std::filesystem::remove(site.pods_directory());
  EXPECT_FALSE(pods.open({"a", 1, hours(1), {8}}));
  EXPECT_FALSE(pods.sum("b"));
  std::filesystem::create_directory(site.pods_directory());
  EXPECT_TRUE(pods.sum("b"));
  EXPECT_TRUE(std::filesystem::is_empty(site.pods_directory()));
}

TEST_F(CloudMatrixTest, WholeMachineIsOneAllocationAndTheNextGpuIsRefused) {
  for (std::size_t i = 0; i < 48; ++i) {
    const auto place = open_with_chips(pods, {.job = "llm", .chips = 384}, 8, node(i));
    ASSERT_EQ(result_of_request(place), "ok");
    EXPECT_EQ(place->signers, 8U);
    EXPECT_EQ(place->place.sum, 384U);
  }
  const Chips last = Chips(machine->clients()).subspan(384);
  const auto refused = open_with_chips(pods, {.job = "one more"}, 1, last);
  EXPECT_EQ(result_of_request(refused), "pod_sum");
  EXPECT_EQ(refused.error().detail, "384 + 1 > 384");
  const Verification out = site.verification();
  EXPECT_TRUE(out.findings.empty());
  EXPECT_EQ(out.most, 384U);
  ASSERT_EQ(out.pods.size(), 1U);
  EXPECT_EQ(out.pods.front().signers, 384U);
}

TEST_F(CloudMatrixTest, TwoJobsShareIt) {
  const Chips all = machine->clients();
  ASSERT_EQ(result_of_request(open_with_chips(pods, {.job = "a", .chips = 200}, 200, all)), "ok");
  EXPECT_EQ(
      result_of_request(open_with_chips(pods, {.job = "b", .chips = 185}, 185, all.subspan(200))),
      "pod_sum");
  ASSERT_EQ(
      result_of_request(open_with_chips(pods, {.job = "b", .chips = 184}, 184, all.subspan(200))),
      "ok");
  const Verification out = site.verification();
  EXPECT_TRUE(out.findings.empty());
  EXPECT_EQ(out.pods.at(1).signers, 184U);
  EXPECT_EQ(out.open_chips, 384U);
}

TEST_F(CloudMatrixTest, AHostStoresNoMoreSignaturesThanItCanHaveChips) {
  const QuotaClient host = site.client(AccessRight::change, {"host", false, 8});
  EXPECT_EQ(result_of_request(open_with_chips(host, {.job = "a", .chips = 16}, 8, node(0))), "ok");
  EXPECT_EQ(result_of_request(open_with_chips(host, {.job = "a", .chips = 16}, 8, node(0))), "ok")
      << "the same again";
  EXPECT_EQ(result_of_request(open_with_chips(host, {.job = "a", .chips = 16}, 8, node(1))),
            "pod_full");
}

TEST_F(CloudMatrixTest, ChipsRefuseWhatTheirHostExaggerates) {
  // The host reports a higher limit than its GPUs' licences have.
  const auto place = pods.open({"a", 385, hours(1), {1000}});
  ASSERT_TRUE(place);
  governor::PermitRequest request;
  request.job = place->job;
  request.world_size = place->sum;
  const auto permit = machine->clients().front()->permit(request);
  ASSERT_FALSE(permit);
  EXPECT_EQ(entry_of(permit.error().error.code).name, "gov_cluster");
  EXPECT_EQ(site.verification().findings.front().code, errc::pod_exceeded);
}

TEST_F(CloudMatrixTest, GpuBelongsToOneAllocation) {
  ASSERT_EQ(result_of_request(open_with_chips(pods, {.job = "a", .chips = 5}, 5, node(0))), "ok");
  const auto second = open_with_chips(pods, {.job = "b", .chips = 5}, 5, node(0));
  ASSERT_EQ(result_of_request(second), "ok");
  EXPECT_EQ(second->signers, 3U) << "the node has no more";
  const auto again = open_with_chips(pods, {.job = "b", .chips = 5}, 5, node(0));
  ASSERT_EQ(result_of_request(again), "ok");
  EXPECT_EQ(again->signers, 3U);
  EXPECT_TRUE(site.verification().findings.empty());
}

TEST_F(CloudMatrixTest, BusyChipsDoNotSign) {
  governor::Client& chip = *machine->clients().front();
  governor::PermitRequest other;
  other.job.bytes.fill(9);
  ASSERT_TRUE(chip.permit(other));
  const auto place = open_with_chips(pods, {.job = "a", .chips = 8}, 8, node(0));
  ASSERT_EQ(result_of_request(place), "ok");
  EXPECT_EQ(place->signers, 7U);
  EXPECT_TRUE(chip.end_permit(other.job));
}

TEST_F(CloudMatrixTest, ReaderChangesNothing) {
  const QuotaClient reader = site.client(AccessRight::read);
  EXPECT_EQ(reader.open({.job = "a"}).error().error.code, errc::pod_reader);
  EXPECT_EQ(reader.close("a").error().error.code, errc::pod_reader);
  EXPECT_TRUE(reader.list());
  EXPECT_TRUE(reader.sum("a"));
}

TEST_F(CloudMatrixTest, ListSpansSeveralPages) {
  for (std::size_t i = 0; i < pod_list_max + 10; ++i)
    ASSERT_TRUE(pods.open({.job = "job " + std::to_string(i), .bound = {384}}));
  EXPECT_EQ(pods.list()->size(), pod_list_max + 10);
}

TEST_F(CloudMatrixTest, JobCheckCountsOtherJobs) {
  ASSERT_TRUE(pods.open({.job = "a", .chips = 380, .bound = {384}}));
  EXPECT_TRUE(check_against_quota({.job = "b", .chips = 4}, {}, pods));
  const auto refused = check_against_quota({.job = "b", .chips = 5}, {}, pods);
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().error.code, errc::pod_sum);
  EXPECT_TRUE(check_against_quota({.job = "a", .chips = 384}, {}, pods))
      << "its own chips are no others";
  EXPECT_TRUE(check_against_quota({.job = "b", .chips = 384, .is_queued = true}, {}, pods));
  EXPECT_FALSE(check_against_quota({.job = "b", .chips = 385, .is_queued = true}, {}, pods));
  const QuotaClient nobody(socket_channel("/nowhere/socket"));
  EXPECT_EQ(check_against_quota({.job = "b"}, {}, nobody).error().error.code, errc::pod_silent);
}

TEST_F(CloudMatrixTest, RanksAreCheckedAgainstServiceAndGpus) {
  SystemClock clock;
  const std::vector<governor::Client*> chips(node(0).begin(), node(0).end());
  RankChecker judge("node0#nccl", &pods, chips, clock);
  EXPECT_TRUE(judge.take("slurm:1", {8, 384}));
  EXPECT_EQ(pods.sum("").value().others, 8U) << "its other hosts count themselves";
  EXPECT_TRUE(judge.take("slurm:1", {}));
  EXPECT_TRUE(judge.take("pod:a", {8, 384})) << "the communicator's other pods count themselves";
  EXPECT_EQ(pods.sum("").value().others, 8U);
  EXPECT_EQ(judge.take("pod:b", {1, 385}).error().error.code, errc::pod_sum);
}

TEST_F(CloudMatrixTest, OutageStopsNoRunningJob) {
  SystemClock clock;
  const std::vector<governor::Client*> chips(node(0).begin(), node(0).end());
  const QuotaClient nobody(socket_channel("/nowhere/socket"));
  RankChecker judge("node0#nccl", &nobody, chips, clock);
  EXPECT_TRUE(judge.take("slurm:1", {8, 384}));
  EXPECT_EQ(judge.take("slurm:1", {8, 385}).error().error.code, errc::pod_sum);
}

TEST(RequestHandler, MalformedRequestsGetAResponse) {
  LocalQuotaService site;
  for (const std::vector<Byte>& bytes :
       {std::vector<Byte>{}, {0x83, 1, 9, 0}, {0x83, 2, 1, 0}, {0x83, 1, 1, 0}, {0xFF}}) {
    const std::vector<Byte> answer = site.ask(bytes);
    cbor::Reader in(answer);
    EXPECT_FALSE(open_pod_answer(in));
  }
}

}  // namespace

}  // namespace daymark::cluster
