#include "daymark/usage/reconcile/reconcile.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

namespace daymark::usage {
namespace {

constexpr std::uint64_t hour_millis = 3'600'000;

StatementLine job_line(const std::string& name, std::uint64_t chip_hours, std::uint64_t watts) {
  StatementLine out;
  out.job = name;
  out.use.chip_millis.value = chip_hours * hour_millis;
  out.use.joules.value = chip_hours * watts * 3600;
  return out;
}

AccountedJob accounted(double gpu_hours) {
  AccountedJob out;
  out.state = "COMPLETED";
  out.gpu_seconds = gpu_hours * 3600;
  return out;
}

class ReconcileTest : public ::testing::Test {
 protected:
  /// What is told of the one job "slurm:7" with 16 GPU hours at 500 W.
  [[nodiscard]] Comparisons compare(const AccountedJob& job) const {
    Statement statement;
    statement.lines = {job_line("", 5, 70), job_line("pod:9", 5, 70), job_line("slurm:7", 16, 500)};
    return compare_jobs(statement, {{{"7", job}}, 0});
  }
};

TEST_F(ReconcileTest, TimeAgreesWithinTwoPercentAndAMinute) {
  EXPECT_TRUE(all_agree(compare(accounted(16))));
  EXPECT_TRUE(all_agree(compare(accounted(16.3))));
  EXPECT_FALSE(all_agree(compare(accounted(16.4))));
  const Comparisons less = compare(accounted(12));
  ASSERT_EQ(less.size(), 1U) << "what Slurm did not run is no difference";
  EXPECT_TRUE(less[0].cause.contains("did not allocate to it"));
  EXPECT_TRUE(compare(accounted(20))[0].cause.contains("was stopped"));
}

TEST_F(ReconcileTest, OfSeveralMachinesOneShareCounts) {
  AccountedJob job = accounted(64);
  EXPECT_FALSE(all_agree(compare(job)));
  job.nodes = 4;
  EXPECT_TRUE(all_agree(compare(job)));
}

TEST_F(ReconcileTest, SaysWhyTheAccountingMayLackGpus) {
  AccountedJob job = accounted(0);
  job.gpu_seconds.reset();
  const Comparisons out = compare(job);
  EXPECT_FALSE(all_agree(out));
  EXPECT_TRUE(out[0].cause.contains("AccountingStorageTRES=gres/gpu"));
  EXPECT_TRUE(to_text(out).contains("reports nothing"));
  EXPECT_TRUE(nlohmann::json::parse(to_json(out))["comparisons"][0]["told"].is_null());
}

TEST_F(ReconcileTest, NamesJobsThatOneSideLacks) {
  Statement statement;
  statement.lines = {job_line("slurm:7", 1, 500)};
  const Comparisons out = compare_jobs(statement, {{{"8", accounted(3)}, {"9", accounted(0)}}, 0});
  ASSERT_EQ(out.size(), 2U) << "a job without a GPU is none of ours";
  EXPECT_TRUE(out[0].cause.contains("JobIDRaw")) << out[0].subject;
  EXPECT_TRUE(out[1].cause.contains("no usage record names this job")) << out[1].subject;
}

TEST_F(ReconcileTest, EnergyMayHoldTheMachineAroundTheGpus) {
  AccountedJob job = accounted(16);
  constexpr double gpu_joules = 16.0 * 500 * 3600;
  for (const double factor : {1.0, 1.5, 1.7, 2.0}) {
    job.joules = gpu_joules * factor;
    EXPECT_TRUE(all_agree(compare(job))) << factor;
  }
  job.joules = gpu_joules * 0.3;
  EXPECT_TRUE(compare(job)[1].cause.contains("rapl"));
  job.joules = gpu_joules * 4;
  EXPECT_TRUE(compare(job)[1].cause.contains("to itself"));
}

TEST_F(ReconcileTest, AddsTheContainersOfAJob) {
  Statement statement;
  statement.lines = {job_line("slurm:7", 1, 500), job_line("slurm:7+container:5c", 2, 500)};
  EXPECT_TRUE(all_agree(compare_jobs(statement, {{{"7", accounted(3)}}, 0})));
}

TEST_F(ReconcileTest, NeverAgreesAfterADamagedLine) {
  Reconciliation out{compare(accounted(16)), InputSummary(), {}};
  EXPECT_EQ(nlohmann::json::parse(to_json(out))["agrees"], true);
  out.accounting->skip(SkipReason::damaged, {12}, "9|a|b");
  EXPECT_EQ(nlohmann::json::parse(to_json(out))["agrees"], false);
  const std::string text = to_text(out, Language::english);
  EXPECT_TRUE(text.contains("9|a|b") && !text.contains("agree")) << text;
}

TEST_F(ReconcileTest, AJobWithADamagedLineIsNotMissing) {
  Statement statement;
  statement.lines = {job_line("slurm:61", 1, 500), job_line("slurm:62", 1, 500)};
  for (const char* text : {"JobIDRaw|JobName|User\n5|fit|bo\n61|a|b|bo\n62.0|a|b|bo\n",
                           "JobName|JobIDRaw\nfit|5\na|b|61\n", "JobID|ElapsedRaw\n5|1\n61|x\n"}) {
    const Comparisons out = compare_jobs(statement, parse_sacct(text).value());
    ASSERT_EQ(out.size(), 2U) << text;
    EXPECT_FALSE(out[0].differs() || out[0].agrees()) << text;
    EXPECT_TRUE(out[1].differs()) << text;
  }
}

TEST_F(ReconcileTest, StaysShortForManyJobs) {
  Accounting accounting;
  accounting.unplaced = {5000, 7200, "12"};
  const Comparisons unplaced = compare_jobs({}, accounting);
  ASSERT_EQ(unplaced.size(), 1U);
  EXPECT_EQ(unplaced[0].told, 2);
  EXPECT_FALSE(all_agree(unplaced));
  EXPECT_EQ(std::ranges::count(to_text(Comparisons(100, unplaced[0])), '\n'), 42);
}

}  // namespace
}  // namespace daymark::usage
