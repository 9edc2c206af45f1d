// Maps the job IDs in usage records to names. A record identifies its job by a salted hash, so that
// disclosing a ledger reveals no users. The host stores the names in a file, and may disclose some.
//
//   job id = first 16 bytes of SHA-256("daymark job v1" || salt || name)
//
// The salt of a bound label is a hash of its other fields, so that the id covers them too. Other
// labels have a random salt, and only their name is signed (docs/spec/usage.md).
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/ids.h"

namespace daymark::usage {

struct JobLabel {
  ByteArray<16> salt{};  ///< Chosen when the host first sees the job, and after a restart.
  std::string name;      ///< "slurm:1234", "pod:UID", "container:ID"; several are joined by "+"
  std::string user;      ///< This and the next two are empty if they are unknown.
  std::string account;
  std::string partition;
  /// The file name of the program, for a job of `gate run`.
  std::string program = {};  // NOLINT(readability-redundant-member-init)
  /// The secret from which the salt of a bound label was derived.
  std::optional<ByteArray<16>> seed = {};  // NOLINT(readability-redundant-member-init)
  /// For a Kubernetes pod. The job ID does not cover them, and usage proofs leave them out.
  std::string pod_namespace = {};  // NOLINT(readability-redundant-member-init)
  std::string workload = {};       // NOLINT(readability-redundant-member-init)
  /// The host learned of this Slurm job only at its first step there, so earlier time is missing.
  bool from_first_step = false;
};

/// Derives the salt from a random `seed` and the label's user, account, partition and program.
[[nodiscard]] JobLabel bind_label(JobLabel label, const ByteArray<16>& seed);

/// True if the job ID covers every field of the label as it is now.
[[nodiscard]] bool is_bound(const JobLabel& label);

[[nodiscard]] JobId job_id(const JobLabel& label);

using JobLabels = std::map<JobId, JobLabel>;

/// Returns Slurm's job ID, such as "1234" for "slurm:1234+container:5c1f", or an empty string if
/// Slurm did not run the job.
[[nodiscard]] std::string_view slurm_job_of(std::string_view name);

/// Returns one line of a label file, including its line feed.
[[nodiscard]] std::string print_job_label(const JobLabel& label);

/// Appends labels to a JSON Lines file that only its owner can read. There must be only one writer
/// at a time.
class JobLabelFile {
 public:
  /// Creates the file if it is missing, and terminates a line that a crash left unfinished. Errors:
  /// errc::file_not_read, errc::file_not_written.
  [[nodiscard]] static Outcome<JobLabelFile> open(std::string path);

  /// Syncs the file before it returns. Errors: errc::file_not_written.
  [[nodiscard]] Outcome<void> append(const JobLabel& label);

 private:
  explicit JobLabelFile(std::string path) : path_(std::move(path)) {}

  std::string path_;
};

/// Returns all labels by job ID, or none if the file is missing. Lines that a crash truncated are
/// skipped. Errors: errc::file_not_read, errc::json_malformed with the line number.
[[nodiscard]] Outcome<JobLabels> read_job_labels(const std::string& path);

/// The same, but only the labels of these jobs. It parses only their lines and those of earlier
/// releases, which do not start with the job ID.
[[nodiscard]] Outcome<JobLabels> read_labels_of(const std::string& path,
                                                const std::set<JobId>& jobs);

}  // namespace daymark::usage
