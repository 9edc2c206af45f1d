#include "daymark/usage/reconcile/accounting_fleet.h"

#include <algorithm>
#include <filesystem>

#include <gtest/gtest.h>
#include <unistd.h>

#include "daymark/base/file.h"
#include "daymark/base/time.h"
#include "daymark/cbor/encode.h"
#include "daymark/governor/documents.h"
#include "daymark/usage/collected_usage.h"
#include "daymark/usage/reconcile/accounting_lines_internal.h"

namespace daymark::usage {
namespace {

/// A GPU that ran the given Slurm jobs for one hour each, from the last hour of November on.
CollectedUsage hourly_slurm_jobs(Byte number, const std::vector<int>& jobs) {
  const crypto::SecretKey secret{{number}};
  CollectedUsage out;
  AttestedRecords gpu{{"gpu0", {}, {}}, crypto::ed25519_public(secret), {}};
  ledger::SumTree tree(ledger::Peak{{1000}});
  UnixMillis time = from_rfc3339("2026-11-30T23:00:00Z").value();
  for (const int job : jobs) {
    const JobLabel label{{number}, "slurm:" + std::to_string(job), "", "", ""};
    ledger::UsageRecord& record = gpu.chip.records.emplace_back();
    record.chip = crypto::chip_id(gpu.key);
    record.start = time;
    record.end = time = time + hours(1);
    record.use = {{1}, {2}, {3'600'000}, {3'600'000}};
    record.job = job_id(label);
    out.labels[record.job] = label;
    EXPECT_TRUE(tree.append(record));
  }
  governor::Attestation claims;
  const ByteArray<8> nonce{};
  claims.nonce = nonce;
  claims.chip = gpu.key;
  claims.ledger = gpu.chip.ledger = tree.head();
  ByteArray<governor::document_size_max> room{};
  gpu.attestation = cbor::sign1(governor::write_attestation(claims, room).value(),
                                governor::attestation_purpose, secret);
  out.chips = {gpu};
  out.series = {{gpu}};
  return out;
}

ChipId slurm_gpu_id(Byte number) {
  return crypto::chip_id(crypto::ed25519_public(crypto::SecretKey{{number}}));
}

constexpr std::string_view cluster_header =
    "JobIDRaw|State|AllocTRES|ElapsedRaw|Start|NodeList|ConsumedEnergyRaw\n";

/// The hosts n1 and n3 have one GPU each, and n2 has two. The proofs are for December.
class FleetAccounting : public ::testing::Test {
 protected:
  void TearDown() override { std::filesystem::remove(path); }

  void add_proof(Byte number, const std::vector<int>& jobs) {
    const CollectedUsage usage = hourly_slurm_jobs(number, jobs);
    const std::array shown{choose_whole_month(usage.chips[0], month_named("2026-12"))};
    ASSERT_TRUE(fleet.add("a.proof", print_usage_proof(shown, "2026-12", usage.labels).value()));
  }

  Reconciliation compare(const std::string& lines, const FleetAccountingOptions& options = {}) {
    EXPECT_TRUE(write_text(path, std::string(cluster_header) + lines));
    return reconcile_fleet(fleet, path, options).value();
  }

  /// The verdict, followed by the jobs that differ.
  std::string verdict(const std::string& lines, const FleetAccountingOptions& options = {}) {
    const Reconciliation result = compare(lines, options);
    std::string out = result.is_complete() ? "complete" : "incomplete";
    for (const Comparison& one : result.comparisons)
      if (one.differs()) out += " " + one.subject;
    return out;
  }

