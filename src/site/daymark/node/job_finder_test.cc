#include "daymark/node/job_finder.h"

#include <fstream>

#include <gtest/gtest.h>

#include "daymark/crypto/random.h"
#include "daymark/device/errors.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::node {
namespace {

class Holder final : public device::Driver {
 public:
  [[nodiscard]] std::string_view name() const override { return "holder"; }

  [[nodiscard]] unsigned chips() const override { return 8; }

  [[nodiscard]] Outcome<device::Identity> identify(unsigned /*chip*/) override { return {}; }

  [[nodiscard]] Outcome<usage::Sample> sample(unsigned /*chip*/) override { return {}; }

  [[nodiscard]] Outcome<std::vector<int>> processes(unsigned /*chip*/) override { return held_by; }

  std::vector<int> held_by;
};

class JobFinderTest : public ::testing::Test {
 protected:
  void run(int process, const std::string& groups) const {
    const std::string place = directory.path() + "/" + std::to_string(process);
    std::filesystem::create_directory(place);
    std::ofstream(place + "/cgroup") << groups;
  }

  /// The label of the job that was found, or an empty one.
  std::string found(unsigned chip) {
    const JobId id = finder.job_on(driver, chip);
    if (id == JobId{}) return {};
    return usage::read_job_labels(labels)->at(id).name;
  }

  tlog::testing::TemporaryFolder directory;
  std::string labels = directory.path() + "/usage.labels";
  crypto::SystemRandom random;
  Holder driver;
  JobFinder finder{
      {directory.path(), directory.path()}, usage::JobLabelFile::open(labels).value(), random};
};

TEST_F(JobFinderTest, UsesTheCgroupsOfTheGpusProcesses) {
  EXPECT_EQ(found(0), "");
  run(10, "0::/slurm/job_5/step_0");
  run(11, "0::/user.slice");
  run(12, "0::/slurm/job_6/step_0");
  driver.held_by = {10, 11};
  EXPECT_EQ(found(0), "slurm:5");
  driver.held_by = {12, 10};
  EXPECT_EQ(found(0), "slurm:5+slurm:6");
  driver.held_by = {11, 99};
  EXPECT_EQ(found(0), "");
}

TEST_F(JobFinderTest, PrefersTheSchedulersRecord) {
  run(10, "0::/slurm/job_5/step_0");
  driver.held_by = {10};
  std::ofstream(directory.path() + "/slurm-9") << "SLURM_JOB_ID=9\nSLURM_JOB_GPUS=1\n";
  EXPECT_EQ(found(0), "slurm:5");
  EXPECT_EQ(found(1), "slurm:9");
  driver.held_by.clear();
  EXPECT_EQ(found(1), "slurm:9") << "an idle GPU is the job's as well";
}

TEST_F(JobFinderTest, KeepsOneIdForAJob) {
  run(10, "0::/slurm/job_5/step_0");
  driver.held_by = {10};
  EXPECT_EQ(finder.job_on(driver, 0), finder.job_on(driver, 1));
  EXPECT_EQ(usage::read_job_labels(labels)->size(), 1U);
}

TEST_F(JobFinderTest, ANotesDevicesOverrideItsIndices) {
  installation::GovernedChip gpu;
  gpu.name = "gpu5";
  gpu.uuid = "GPU-5";
  finder.identify_gpus_with({{gpu}, nullptr, {}});
  std::ofstream(directory.path() + "/slurm-1")
      << "SLURM_JOB_ID=1\nSLURM_JOB_GPUS=3\nDAYMARK_DEVICES=GPU-5\n";
  EXPECT_EQ(found(3), "");
  EXPECT_NE(finder.scheduled_job_of("gpu5"), JobId{});
  EXPECT_EQ(finder.scheduled_job_of("gpu3"), JobId{});
}

}  // namespace
}  // namespace daymark::node
