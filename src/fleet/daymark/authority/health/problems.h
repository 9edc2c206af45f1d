// What an authority's background tasks and its signers have found out, for GET /problems.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "daymark/authority/client/problems.h"
#include "daymark/base/failure.h"
#include "daymark/base/mutex.h"
#include "daymark/base/units.h"

namespace daymark::authority {

struct ProblemNotes {
  bool peers_checked = false;
  std::set<std::string> silent_peers;  ///< The URLs that did not respond to their last query.
  bool issues_licences = false;
  std::string directory;  ///< The authority's directory. Empty if the store is a database.
  std::optional<Failure> draft_failure;  ///< Why the last attempt to draft licences failed.
  std::string terms_file;  ///< The terms of scheduled licences. Empty if there is no schedule.
  std::string geofence_problem;             ///< As from Geofences::problem_in.
  std::string certificate_file;             ///< Empty without TLS.
  std::optional<UnixMillis> serving_since;  ///< Empty unless the background tasks are running.
  std::vector<SilentHost> silent_hosts;     ///< The last result of find_silent_hosts.
  std::chrono::steady_clock::time_point silent_hosts_expire;
  // Authority::problem_notes fills in the rest.
  Outcome<void> log;                            ///< The result of Authority::check_log.
  std::map<std::string, std::string> refusals;  ///< As in IssueDesk.
  std::optional<UnixMillis> waiting_since;      ///< As in IssueDesk.
};

/// Thread-safe.
class ProblemBoard {
 public:
  /// Calls `change` with the notes while no other thread uses them.
  template <class Change>
  void update(const Change& change) {
    const MutexLock lock(mutex_);
    change(notes_);
  }

  [[nodiscard]] ProblemNotes notes() const {
    const MutexLock lock(mutex_);
    return notes_;
  }

 private:
  mutable Mutex mutex_;
  ProblemNotes notes_ DAYMARK_GUARDED_BY(mutex_);
};

}  // namespace daymark::authority
