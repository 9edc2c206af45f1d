#include "daymark/gate/permits/state_directory.h"

#include <filesystem>

#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

#include "daymark/base/file.h"
#include "daymark/crypto/random.h"
#include "daymark/gate/permits/errors.h"
#include "daymark/governor/errors.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::permits {
namespace {

class StateDirectoryTest : public ::testing::Test {
 protected:
  [[nodiscard]] unsigned owner_of(const std::string& path) const {
    struct stat about{};
    EXPECT_EQ(::stat((place.path() + path).c_str(), &about), 0) << path;
    return about.st_uid;
  }

  tlog::testing::TemporaryFolder place;
  installation::Directory folder{place.path()};
  crypto::SystemRandom random;
};

TEST_F(StateDirectoryTest, AJobKeepsItsIdOverARestart) {
  const JobId before = usage::job_id(StateDirectory::open(folder, random)->label_of("slurm:1"));
  const auto again = StateDirectory::open(folder, random);
  EXPECT_EQ(usage::job_id(again->label_of("slurm:1")), before);
  EXPECT_NE(usage::job_id(again->label_of("slurm:2")), before);
  EXPECT_NE(again->label_of("slurm:2").salt, again->label_of("slurm:1").salt)
      << "who learns one can't try the others";
  EXPECT_TRUE(read_secret(folder.gate() + "/secret"));
}

TEST_F(StateDirectoryTest, CanBeOpenedOnlyOnceAtATime) {
  const auto first = StateDirectory::open(folder, random);
  ASSERT_TRUE(first);
  const auto second = StateDirectory::open(folder, random);
  ASSERT_FALSE(second);
  EXPECT_EQ(second.error().error.code, errc::permits_running);
}

TEST_F(StateDirectoryTest, ReadsBackWhatItKept) {
  EXPECT_TRUE(read_gate_state(folder)->jobs.empty());
  const auto gate = StateDirectory::open(folder, random);
  JobRecord job{"slurm:1", JobId{ByteArray<16>{7}}, {"gpu0", "gpu3"}, UnixMillis{1234}};
  job.stage = gate::StopStage::frozen;
  job.reason = errc::gov_suspended;
  ASSERT_TRUE(gate->keep({true, UnixMillis{99}, {job, {"slurm:2", {}}}}));
  const GateState read = read_gate_state(folder).value();
  EXPECT_TRUE(read.is_open);
  ASSERT_EQ(read.jobs.size(), 2U);
  EXPECT_EQ(read.jobs[0].name, job.name);
  EXPECT_EQ(read.jobs[0].id, job.id);
  EXPECT_EQ(read.jobs[0].chips, job.chips);
  EXPECT_EQ(read.jobs[0].until, job.until);
  EXPECT_EQ(read.jobs[0].stage, job.stage);
  EXPECT_EQ(read.jobs[0].reason, job.reason);
}

TEST_F(StateDirectoryTest, KnowsTheJobAroundAProcess) {
  const GateState state{true, {}, {{"service:a.service", {}}, {"slurm:7", {}}, {"slurm:71", {}}}};
  const auto name = [&](const char* groups) {
    const auto job = job_around(state, groups);
    return job ? job->name : "";
  };
  EXPECT_EQ(name("1:cpu:/\n0::/system.slice/slurmstepd.scope/job_7/step_0/user"), "slurm:7");
  EXPECT_EQ(name("0::/system.slice/a.service"), "service:a.service");
  EXPECT_EQ(name("0::/system.slice/a.service/below\n"), "service:a.service");
  EXPECT_EQ(name("0::/system.slice/aa.service\n"), "");
  EXPECT_EQ(name("0::/slurm/job_8"), "");
}

TEST_F(StateDirectoryTest, HalfAFileIsNone) {
  const std::string whole = print_gate_state({true, {}, {{"slurm:1", {}}}});
  EXPECT_TRUE(parse_gate_state(whole));
  for (std::size_t size = 0; size + 2 < whole.size(); ++size)
    EXPECT_FALSE(parse_gate_state(whole.substr(0, size))) << size;
}

TEST_F(StateDirectoryTest, RootLeavesItToTheInstallationsOwner) {
  if (::geteuid() != 0) GTEST_SKIP() << "only root writes for others";
  constexpr unsigned nobody = 65'534;
  std::filesystem::create_directories(folder.chip("gpu0"));
  for (const std::string& path : {place.path(), folder.chip("gpu0"), place.path() + "/chips"})
    ASSERT_EQ(::chown(path.c_str(), nobody, nobody), 0);
  const auto gate = StateDirectory::open(folder, random);
  ASSERT_TRUE(gate);
  gate->log({PermitEvent::open}, {});
  ASSERT_TRUE(gate->leave("gpu0", {gate->label_of("slurm:1")}).value());
  for (const char* const path :
       {"/gate", "/gate/secret", "/log/gate.log", "/chips/gpu0/refused.labels"})
    EXPECT_EQ(owner_of(path), nobody);
  // A symbolic link cannot make root write where the owner could not.
  const tlog::testing::TemporaryFolder of_root;
  const auto write = [&] { return write_text(of_root.path() + "/file", "x").has_value(); };
  {
    const AsOwner owner(place.path());
    EXPECT_FALSE(write());
  }
  EXPECT_TRUE(write());
}

}  // namespace
}  // namespace daymark::permits
