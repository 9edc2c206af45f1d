#include "daymark/node/installation/background.h"

#include <cstdio>
#include <filesystem>

#include <gtest/gtest.h>
#include <unistd.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/os/process.h"

namespace daymark::installation {
namespace {

/// Runs `body` as the background child, and returns the exit status of the foreground process.
int foreground_status(const std::function<int(Background&)>& body) {
  std::fflush(stdout);
  const auto run = [&] {
    Outcome<Background> background = Background::begin();
    return background ? body(*background) : 99;
  };
  return os::Process::fork(run, errc::internal, "test").value().wait();
}

TEST(Background, ForegroundReportsAnExitBeforeTheChildIsReady) {
  EXPECT_EQ(foreground_status([](Background& /*background*/) { return 7; }), 7);
}

TEST(Background, ForegroundSucceedsOnceReadyAndLaterOutputGoesToTheLog) {
  const std::string log = std::filesystem::temp_directory_path() /
                          ("daymark-background-" + std::to_string(::getpid()) + ".log");
  os::Pipe alive;
  const int status = foreground_status([&](Background& background) {
    if (background.ready(log)) std::fputs("later", stderr);
    return 7;
  });
  EXPECT_EQ(status, 0);
  alive.write_end = net::Descriptor();
  char unused = 0;
  EXPECT_EQ(::read(alive.read_end.get(), &unused, 1), 0) << "returns when the child has exited";
  EXPECT_EQ(read_text(log).value_or(""), "later");
  std::filesystem::remove(log);
}

}  // namespace
}  // namespace daymark::installation
