// A command that goes on in the background once it is ready.
#pragma once

#include <string>

#include "daymark/base/failure.h"
#include "daymark/net/descriptor.h"

namespace daymark::cli {

/// The background half of a command that was detached; the other half waits for it at the terminal
/// and passes on how it ended, should it end first.
class Background {
 public:
  /// Splits the process; before any thread is started. Only the background half returns. Errors:
  /// errc::file_not_opened where the system refuses.
  [[nodiscard]] static Outcome<Background> begin();

  /// Lets the terminal go; what is printed from now on is added to `log_file`. Errors:
  /// errc::file_not_opened.
  [[nodiscard]] Outcome<void> ready(const std::string& log_file);

 private:
  explicit Background(net::Descriptor waiting) : waiting_(std::move(waiting)) {}

  net::Descriptor waiting_;
};

}  // namespace daymark::cli
