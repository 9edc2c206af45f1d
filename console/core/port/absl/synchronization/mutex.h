// Abseil's mutex for a module with one thread.
#pragma once

#include "absl/base/thread_annotations.h"
#include "absl/time/time.h"

namespace absl {
ABSL_NAMESPACE_BEGIN

struct Mutex {
  void Lock() {}

  void Unlock() {}
};

struct MutexLock {
  explicit MutexLock(Mutex*) {}
};

ABSL_NAMESPACE_END
}  // namespace absl
