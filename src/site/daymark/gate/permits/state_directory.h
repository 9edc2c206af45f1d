// What `gate enforce` keeps in an installation, all of it for the owner of the installation alone:
//
//   FOLDER/gate/lock, secret    one keeper at a time; what ids of jobs are made with
//   FOLDER/gate/state.json      who has a permit, as of the newest change
//   FOLDER/log/gate.log         what happened, a JSON object a line; gate.log.1 is the one before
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

/// What the gate kept last; nothing where it never ran. Errors: as above, and of reading.
[[nodiscard]] Outcome<GateState> read_gate_state(const installation::Directory& folder);

/// The job of a process, by the content of its /proc/PID/cgroup: a program that asks for a permit
/// of its own asks under that job's id.
[[nodiscard]] std::optional<JobRecord> job_around(const GateState& state,
                                                  const std::string& groups);

/// Writes files as whoever owns a folder, while it lives: root must not leave what the
/// installation's own service can't read, nor follow links that others laid. Per thread.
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
  /// Errors: errc::permits_running where another process keeps the gate; errc::file_not_written.
  [[nodiscard]] static Outcome<StateDirectory> open(const installation::Directory& folder,
                                                    Random& random);

  /// One salt for a name, today and after a restart, which tells nothing about those of others.
  [[nodiscard]] usage::JobLabel label_of(const std::string& job) const;

  [[nodiscard]] Outcome<void> keep(const GateState& state) const;

  /// Appends to the log. A log that can't be written stops no gate.
  void log(const PermitLogEntry& note, UnixMillis time) const;

  /// For the service that counts: see node/refusals.h.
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
