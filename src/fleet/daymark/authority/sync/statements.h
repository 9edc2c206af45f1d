// Verifies and stores what hosts hand in, many statements at a time.
#pragma once

#include "daymark/authority/access/door.h"
#include "daymark/authority/licences/renewal_desk.h"
#include "daymark/authority/orders/charter_chain.h"
#include "daymark/authority/protocol/sync_message.h"
#include "daymark/authority/work_queue.h"

namespace daymark::authority {
class Authority;
}

namespace daymark::authority::sync {

/// A statement, who brought it, and what became of it.
struct Submission {
  Kind kind = Kind::renewal;
  ChipId chip;
  ByteView body;
  const Caller* caller = nullptr;
  Outcome<void> stored = {};  ///< A submission that has failed beforehand is skipped.
  Errc finding{};             ///< As in Verdict.
};

struct StatementStores {
  Records& records;
  const lanes::Verifier& verifier;
  UnixMillis now;
  const CharterChain* charters = nullptr;  ///< Needed for beacon receipts.
  RenewalDesk* renewals = nullptr;         ///< Needed for renewal requests.
};

/// Applies the rules of ChipDesk and RenewalDesk to each submission. Attestations come first,
/// because they can show that a GPU is on the caller's host. Signatures are verified
/// together, and there is one commit for the renewal requests and one for the rest. A submission
/// succeeds only once it is durable. At most `renewal_group_max` may be given.
void store_statements(const StatementStores& stores, std::span<Submission* const> group);

/// The submissions view the request and the caller.
[[nodiscard]] std::vector<Submission> submissions_of(const Request& request, const Caller& caller);

/// Errors: that of a submission which failed through no fault of its own, and should be repeated.
[[nodiscard]] Outcome<std::vector<Verdict>> verdicts_of(std::span<const Submission> submissions);

/// The group commit: one thread verifies and writes the statements from all connections.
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
