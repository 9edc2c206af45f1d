// The group commit: statements from all connections are verified and written by one thread.
#pragma once

#include "daymark/authority/sync/statements.h"
#include "daymark/authority/work_queue.h"

namespace daymark::authority {
class Authority;
}

namespace daymark::authority::sync {

/// Thread-safe if the authority is concurrent. Otherwise it has no thread, and stores at once.
class StatementWriter {
 public:
  explicit StatementWriter(Authority& authority);

  /// Calls `done`, possibly on another thread, when every submission has its result. They must live
  /// until then, and be at most `statements_max`.
  void store_then(std::span<Submission> submissions, std::function<void()> done);
  /// Waits for that.
  void store(std::span<Submission> submissions);

 private:
  struct Job {
    std::span<Submission> submissions;
    std::function<void()> done;
  };

  void process(std::span<const Job> jobs);

  Authority& authority_;
  std::unique_ptr<lanes::Verifier> verifier_ = lanes::fastest_verifier();
  WorkQueue<Job> queue_;
};

}  // namespace daymark::authority::sync
