// Somebody who cleans up where this program can't: after kill -9.
#pragma once

#include <string>

#include "daymark/base/failure.h"
#include "daymark/net/descriptor.h"

namespace daymark::cli {

/// A process that removes `path` with all that is in it once this one has ended, however that was.
/// Make it before any thread begins.
class Guard {
 public:
  /// Errors: errc::gate_not_started.
  [[nodiscard]] static Outcome<Guard> over(const std::string& path);

 private:
  explicit Guard(int file) : alive_(file) {}

  net::Descriptor alive_;  ///< closed by the system when this process ends
};

}  // namespace daymark::cli
