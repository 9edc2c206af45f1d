// The files in the cluster quota service's directory. quota_service.h shows the layout.
#pragma once

#include <set>
#include <string>

#include "daymark/base/failure.h"
#include "daymark/base/random.h"
#include "daymark/cluster/record.h"
#include "daymark/tlog/log_store.h"

namespace daymark::cluster {

/// The stored form of an AllocationShare that an `open` request created.
struct StoredShare {
  std::string credential;
  std::uint32_t asked = 0;
  bool is_firm = false;  ///< True if it counts even when no GPUs back it.
  UnixMillis until;
  std::set<crypto::PublicKey> chips;
};

/// The state of an allocation that is not in the log.
struct StoredAllocation {
  UnixMillis until;
  bool counted = false;
  AllocationDetails opening;
  std::vector<StoredShare> shares = {};  // NOLINT(readability-redundant-member-init)
  /// The rate-limited credential that opened the allocation, or empty once another one has joined.
  std::string sole_host = {};  // NOLINT(readability-redundant-member-init)
};

/// The file is durable when this returns. Errors: errc::file_not_written.
[[nodiscard]] Outcome<void> save_allocation(const std::string& directory,
                                            const StoredAllocation& stored);
/// Errors: those of read_file, errc::pod_form, errc::cbor_*.
[[nodiscard]] Outcome<StoredAllocation> load_allocation(const std::string& directory,
                                                        const JobId& job);
/// If the file can't be removed, it stays until the service restarts.
void remove_allocation(const std::string& directory, const JobId& job);
/// Checks that an allocation could be saved now. Errors: errc::file_not_written.
[[nodiscard]] Outcome<void> check_pods_writable(const std::string& directory);

/// Opens the log, and creates both the log and its key if neither exists. Errors:
/// errc::folder_locked, errc::log_missing if only the log is missing, those of LogStore and of key
/// files.
[[nodiscard]] Outcome<tlog::LogStore> open_pod_log(const std::string& directory, Random& random);

/// Exports the log for verification. The service may be running. Job names are included only if
/// `names` is true. Errors: errc::log_missing, those of copy_log, LogStore and load_allocation.
[[nodiscard]] Outcome<Record> export_pods(const std::string& directory, bool names);

// Names from version 0.2.
[[nodiscard]] inline Outcome<void> save_pod(const std::string& directory,
                                            const StoredAllocation& stored) {
  return save_allocation(directory, stored);
}

[[nodiscard]] inline Outcome<StoredAllocation> load_pod(const std::string& directory,
                                                        const JobId& job) {
  return load_allocation(directory, job);
}

inline void remove_pod(const std::string& directory, const JobId& job) {
  remove_allocation(directory, job);
}

}  // namespace daymark::cluster
