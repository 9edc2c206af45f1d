// Logs a recurring failure only once.
#pragma once

#include <string>
#include <utility>

#include "daymark/base/error_table.h"
#include "daymark/base/failure.h"
#include "daymark/base/log.h"

namespace daymark::authority {

/// Writes a warning when a failure first occurs or changes. Not thread-safe.
class TroubleLog {
 public:
  /// `about` is the prefix of each warning.
  explicit TroubleLog(std::string about = {}) : about_(std::move(about)) {}

  template <class T>
  void note(const Outcome<T>& outcome) {
    const std::string line = outcome ? "" : about_ + describe(outcome.error());
    if (std::exchange(last_warning_, line) != line && !line.empty()) {
      write_log(LogLevel::warning, "authority", line);
    }
  }

 private:
  std::string about_;
  std::string last_warning_;
};

}  // namespace daymark::authority
