#include "daymark/os/process.h"

#include <csignal>

#include <gtest/gtest.h>
#include <unistd.h>

#include "daymark/base/errors.h"
#include "daymark/os/proc_fs.h"

namespace daymark::os {
namespace {

Process started(const ProcessOptions& options) {
  return Process::start(options, errc::internal).value();
}

TEST(Process, ReportsExitStatusesAsAShellDoes) {
  Process exits = started({{"/bin/sh", "-c", "exit 137"}});
  EXPECT_EQ(exits.wait(), 137);
  EXPECT_FALSE(exits.was_killed_by_signal());
  EXPECT_EQ(exits.poll(), 137) << "the status is remembered";
  EXPECT_EQ(exits.pid(), -1);

  Process sleeps = started({{"/bin/sleep", "60"}});
  EXPECT_FALSE(sleeps.poll());
  sleeps.kill();
  EXPECT_EQ(sleeps.poll(), 128 + SIGKILL);
  EXPECT_TRUE(sleeps.was_killed_by_signal());
}

TEST(Process, SearchesThePathOnlyOnRequest) {
  EXPECT_EQ(started({.arguments = {"true"}, .directory = "/"}).wait(), exec_failed_status);
  EXPECT_EQ(started({.arguments = {"true"}, .search_path = true}).wait(), 0);
  EXPECT_EQ(started({.arguments = {"/bin/true"}, .directory = "/nowhere"}).wait(),
            exec_failed_status);
}

TEST(Process, CapturesBothStreamsWithTheGivenEnvironmentAndDirectory) {
  const auto output = run_and_capture(
      {.arguments = {"name", "-c", "echo $0 $A ${HOME-unset}; pwd >&2; /bin/cat; exit 3"},
       .program = "/bin/sh",
       .environment = std::vector<std::string>{"A=b"},
       .directory = "/dev",
       .input = null_stream},
      errc::internal);
  ASSERT_TRUE(output);
  EXPECT_EQ(output->text, "name b unset\n/dev\n");
  EXPECT_EQ(output->status, 3);
}

TEST(Process, HasItsGroupAndItsProgramWhenStartReturns) {
  const Process same = started({{"/bin/sleep", "60"}});
  const Process group = started({.arguments = {"/bin/sleep", "60"}, .group = ProcessGroup::own});
  const Process session =
      started({.arguments = {"/bin/sleep", "60"}, .group = ProcessGroup::own_session});
  EXPECT_EQ(::getpgid(same.pid()), ::getpgid(0));
  EXPECT_EQ(::getpgid(group.pid()), group.pid());
  EXPECT_EQ(::getsid(session.pid()), session.pid());
  EXPECT_NE(ProcFs().link(same.pid(), "exe"), own_executable());
}

TEST(Process, KillsWhatTheChildLeavesInItsGroupOnRequest) {
  // The output ends only when the background process, which holds the pipe, has gone.
  Pipe pipe;
  Process child = started({.arguments = {"/bin/sh", "-c", "(sleep 20; echo survived) &"},
                           .output = pipe.write_end.get(),
                           .group = ProcessGroup::own_killed_on_exit});
  pipe.write_end.reset();
  EXPECT_EQ(child.wait(), 0);
  char first = 0;
  EXPECT_EQ(::read(pipe.read_end.get(), &first, 1), 0);
}

TEST(Process, AStopRequestTerminatesTheChild) {
  const std::stop_source stop;
  stop.request_stop();
  EXPECT_EQ(started({{"/bin/sleep", "60"}}).wait(stop.get_token()), 128 + SIGTERM);
}

TEST(Process, TheDestructorKillsUnlessTheChildWasReleased) {
  pid_t pid = started({{"/bin/sleep", "60"}}).pid();
  EXPECT_NE(::kill(pid, 0), 0);
  {
    Process child = started({{"/bin/sleep", "60"}});
    pid = child.pid();
    child.release();
  }
  EXPECT_FALSE(Process::adopt(pid).poll());
}

TEST(Process, ForkExitsWithTheResultOfItsBody) {
  EXPECT_EQ(Process::fork([] { return 9; }, errc::internal, "test")->wait(), 9);
}

}  // namespace
}  // namespace daymark::os
