#include "daymark/os/supervisor/process.h"

#include <chrono>
#include <filesystem>
#include <thread>

#include <gtest/gtest.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"

namespace daymark::supervisor {
namespace {

std::string log_of(const char* name) {
  const std::string path = testing::TempDir() + "process_" + name + ".log";
  std::filesystem::remove(path);
  return path;
}

std::optional<int> wait_for(Process& process) {
  for (int i = 0; i < 500; ++i) {
    if (const auto status = process.ended()) return status;
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
  return std::nullopt;
}

TEST(Process, KeepsItsOutputAndStatus) {
  const std::string log = log_of("output");
  const auto process =
      start_process({{"/bin/sh", "-c", "echo out; echo problem >&2; exit 7"}, log});
  ASSERT_TRUE(process);
  EXPECT_EQ(wait_for(**process), 7);
  EXPECT_EQ((*process)->ended(), 7) << "the status stays";
  EXPECT_EQ(read_text(log).value_or(""), "out\nproblem\n");
}

TEST(Process, TakesTheStopSignal) {
  const auto process = start_process({{"/bin/sleep", "60"}, log_of("stop")});
  ASSERT_TRUE(process);
  EXPECT_FALSE((*process)->ended());
  (*process)->ask_end();
  EXPECT_EQ(wait_for(**process), 128 + 15);
}

TEST(Process, NamesALogThatCantBeWritten) {
  const auto process = start_process({{"/bin/true"}, "/nowhere/x.log"});
  ASSERT_FALSE(process);
  EXPECT_EQ(process.error().error.code, errc::file_not_opened);
  EXPECT_EQ(process.error().subject, "/nowhere/x.log");
}

}  // namespace
}  // namespace daymark::supervisor
