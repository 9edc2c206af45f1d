// An additional check on a running job, which can make the gate freeze it.
#pragma once

#include <sys/types.h>

#include "daymark/base/failure.h"

namespace daymark::gate {

/// The gate calls a watch from one thread. The watch must outlive the job.
class JobWatch {
 public:
  JobWatch() = default;
  JobWatch(const JobWatch&) = delete;
  JobWatch& operator=(const JobWatch&) = delete;
  JobWatch(JobWatch&&) = delete;
  JobWatch& operator=(JobWatch&&) = delete;
  virtual ~JobWatch() = default;

  /// Called when the job has started. `group` is its process group and the ID of its first process.
  virtual void begin(pid_t group) = 0;

  /// Called several times a second. If it returns an error, the job is frozen and gives up its
  /// permit until the error clears. The error's subject is the file concerned.
  [[nodiscard]] virtual Outcome<void> look() = 0;
};

}  // namespace daymark::gate
