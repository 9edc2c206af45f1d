// Moves a command to the background once it has started successfully.
#pragma once

#include <string>
#include <utility>

#include "daymark/base/failure.h"
#include "daymark/net/descriptor.h"

namespace daymark::installation {

/// The child of a process that has forked to run in the background. The parent stays in the
/// foreground. It exits with 0 when the child is ready, or with the child's status if the child
/// exits first.
class Background {
 public:
  /// Forks, and returns only in the child. Call it before starting any thread.
  /// Errors: errc::file_not_opened.
  [[nodiscard]] static Outcome<Background> begin();

  /// Appends all further output to `log_file`, and lets the parent exit.
  /// Errors: errc::file_not_opened.
  [[nodiscard]] Outcome<void> ready(const std::string& log_file);

 private:
  explicit Background(net::Descriptor to_parent) : to_parent_(std::move(to_parent)) {}

  net::Descriptor to_parent_;
};

}  // namespace daymark::installation
