// The folder of a register of pods (pod_register.h).
#pragma once

#include <set>
#include <string>

#include "daymark/base/failure.h"
#include "daymark/base/random.h"
#include "daymark/cluster/record.h"
#include "daymark/tlog/log_store.h"

namespace daymark::cluster {

/// A PodShare of `open`.
struct StoredShare {
  std::string credential;
  std::uint32_t asked = 0;
  bool is_firm = false;  ///< counts without chips behind it
  UnixMillis until;
  std::set<crypto::PublicKey> chips;
};

/// What the log does not say of a pod.
struct StoredAllocation {
  UnixMillis until;
  bool counted = false;
  AllocationDetails opening;
  std::vector<StoredShare> shares = {};  // NOLINT(readability-redundant-member-init)
  /// The credential with a quota that opened the pod, unless another one has joined it.
  std::string sole_host = {};  // NOLINT(readability-redundant-member-init)
};

/// Durable when it returns. Errors: errc::file_not_written.
[[nodiscard]] Outcome<void> save_pod(const std::string& folder, const StoredAllocation& kept);
/// Errors: those of read_file, errc::pod_form, errc::cbor_*.
[[nodiscard]] Outcome<StoredAllocation> load_pod(const std::string& folder, const JobId& job);
/// A file that cannot be removed stays until the register starts again.
void remove_pod(const std::string& folder, const JobId& job);
/// Whether a pod could be saved now. Errors: errc::file_not_written.
[[nodiscard]] Outcome<void> check_pods_writable(const std::string& folder);

/// The log, which is made with its key where the folder has neither. Errors: errc::folder_locked,
/// errc::log_missing where the log alone is gone; those of LogStore and of key files.
[[nodiscard]] Outcome<tlog::LogStore> open_pod_log(const std::string& folder, Random& random);

/// The register's record for whoever judges it; also while it serves. Names of jobs only where
/// `names`. Errors: errc::log_missing; those of copy_log, LogStore and load_pod.
[[nodiscard]] Outcome<Record> export_pods(const std::string& folder, bool names);

}  // namespace daymark::cluster
