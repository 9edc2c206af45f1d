#include "daymark/gate/job_processes.h"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include "daymark/base/file.h"

namespace daymark::gate {
namespace {

/// Provides a mock /proc.
class Processes : public ::testing::Test {
 protected:
  Processes() {
    std::string pattern = ::testing::TempDir() + "daymark-processes-XXXXXX";
    EXPECT_NE(::mkdtemp(pattern.data()), nullptr);
    folder_ = pattern;
  }

  ~Processes() override { std::filesystem::remove_all(folder_); }

  void put(const ProcessLine& one) const {
    const std::string place = fmt::format("{}/{}", folder_, one.id);
    std::filesystem::create_directories(place);
    std::string line = fmt::format("{} (a) b (c) {} {} {}", one.id, one.is_ended ? 'Z' : 'S',
                                   one.parent, one.group);
    for (int field = 6; field < 22; ++field)
      line += " -1";
    ASSERT_TRUE(write_text(place + "/stat", line + fmt::format(" {} 0 0", one.started)));
  }

  void end(pid_t id) const { std::filesystem::remove_all(fmt::format("{}/{}", folder_, id)); }

  static std::vector<pid_t> ids(const std::vector<ProcessLine>& processes) {
    std::vector<pid_t> out;
    for (const ProcessLine& one : processes)
      out.push_back(one.id);
    std::ranges::sort(out);
    return out;
  }

  std::string folder_;
};

TEST_F(Processes, ThoseOfTheGroupAndTheirDescendants) {
  put({100, 1, 100, 5});
  put({90, 101, 90, 7});  // A child whose ID is lower than its parent's.
  put({101, 100, 100, 6});
  put({102, 90, 102, 8});
  put({103, 1, 103, 9});
  put({104, 100, 100, 9, true});
  std::filesystem::create_directories(folder_ + "/self");
  JobProcesses job(100, folder_);
  EXPECT_EQ(ids(job.look()), (std::vector<pid_t>{90, 100, 101, 102}));
}

TEST_F(Processes, WhoeverWasSeenOnceStaysKnown) {
  put({100, 1, 100, 5});
  put({101, 100, 101, 6});
  JobProcesses job(100, folder_);
  EXPECT_EQ(ids(job.look()), (std::vector<pid_t>{100, 101}));
  end(100);
  put({101, 1, 101, 6});
  put({105, 101, 105, 9});
  EXPECT_EQ(ids(job.look()), (std::vector<pid_t>{101, 105}));
  put({101, 1, 101, 60});  // The ID has been reused.
  put({105, 1, 105, 9});
  EXPECT_EQ(ids(job.look()), std::vector<pid_t>{105});
  end(105);
  EXPECT_TRUE(job.look().empty());
}

TEST(ProcessLines, AreReadWhateverTheNameHolds) {
  const auto own = read_text("/proc/self/stat", 4096);
  ASSERT_TRUE(own);
  const auto line = parse_process_line(*own);
  ASSERT_TRUE(line);
  EXPECT_EQ(line->id, ::getpid());
  EXPECT_EQ(line->parent, ::getppid());
  EXPECT_EQ(line->group, ::getpgid(0));
  EXPECT_FALSE(parse_process_line(""));
  EXPECT_FALSE(parse_process_line("12 (x) S 1 1"));
  EXPECT_FALSE(parse_process_line("x (x) S 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1"));
}

}  // namespace
}  // namespace daymark::gate
