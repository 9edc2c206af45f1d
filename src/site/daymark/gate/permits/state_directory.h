// The files of `gate enforce` in an installation. Only the installation's owner can read them.
//
//   DIR/gate/lock         allows one `gate enforce` at a time
//   DIR/gate/secret       the key from which job IDs are derived
//   DIR/gate/state.json   the jobs and their permits
//   DIR/log/gate.log      events as JSON lines; gate.log.1 is the previous log
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "daymark/base/random.h"
#include "daymark/gate/permits/permit_manager.h"
#include "daymark/node/installation/directory.h"
#include "daymark/tlog/log_disk.h"
#include "daymark/usage/job_labels.h"

namespace daymark::permits {

struct GateState {
  bool is_open = false;
  UnixMillis time;
  std::vector<JobRecord> jobs = {};  // NOLINT(readability-redundant-member-init)
};

[[nodiscard]] std::string print_gate_state(const GateState& state);
/// Errors: errc::json_malformed.
[[nodiscard]] Result<GateState> parse_gate_state(const std::string& text);

/// Reads the saved state, which is empty if the gate has never run. Errors: errc::json_malformed
/// and read errors.
[[nodiscard]] Outcome<GateState> read_gate_state(const installation::Directory& folder);

/// Finds the job of a process from the contents of its /proc/PID/cgroup. A program that requests
/// its own permit uses that job's ID.
[[nodiscard]] std::optional<JobRecord> job_around(const GateState& state,
                                                  const std::string& groups);

/// Appends to gate.log. Returns false if it could not be written.
bool append_to_log(const installation::Directory& directory, const PermitLogEntry& note,
                   UnixMillis time);

/// While this object exists, the calling thread accesses files as the owner of the directory. Root
/// must not create files that the installation's service cannot read, or follow symbolic links that
/// another user planted.
class AsOwner {
 public:
  explicit AsOwner(const std::string& folder);
  AsOwner(const AsOwner&) = delete;
  AsOwner& operator=(const AsOwner&) = delete;
  AsOwner(AsOwner&&) = delete;
  AsOwner& operator=(AsOwner&&) = delete;
  ~AsOwner();

 private:
  int user_ = -1;
  int group_ = -1;
};

/// Not thread-safe.
class StateDirectory {
 public:
  /// Errors: errc::permits_running if another process holds the lock; errc::file_not_written.
  [[nodiscard]] static Outcome<StateDirectory> open(const installation::Directory& folder,
                                                    Random& random);

  /// The label's salt is the same after a restart, and reveals nothing about other jobs' salts.
  [[nodiscard]] usage::JobLabel label_of(const std::string& job) const;

  [[nodiscard]] Outcome<void> keep(const GateState& state) const;

  /// Appends to the log. Write errors are ignored, so that they do not stop the gate.
  void log(const PermitLogEntry& note, UnixMillis time) const;

  /// Spools labels for the node service to record. See node/refusals.h.
  [[nodiscard]] Outcome<bool> leave(const std::string& chip,
                                    const std::vector<usage::JobLabel>& labels) const;

 private:
  StateDirectory(installation::Directory folder, tlog::FolderLock lock, const ByteArray<32>& secret)
      : folder_(std::move(folder)), lock_(std::move(lock)), secret_(secret) {}

  installation::Directory folder_;
  tlog::FolderLock lock_;
  ByteArray<32> secret_;
};

}  // namespace daymark::permits
