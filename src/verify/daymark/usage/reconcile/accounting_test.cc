#include "daymark/usage/reconcile/accounting.h"

#include <algorithm>
#include <filesystem>
#include <random>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/tlog/log_testing.h"
#include "daymark/usage/accounting_errors.h"

namespace daymark::usage {
namespace {

class AccountingTest : public ::testing::Test {
 protected:
  [[nodiscard]] Outcome<Accounting> read(const std::string& text,
                                         const SacctOptions& options = {}) const {
    const std::string path = folder.path() + "/sacct";
    EXPECT_TRUE(write_text(path, text));
    return read_sacct(path, options);
  }

  tlog::testing::TemporaryFolder folder;
};

/// As Slurm 22.05.8 printed it for jobs that asked by --gres=gpu:2, --gres=gpu:h100:1,
/// --gpus-per-task and not at all, and for one of an array.
constexpr const char* from_slurm =
    "JobID|JobIDRaw|User|Account|Partition|State|AllocTRES|Elapsed|ConsumedEnergyRaw|NNodes\n"
    "1|1|root|physics|main|COMPLETED|billing=1,cpu=1,gres/gpu:h100=2,gres/"
    "gpu=2,node=1|00:00:03||1\n"
    "1.batch|1.batch||physics||COMPLETED|cpu=1,gres/gpu:h100=2,gres/"
    "gpu=2,mem=0,node=1|00:00:03|0|1\n"
    "2|2|root|physics|main|COMPLETED|billing=1,cpu=1,gres/gpu:h100=1,gres/"
    "gpu=1,node=1|1-00:00:03||1\n"
    "3|3|root|physics|main|COMPLETED|billing=2,cpu=2,gres/gpu:h100=2,gres/"
    "gpu=2,node=1|00:01:03||1\n"
    "5|5|root|physics|main|COMPLETED|billing=1,cpu=1,node=1|00:00:03||1\n"
    "6_1|7|ada|chem|main|COMPLETED|billing=1,cpu=1,gres/gpu:h100=1,gres/gpu=1,node=1|00:00:03||1\n";

TEST_F(AccountingTest, ReadsWhatSlurmPrints) {
  const auto out = read(from_slurm);
  ASSERT_TRUE(out);
  ASSERT_EQ(out->jobs.size(), 5U);
  EXPECT_EQ(out->jobs.at("1").gpu_seconds, 6);
  EXPECT_EQ(out->jobs.at("1").joules, std::nullopt);
  EXPECT_EQ(out->jobs.at("2").gpu_seconds, 86'403);
  EXPECT_EQ(out->jobs.at("3").gpu_seconds, 126);
  EXPECT_EQ(out->jobs.at("5").gpu_seconds, 0) << "others held GPUs, so these are accounted";
  EXPECT_EQ(out->jobs.at("7").user, "ada") << "a job of an array goes by its own number";
}

TEST_F(AccountingTest, GpusCountByTypeWhereNoSumIsGiven) {
  const auto out = read(
      "AllocTRES|ElapsedRaw|JobIDRaw|\nbilling=9,gres/gpu:a100=1,gres/gpu:h100=2,gres/"
      "gpumem=7|10|4|"
      "\n");
  EXPECT_EQ(out->jobs.at("4").gpu_seconds, 30);
}

TEST_F(AccountingTest, UnaccountedGpusAreNotNone) {
  EXPECT_FALSE(
      read("JobID|AllocTRES|Elapsed\n4|billing=16,cpu=1|00:00:10\n")->jobs.at("4").gpu_seconds);
  EXPECT_FALSE(read("JobID|User\n4|ada\n")->jobs.at("4").gpu_seconds);
}

TEST_F(AccountingTest, EnergyOfStepsCountsWhereTheJobHasNone) {
  const auto out = read(
      "JobID|ConsumedEnergyRaw\n1|\n1.batch|100\n1.0|23\n2|7\n2.0|7\n3|18446744073709551614\n"
      "3.0|0\n");
  EXPECT_EQ(out->jobs.at("1").joules, 123);
  EXPECT_EQ(out->jobs.at("2").joules, 7);
  EXPECT_EQ(out->jobs.at("3").joules, std::nullopt);
}

TEST_F(AccountingTest, ReadsAbbreviatedEnergyUnlessThereIsTheRawValue) {
  const auto out = read("JobID|ConsumedEnergy\n1|310.50K\n2|4.25M\n3|870\n4|18446.74P\n5|\n");
  EXPECT_EQ(out->jobs.at("1").joules, 310'500);
  EXPECT_EQ(out->jobs.at("2").joules, 4'250'000);
  EXPECT_EQ(out->jobs.at("3").joules, 870);
  EXPECT_FALSE(out->jobs.at("4").joules || out->jobs.at("5").joules);
  EXPECT_EQ(read("JobID|ConsumedEnergy|ConsumedEnergyRaw\n1|1.23K|1234\n")->jobs.at("1").joules,
            1234);
}

TEST_F(AccountingTest, ReadsADurationThatBecameATimeOfDay) {
  for (const auto& [text, seconds] :
       {std::pair{"12:01:05 AM", 65}, std::pair{"2:00:00 AM", 7200},
        std::pair{"12:00:01 PM", 43'201}, std::pair{"1:00:00 PM", 46'800}}) {
    const auto out = read(fmt::format("JobID,AllocTRES,Elapsed\n4,gres/gpu=1,{}\n", text));
    EXPECT_EQ(out.value().jobs.at("4").gpu_seconds, seconds) << text;
  }
}

TEST_F(AccountingTest, ASpreadsheetMayHaveSavedIt) {
  const auto out = read("JobID;AllocTRES;ElapsedRaw\r\n4;\"cpu=1,gres/gpu=2\";10\r\n");
  EXPECT_EQ(out->jobs.at("4").gpu_seconds, 20);
}

TEST_F(AccountingTest, ATitleMayStandAboveIt) {
  for (const char* text :
       {"\xEF\xBB\xBFJobID|AllocTRES|ElapsedRaw\r4|cpu=1,gres/gpu=2|10\r",
        "Jobs of December, by Ada\n\nJob ID|Alloc_TRES|Elapsed Raw\n"
        "4|cpu=1,gres/gpu=2|10\n",
        "sep=;\nJobID;AllocTRES;ElapsedRaw\n4;cpu=1,gres/gpu=2;10\n",
        "\"JobID\"|\"AllocTRES\"|\"ElapsedRaw\"\n\"4\"|\"gres/gpu=2\"|\"10\"\n"}) {
    const auto out = read(text);
    ASSERT_TRUE(out) << text;
    EXPECT_EQ(out->jobs.at("4").gpu_seconds, 20) << text;
  }
}

TEST_F(AccountingTest, ATimeThatIsNoNumberIsNotZero) {
  const auto time = [&](const std::string& raw, const std::string& elapsed) {
    return read("JobID|AllocTRES|ElapsedRaw|Elapsed\n3|gres/gpu=1|5|00:00:05\n4|gres/gpu=2|" + raw +
                "|" + elapsed + "\n");
  };
  EXPECT_EQ(time("n/a", "00:01:00")->jobs.at("4").gpu_seconds, 120) << "the other column tells";
  EXPECT_EQ(time("", "INVALID")->jobs.at("4").gpu_seconds, std::nullopt);
  EXPECT_EQ(time("30.0", "")->jobs.at("4").gpu_seconds, 60);
  for (const auto& damaged : {time("93.784", ""), time("5.000", ""), time("93,784", "26:03:04"),
                              time("", "a day"), time("", "0.0097")}) {
    EXPECT_EQ(damaged->broken_lines, 1U);
    EXPECT_FALSE(damaged->jobs.contains("4"));
  }
}

TEST_F(AccountingTest, RefusesAFileWithOnlyDamagedLines) {
  const Failure failure = read("JobID|ElapsedRaw\n4|93,784\n5|x\n").error();
  EXPECT_EQ(failure.error.code, errc::number_malformed);
  EXPECT_EQ(failure.detail, "line 2, column elapsedraw: \"93,784\"");
}

TEST_F(AccountingTest, ANameWithTheSeparatorHidesNoOtherJob) {
  const auto out = read("JobID|JobName|User\n1|a|b|eve\n2|train|ada\n");
  EXPECT_EQ(out->broken_lines, 1U);
  ASSERT_EQ(out->jobs.size(), 1U);
  EXPECT_EQ(out->jobs.at("2").user, "ada");
}

TEST_F(AccountingTest, RefusesWhatNamesNoJob) {
  for (const char* text : {"", "User|Account\nada|physics\n", "1|ada\n"}) {
    const auto out = read(text);
    ASSERT_FALSE(out) << text;
    EXPECT_EQ(out.error().error.code, errc::accounting_header) << text;
  }
}

TEST_F(AccountingTest, FillsInWhatLabelsLack) {
  JobLabels labels{{JobId{{1}}, {{}, "slurm:7+container:5c", "", "theirs", ""}},
                   {JobId{{2}}, {{}, "pod:7", "", "", ""}}};
  complete_labels(*read(from_slurm), labels);
  EXPECT_EQ(labels.at(JobId{{1}}).user, "ada");
  EXPECT_EQ(labels.at(JobId{{1}}).account, "theirs") << "the node's own word stays";
  EXPECT_EQ(labels.at(JobId{{2}}).user, "");
}

TEST_F(AccountingTest, CountsOtherAcceleratorsOnce) {
  const auto out = read(
      "JobID|AllocTRES|ElapsedRaw\n1|gres/npu:910b=4,gres/npu=4|10\n2|gres/dcu:z100=2|10\n"
      "3|gres/mlu=1,gres/gpu=1,gres/gpumem=80G,gres/gpuutil=97|10\n");
  EXPECT_EQ(out->jobs.at("1").gpu_seconds, 40);
  EXPECT_EQ(out->jobs.at("2").gpu_seconds, 20);
  EXPECT_EQ(out->jobs.at("3").gpu_seconds, 20);
}

TEST_F(AccountingTest, RefusesFixedWidthOutput) {
  const auto out = read("JobID      AllocTRES \n--------- ---------- \n31        billing=2+ \n");
  EXPECT_EQ(out.error().error.code, errc::accounting_plain);
}

TEST_F(AccountingTest, RefusesAFileAboveTheLimitUnread) {
  const std::string path = folder.path() + "/large";
  ASSERT_TRUE(write_text(path, ""));
  std::filesystem::resize_file(path, (1UL << 30U) + 1);
  EXPECT_EQ(read_sacct(path).error().detail, "the limit is 1 GiB");
}

TEST_F(AccountingTest, OnlyLinesThatMayHideAJobMakeItIncomplete) {
  const std::string table = "JobID|AllocTRES|ElapsedRaw\n31|gres/gpu=1|10\n";
  for (const std::string& text :
       {table + "ElapsedRaw|JobID|AllocTRES|\n5|32|gres/gpu=1|\n", "```\n" + table + "```\n",
        "$ sacct -P -o AllocTRES,JobID,ElapsedRaw\n" + table + "[ops@head ~]$ \n",
        table + "Total||10\n"}) {
    EXPECT_FALSE(read(text).value().input.may_be_incomplete()) << text;
  }
  for (const std::string& text :
       {table + "32|gres/g", table + "32\n", table + "1.2E+07|gres/gpu=1|10\n",
        table + "32|billing=8+|10\n", table + "32.batch|gres/gpu=1|10\n",
        table + "sacct: error: connection lost\n", "30|gres/gpu=1|10\n" + table}) {
    EXPECT_EQ(read(text).value().broken_lines, 1U) << text;
  }
}

TEST_F(AccountingTest, TellsASpreadsheetsJobFromAStep) {
  for (const char* lines :
       {"31.0|ada|gres/gpu=2|10\n", "31|ada|gres/gpu=2|10\n31.0||gres/gpu=2|9\n",
        "31.0||gres/gpu=2|9\n31.0|ada|gres/gpu=2|10\n",
        "31|ada|gres/gpu=2|10\n31||gres/gpu=2|9\n"}) {
    const auto out = read(std::string("JobID|User|AllocTRES|ElapsedRaw\n") + lines);
    EXPECT_EQ(out.value().jobs.at("31").gpu_seconds, 20) << lines;
  }
}

TEST_F(AccountingTest, AddsRequeuedRunsButNotOverlappingExports) {
  const std::string header = "JobID|State|AllocTRES|ElapsedRaw\n";
  const std::string requeued = "31|REQUEUED|gres/gpu=1|100\n31|REQUEUED|gres/gpu=1|100\n";
  const std::string completed = "31|COMPLETED|gres/gpu=1|50\n";
  EXPECT_EQ(read(header + requeued + completed)->jobs.at("31").gpu_seconds, 250);
  const auto twice = read(header + requeued + "31|RUNNING|gres/gpu=1|20\n" + header + requeued +
                          completed + completed);
  EXPECT_EQ(twice->jobs.at("31").gpu_seconds, 250);
}

constexpr const char* cluster_jobs =
    "JobID|State|AllocTRES|ElapsedRaw|NodeList\n"
    "41|COMPLETED|gres/gpu=16|100|hpc[07-08,11-12]\n"
    "42|REQUEUED|gres/gpu=1|900|hpc09\n"
    "42|COMPLETED|gres/gpu=1|60|hpc08\n"
    "43|COMPLETED|gres/gpu=2|30|hpc[06-08]\n"
    "44|COMPLETED|gres/gpu=8|500|hpc[01-07]\n"
    "45_[1-9]|PENDING||0|None assigned\n";

SacctOptions as_host(const char* node) {
  return {.node = node, .recorded_jobs = {{"41", "42"}}};
}

TEST_F(AccountingTest, KeepsThisNodesShare) {
  const Accounting out = read(cluster_jobs, as_host("hpc08.lab.example")).value();
  EXPECT_EQ(out.jobs.at("41").node_gpu_seconds, 400);
  EXPECT_EQ(out.jobs.at("42").node_gpu_seconds, 60);
  EXPECT_TRUE(out.jobs.contains("43")) << "it ran here but was not recorded";
  EXPECT_EQ(out.jobs.size(), 3U);
  EXPECT_EQ(out.input.rows_skipped(SkipReason::other_node), 2U);
  EXPECT_FALSE(out.input.may_be_incomplete());
  const std::string garbled = std::string(cluster_jobs) + "46|FAILED|gres/gpu=1|9|<b>hpc08</b>\n";
  EXPECT_EQ(read(garbled, as_host("hpc08"))->broken_lines, 1U);
  EXPECT_TRUE(read(cluster_jobs, as_host("hpc07"))->jobs.at("42").is_elsewhere);
}

TEST_F(AccountingTest, ALastLineMayHaveLostThisNode) {
  const auto damaged = [&](const std::string& last) {
    return read(cluster_jobs + ("46|FAILED|" + last), as_host("hpc08")).value().broken_lines;
  };
  EXPECT_EQ(damaged("gres/gpu=1|9|hpc0"), 1U);
  EXPECT_EQ(damaged("gres/gpu=2,node=2|9|fat1"), 1U);
  EXPECT_EQ(damaged("gres/gpu=1|9|hpc0\n"), 0U);
  EXPECT_EQ(damaged("gres/gpu=1,node=1|9|hpc03"), 0U);
  EXPECT_EQ(damaged("gres/gpu=1|9|hpc08"), 0U);
}

TEST_F(AccountingTest, NotesThatALastNumberMayBeIncomplete) {
  const std::string text = "JobID|AllocTRES|ElapsedRaw\n31|gres/gpu=1|10";
  EXPECT_EQ(read(text).value().input.notes.at(0).name, "no_line_end");
  EXPECT_TRUE(read(text + "\n").value().input.notes.empty());
}

TEST_F(AccountingTest, ResourcesThatAreCutOffAreDamage) {
  const std::string start = "JobID|ElapsedRaw|AllocTRES\n31|10|gres/gpu=1\n32";
  const auto damaged = [&](const std::string& last) {
    return read(start + last).value().broken_lines;
  };
  for (const std::string whole :
       {"billing=8,cpu=8,gres/gpu=16,mem=4G,node=1", "cpu=8,mem=4G,node=1,gres/gpu=16"}) {
    for (std::size_t size = 0; size < whole.size(); ++size) {
      EXPECT_EQ(damaged("|10|" + whole.substr(0, size)), 1U) << whole.substr(0, size);
      EXPECT_EQ(damaged("|10|" + whole.substr(0, size) + "+\n"), 1U) << whole.substr(0, size);
    }
  }
  for (const char* cut : {"|10|bill\n", "|10|cpu=8,\n", "|10|cpu=8,gres/g\n", "|10|cpu=\n"})
    EXPECT_EQ(damaged(cut), 1U) << cut;
  for (const char* intact :
       {"|10|billing=8,cpu=8,gres/gpu=16,node=1", "|10|billing=8,cpu=8,node=1", "|0|", "|10|N/A\n",
        ".batch|10|cpu=8,node=1", "|10|gres/gpu=16\n", "|10|\"gres/gpu=16\""})
    EXPECT_EQ(damaged(intact), 0U) << intact;
}

TEST_F(AccountingTest, SaysIfNoLineNamesThisHost) {
  SacctOptions options = as_host("rack3-u12");
  EXPECT_TRUE(read(cluster_jobs, options)->input.may_be_incomplete());
  options.may_infer_node = true;
  const Accounting inferred = read(cluster_jobs, options).value();
  EXPECT_EQ(inferred.input.notes.at(0).name, "node_inferred");
  EXPECT_EQ(inferred.jobs.size(), 3U);
  options.recorded_jobs = {{"41"}};
  EXPECT_EQ(read(cluster_jobs, options)->input.notes.at(0).name, "node_not_named");
}

TEST_F(AccountingTest, OnlyCountsUnrecordedJobsWithoutNodeList) {
  const auto out = read(
      "JobID|AllocTRES|ElapsedRaw\n41|gres/gpu=1|5\n50|gres/gpu=2|10\n50.0|gres/gpu=2|9\n"
      "51|gres/gpu=1|10\n52|cpu=4|10\n",
      as_host("hpc08"));
  EXPECT_EQ(out->jobs.size(), 1U);
  EXPECT_EQ(out->unplaced.count, 2U);
  EXPECT_EQ(out->unplaced.node_gpu_seconds, 30);
}

RC_GTEST_PROP(AccountingProperty, CountsEveryRowInAnyOrder, ()) {
  std::vector<std::vector<std::string>> rows{{"JobID", "AllocTRES", "ElapsedRaw", "NodeList"}};
  double expected = 0;
  for (int job = *rc::gen::inRange(1, 20); job > 0; --job) {
    const int gpus = *rc::gen::inRange(1, 9);
    const bool is_here = job == 1 || *rc::gen::arbitrary<bool>();
    const std::string tres = fmt::format("gres/gpu={}", gpus);
    const std::string node = is_here ? "n2" : "n[3-4]";
    rows.push_back({std::to_string(job), tres, "60", node});
    const std::string step = *rc::gen::element<std::string>(".0", ".batch", ".1", " cut");
    rows.push_back({std::to_string(job) + step, tres, "59", node});
    expected += is_here ? gpus * 60 : 0;
  }
  std::mt19937 random(*rc::gen::arbitrary<unsigned>());
  std::shuffle(rows.begin() + 1, rows.end(), random);
  const std::ptrdiff_t first_column = *rc::gen::inRange(0, 4);
  std::string text;
  for (std::vector<std::string>& row : rows) {
    std::ranges::rotate(row, row.begin() + first_column);
    text += fmt::format("{}\n", fmt::join(row, "|"));
  }
  const Accounting out = parse_sacct(text, {.node = "n2", .recorded_jobs = {{"1"}}}).value();
  RC_ASSERT(out.input.rows_read == rows.size());
  RC_ASSERT(out.input.rows_used + out.input.rows_skipped() == rows.size());
  double total = 0;
  for (const auto& [id, job] : out.jobs)
    total += job.node_gpu_seconds.value_or(0);
  RC_ASSERT(total == expected);
}

}  // namespace
}  // namespace daymark::usage
