// Removes decrypted data from disk even if this process is killed with SIGKILL.
#pragma once

#include <string>
#include <utility>

#include "daymark/base/failure.h"
#include "daymark/net/descriptor.h"

namespace daymark::unseal {

/// A helper process that removes `path` recursively once this object is destroyed or this process
/// exits, for whatever reason.
class CleanupGuard {
 public:
  /// Call this before any thread starts. Errors: errc::gate_not_started.
  [[nodiscard]] static Outcome<CleanupGuard> start(const std::string& path);

 private:
  explicit CleanupGuard(net::Descriptor alive) : alive_(std::move(alive)) {}

  net::Descriptor alive_;  ///< The helper waits for this end of a pipe to be closed.
};

}  // namespace daymark::unseal
