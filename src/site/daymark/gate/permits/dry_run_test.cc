#include "daymark/gate/permits/dry_run.h"

#include <fstream>

#include <gtest/gtest.h>

#include "daymark/gate/permits/permits_testing.h"
#include "daymark/governor/errors.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::permits {
namespace {

TEST(DryRun, JudgesEveryUserOfAGpuAndTakesNoPermit) {
  const tlog::testing::TemporaryFolder notes;
  std::ofstream(notes.path() + "/slurm-1") << "SLURM_JOB_ID=1\nSLURM_JOB_GPUS=1\n";
  std::ofstream(notes.path() + "/slurm-2") << "SLURM_JOB_ID=2\nSLURM_JOB_GPUS=0\nDAYMARK_CHIPS=9\n";
  std::ofstream(notes.path() + "/slurm-3") << "SLURM_JOB_ID=3\n";
  ManualClock clock{order::testing::world_start};
  testing::Chips chips(2, clock);
  chips.license({.cluster_max = 8});
  EnforcingOptions options;
  options.root = "/c";
  options.slices = {"/c/s"};
  options.settings.always = {"nightly.service"};
  GpuUsers users;
  for (const std::string number : {"1", "2", "3"})
    users.jobs.push_back({"slurm:" + number, {{"/c/s/job_" + number, {}, 0}}});
  users.jobs.push_back({"keeper:dcgm.service", {{"/c/s/dcgm.service", {}, 0}}, 0, true});
  for (const char* const group : {"/s/dcgm.service", "/s/job_1/step_0", "/s/job_10", "/elsewhere"})
    users.holders.push_back({7, 0, "program", group, {}});
  users.attempts = {{"/s/cron.service", "nvidia-smi"},
                    {"/s/nightly.service", "nvidia-smi"},
                    {"/s/pod1/a", "probe", "gpu-operator/gone"},
                    {"/s/pod2/a", "probe", "team/gone"}};
  GpuRequestFinder requests({notes.path()}, {}, JobPrograms::open({}).value());
  GpuAllocator allocator(chips.connections());

  const std::vector<Prediction> predictions = predict(options, users, requests, allocator);
  std::vector<std::string> lines;
  lines.reserve(predictions.size());
  for (const Prediction& one : predictions) {
    lines.push_back(std::string(name_of(one.verdict)) + " " +
                    (one.pod.empty() ? one.workload : one.pod));
  }
  EXPECT_EQ(lines, (std::vector<std::string>{"frozen slurm:2", "refused /s/cron.service",
                                             "refused /s/job_10", "refused team/gone",
                                             "unguarded /elsewhere", "permitted slurm:1",
                                             "allowed dcgm.service"}));
  EXPECT_EQ(predictions.front().reason->error.code, errc::gov_cluster);
  EXPECT_EQ(chips.at(1).client().status()->status.job, JobId{});
}

TEST(DryRun, ReadsRecentAttemptsFromTheLog) {
  const PermitLogEntry attempt{.event = PermitEvent::attempt, .cgroup = "/a", .program = "smi"};
  const std::string line = to_json_line(attempt, UnixMillis{9000});
  const auto found = attempts_in_log(to_json_line(attempt, UnixMillis{1000}) + line +
                                         to_json_line({}, UnixMillis{9000}) + line.substr(0, 60),
                                     UnixMillis{5000});
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].cgroup + " " + found[0].program, "/a smi");
}

}  // namespace
}  // namespace daymark::permits