  std::string path =
      std::filesystem::temp_directory_path() / ("daymark-sacct-" + std::to_string(::getpid()));
  FleetUsage fleet{{{slurm_gpu_id(1), "n1.example.org", "n1/gpu0"},
                    {slurm_gpu_id(2), "n2", "n2/gpu0"},
                    {slurm_gpu_id(3), "n2", "n2/gpu1"},
                    {slurm_gpu_id(4), "n3", "n3/gpu0"}},
                   ""};
};

TEST_F(FleetAccounting, AddsUpAJobsHostsAndSkipsTheJobsOfOtherNodes) {
  for (const int gpu : {1, 2, 3})
    add_proof(static_cast<Byte>(gpu), {1, 7});
  const std::string uneven = "7|COMPLETED|gres/gpu=3,node=2|3600|2026-12-01T00:00:00|n[1-2]|\n";
  const Reconciliation result =
      compare(uneven + "8|COMPLETED|gres/gpu=8|3600|2026-12-02T00:00:00|n3,old9|\n");
  ASSERT_EQ(result.comparisons.size(), 1U);
  EXPECT_EQ(result.comparisons[0].counted, 3);
  EXPECT_EQ(result.comparisons[0].told, 3);
  EXPECT_TRUE(result.is_complete());
  EXPECT_EQ(verdict(uneven + "9|FAILED|gres/npu=1|900|2026-12-02T00:00:00|n2|\n"),
            "complete slurm:9");
  EXPECT_EQ(verdict("7|COMPLETED|gres/gpu=4|3600|2026-12-01T00:00:00|n[1-2]|\n"),
            "complete slurm:7");
  EXPECT_EQ(verdict("7|COMPLETED|gres/gpu=6|3600|2026-12-01T00:00:00|n[1-4]|\n"), "complete");
  EXPECT_EQ(verdict("6|COMPLETED|cpu=1|3600|2026-12-01T00:00:00|n[1-2]|\n"), "complete slurm:7");
}

TEST_F(FleetAccounting, AddsUpTheRunsOfARequeuedJobOnDifferentHosts) {
  add_proof(1, {1, 7});
  add_proof(4, {1, 8, 7});
  const std::string last_runs =
      "8|COMPLETED|gres/gpu=1|3600|2026-12-01T00:00:00|n3|\n"
      "7|COMPLETED|gres/gpu=1|3600|2026-12-01T01:00:00|n3|\n";
  EXPECT_EQ(verdict("7|REQUEUED|gres/gpu=1|3600|2026-12-01T00:00:00|n1|\n" + last_runs),
            "complete");
  EXPECT_EQ(verdict(last_runs), "incomplete") << "without -D, no line names n1";
}

TEST_F(FleetAccounting, AMonthsProofsNeedTruncatedTimesAndCannotCheckTheWholeEnergy) {
  add_proof(1, {7, 7, 8});
  const std::string next = "8|COMPLETED|gres/gpu=1|3600|2026-12-01T01:00:00|n1|";
  const std::string truncated = "7|COMPLETED|gres/gpu=1|3600|2026-12-01T00:00:00|n1|7200000\n";
  EXPECT_EQ(verdict(truncated + next + "3600000\n"), "complete");
  EXPECT_EQ(verdict(truncated + next + "7200000\n"), "complete slurm:8");
  EXPECT_EQ(verdict("7|COMPLETED|gres/gpu=1|7200|2026-11-30T23:00:00|n1|\n" + next + "\n"),
            "incomplete");
  EXPECT_EQ(verdict(truncated + next + "\n9|RUNNING|gres/gpu=1|7200|2026-12-31T23:00:00|n1|\n"),
            "incomplete");
}

TEST_F(FleetAccounting, MissingInputIsNeitherAgreementNorADifference) {
  add_proof(1, {1, 7});
  const std::string renamed = "7|COMPLETED|gres/gpu=2|3600|2026-12-01T00:00:00|gpu[01-02]|\n";
  EXPECT_EQ(verdict(renamed), "incomplete");
  const FleetAccountingOptions names{
      .node_of_host = {{"n1.example.org", "gpu01"}, {"n2", "gpu02"}}};
  EXPECT_EQ(verdict(renamed, names), "complete");
  add_proof(2, {1, 7});
  EXPECT_EQ(verdict(renamed, names), "incomplete") << "the second GPU of n2 has no proof";
  ASSERT_TRUE(fleet.add("damaged.proof", bytes_of("text")));
  EXPECT_EQ(reconcile_fleet(fleet, path, {}).error().subject, "damaged.proof");
}

TEST_F(FleetAccounting, AProofOfAnotherFleetPreventsAgreement) {
  add_proof(1, {1, 7});
  add_proof(9, {1, 7});
  EXPECT_EQ(verdict("7|COMPLETED|gres/gpu=1|3600|2026-12-01T00:00:00|n1|\n"), "incomplete");
}

TEST_F(FleetAccounting, DiesAreRoundedUpToCardsOnEachNode) {
  add_proof(1, {1, 7});
  add_proof(4, {1, 7});
  const auto dies = [](const std::string& count) {
    return "7|COMPLETED|gres/npu=" + count + "|3600|2026-12-01T00:00:00|n[1,3]|\n";
  };
  EXPECT_EQ(verdict(dies("4")), "complete slurm:7");
  EXPECT_EQ(verdict(dies("4"), {.devices_per_gpu = 2}), "complete");
  EXPECT_EQ(verdict(dies("2"), {.devices_per_gpu = 2}), "complete");
  EXPECT_EQ(verdict(dies("6"), {.devices_per_gpu = 2}), "complete slurm:7");
}

TEST(HostAccounting, AcceptsAJobAcrossTheMonthsStartWholeOrTruncated) {
  const CollectedUsage usage = hourly_slurm_jobs(1, {7, 7});
  const auto agrees = [&](const std::string& line, const std::string& month) {
    Accounting accounting = parse_sacct(std::string(cluster_header) + line, {.node = "n1"}).value();
    return all_agree(usage.compare_with(accounting, month).value());
  };
  const std::string truncated = "7|COMPLETED|gres/gpu=1|3600|2026-12-01T00:00:00|n1|7200000\n";
  EXPECT_TRUE(agrees(truncated, "2026-12"));
  EXPECT_FALSE(agrees(truncated, ""));
  EXPECT_TRUE(agrees("7|COMPLETED|gres/gpu=1|7200|2026-11-30T23:00:00|n1|7200000\n", "2026-12"));
  EXPECT_FALSE(agrees("7|COMPLETED|gres/gpu=1|4500|2026-12-01T00:00:00|n1|\n", "2026-12"));
}

TEST(SelectedNodes, FindsWhatHostListContains) {
  const internal::SelectedNodes nodes({"n1.a.org", "N2", "n02", "n3.b.org", "n4", "n4"});
  for (const char* const text :
       {"n1", "n[1-3]", "n[1-9]", "n1.b.org,n3.b.org", "n[02-03]", "n4,n4"}) {
    const HostList list = HostList::parse(text).value();
    std::vector<std::string_view> expected;
    for (const std::string& name : nodes.names())
      if (list.contains(name)) expected.emplace_back(name);
    EXPECT_EQ(nodes.find_in(list), expected) << text;
  }
}

}  // namespace
}  // namespace daymark::usage
