#include "daymark/gate/permits/job_programs.h"

#include <filesystem>
#include <fstream>

#include <gtest/gtest.h>

#include "daymark/base/error_table.h"
#include "daymark/base/file.h"
#include "daymark/gate/permits/gpu_allocator.h"
#include "daymark/governor/governor_testing.h"
#include "daymark/order/content_writer.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::permits {
namespace {

namespace fs = std::filesystem;

class JobProgramsTest : public ::testing::Test {
 protected:
  void SetUp() override {
    fs::create_directories(folder.path() + "/group");
    write("trainer", "the trainer");
    write("other", "another program");
    approve({"trainer"});
  }

  void write(const std::string& name, const std::string& text) const {
    std::ofstream(folder.path() + "/" + name) << text;
  }

  void approve(const std::vector<std::string>& names) const {
    order::PolicySource source;
    for (const std::string& name : names)
      source.programs.push_back({name, gate::open_program(executable(name)).value().digest});
    const std::vector<Byte> content = order::write_policy(source);
    ASSERT_TRUE(write_file(list, order::parse_policy(content)->programs));
  }

  [[nodiscard]] std::string executable(const std::string& name) const {
    fs::permissions(folder.path() + "/" + name, fs::perms::owner_all);
    return folder.path() + "/" + name;
  }

  void run(int process, const std::string& name) const {
    const std::string place = folder.path() + "/proc/" + std::to_string(process);
    fs::create_directories(place);
    fs::create_symlink(folder.path() + "/" + name, place + "/exe");
    std::ofstream(folder.path() + "/group/cgroup.procs", std::ios::app) << process << "\n";
  }

  tlog::testing::TemporaryFolder folder;
  std::string list = folder.path() + "/programs.cbor";
  FoundJob job{"service:a", {{folder.path() + "/group", {1}, 2}}, 1, false};
};

TEST_F(JobProgramsTest, TheApprovedOneIsFoundAmongTheJobs) {
  JobPrograms programs = JobPrograms::open({list}, folder.path() + "/proc").value();
  EXPECT_EQ(programs.of(job), nullptr);
  run(10, "other");
  EXPECT_EQ(programs.of(job), nullptr);
  run(11, "trainer");
  const auto found = programs.of(job);
  ASSERT_NE(found, nullptr);
  EXPECT_EQ(found->name, "trainer");
  EXPECT_EQ(programs.of(job), found) << "the same as long as nothing changes";
  approve({"other", "trainer"});
  const auto again = programs.of(job);
  ASSERT_NE(again, nullptr);
  EXPECT_NE(again, found) << "other proofs";
  fs::remove(list);
  EXPECT_EQ(programs.of(job), again) << "the old list goes on";
}

TEST_F(JobProgramsTest, TheChipPermitsItAndNoOther) {
  order::testing::World world;
  governor::testing::Device device(world);
  device.enrol();
  device.range();
  governor::testing::Terms terms;
  terms.program_root = gate::ApprovedPrograms::parse(read_file(list).value())->root();
  device.license(terms);
  JobPrograms programs = JobPrograms::open({list}, folder.path() + "/proc").value();
  GpuAllocator allocator({{"gpu0", [&](ByteView request) -> Outcome<std::vector<Byte>> {
                             return device.exchange(request);
                           }}});
  GrantRequest question{JobId{ByteArray<16>{1}}, {}, hours(1)};
  question.need.chips = question.need.world = 1;
  run(10, "other");
  question.need.program = programs.of(job);
  EXPECT_EQ(governor::testing::verdict(allocator.get(question)), "gov_program");
  run(11, "trainer");
  question.need.program = programs.of(job);
  EXPECT_EQ(governor::testing::verdict(allocator.get(question)), "ok");
}

TEST_F(JobProgramsTest, AListThatIsNoneIsNamed) {
  for (const char* const name : {"/trainer", "/nothing"}) {
    const auto programs = JobPrograms::open({folder.path() + name});
    ASSERT_FALSE(programs) << name;
    EXPECT_EQ(programs.error().subject, folder.path() + name);
  }
  EXPECT_FALSE(JobPrograms::open({}).value().are_asked());
}

}  // namespace
}  // namespace daymark::permits
