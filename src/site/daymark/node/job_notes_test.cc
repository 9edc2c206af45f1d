#include "daymark/node/job_notes.h"

#include <fstream>

#include <gtest/gtest.h>

#include "daymark/tlog/log_testing.h"

namespace daymark::node {
namespace {

class JobNotesTest : public ::testing::Test {
 protected:
  void write(const std::string& name, const std::string& text) const {
    std::ofstream(directory.path() + "/" + name) << text;
  }

  tlog::testing::TemporaryFolder directory;
  JobNotes notes{directory.path()};
};

TEST_F(JobNotesTest, TellTheJobOfAGpuUntilItEnds) {
  EXPECT_EQ(notes.job_on(0), nullptr);
  write("slurm-12",
        "SLURM_JOB_ID=12\nSLURM_JOB_GPUS=0,2\nSLURM_JOB_USER=ada\n"
        "SLURM_JOB_ACCOUNT=a=b\n");
  ASSERT_NE(notes.job_on(2), nullptr);
  EXPECT_EQ(notes.job_on(2)->label.name, "slurm:12");
  EXPECT_EQ(notes.job_on(2)->label.user, "ada");
  EXPECT_EQ(notes.job_on(2)->label.account, "a=b");
  EXPECT_EQ(notes.job_on(1), nullptr);
  std::filesystem::remove(directory.path() + "/slurm-12");
  EXPECT_EQ(notes.job_on(2), nullptr);
}

TEST_F(JobNotesTest, TellAJobByItsNameAndHowManyChipsItHasOnAllHosts) {
  write("slurm-12", "SLURM_JOB_ID=12\nSLURM_JOB_GPUS=0,2\nDAYMARK_CHIPS=16\n");
  write("slurm-13", "SLURM_JOB_ID=13\nDAYMARK_CHIPS=many\n");
  ASSERT_NE(notes.job_named("slurm:12"), nullptr);
  EXPECT_EQ(notes.job_named("slurm:12")->chips, 16U);
  EXPECT_EQ(notes.job_named("slurm:13")->chips, 0U);
  EXPECT_EQ(notes.job_named("slurm:1"), nullptr);
}

TEST_F(JobNotesTest, SkipMalformedFiles) {
  write("slurm-13", "SLURM_JOB_GPUS=0\n");
  write("other", "SLURM_JOB_ID=1\nSLURM_JOB_GPUS=0\n");
  write("slurm-14", std::string(70'000, 'x'));
  EXPECT_EQ(notes.job_on(0), nullptr);
  EXPECT_EQ(JobNotes("/nowhere").job_on(0), nullptr);
}

TEST(JobGpuList, IsReadAsSlurmWritesIt) {
  using Numbers = std::vector<unsigned>;
  EXPECT_EQ(parse_gpu_list("0,2"), (Numbers{0, 2}));
  EXPECT_EQ(parse_gpu_list("0-3,7"), (Numbers{0, 1, 2, 3, 7}));
  EXPECT_EQ(parse_gpu_list(""), Numbers{});
  EXPECT_EQ(parse_gpu_list("(null),3,4-,x,99999,5-2"), Numbers{3});
}

}  // namespace
}  // namespace daymark::node
