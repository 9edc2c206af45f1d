// The fakes of the vendors' libraries, for tests.
#pragma once

#include <cstdlib>
#include <string>

#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::device::testing {

/// What the accelerators of one vendor are (fake/machine_internal.h), for as long as it lives.
class FakeChips {
 public:
  /// `variable` is the one by which the vendor's fake finds its file.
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
