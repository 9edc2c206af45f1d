// Configures the mocks of the vendors' libraries, for tests.
#pragma once

#include <cstdlib>
#include <string>

#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::device::testing {

/// Describes one vendor's mock GPUs (fake/machine_internal.h) until this object is destroyed.
class FakeChips {
 public:
  /// `variable` is the environment variable in which the mock looks for its description file.
  explicit FakeChips(const char* variable) : variable_(variable) {
    ::setenv(variable, file.c_str(), 1);  // NOLINT(concurrency-mt-unsafe)
  }

  FakeChips(const FakeChips&) = delete;
  FakeChips& operator=(const FakeChips&) = delete;
  FakeChips(FakeChips&&) = delete;
  FakeChips& operator=(FakeChips&&) = delete;

  ~FakeChips() { ::unsetenv(variable_); }  // NOLINT(concurrency-mt-unsafe)

  void say(const std::string& lines) const { EXPECT_TRUE(write_text(file, lines)); }

 private:
  const char* variable_;
  tlog::testing::TemporaryFolder folder_;

 public:
  const std::string file = folder_.path() + "/chips.txt";
};

}  // namespace daymark::device::testing
