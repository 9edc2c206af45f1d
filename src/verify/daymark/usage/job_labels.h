// What the job ids of usage records mean. A record names its job by a salted hash, so that a ledger
// that is shown tells nobody who worked; the host keeps the names in a file, and may show some.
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
  ByteArray<16> salt{};  ///< drawn when the host first saw the job; anew after a restart
  std::string name;      ///< "slurm:1234", "pod:UID", "container:ID"; several are joined by "+"
  std::string user;      ///< these three are empty where unknown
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

/// The number that Slurm gave the job: "1234" of "slurm:1234+container:5c1f"; empty where Slurm did
/// not run it.
[[nodiscard]] std::string_view slurm_job_of(std::string_view name);

/// One line of a file of labels, with its end.
[[nodiscard]] std::string print_job_label(const JobLabel& label);

/// Appends labels to a file that its owner alone may read: a JSON object a line. One writer at a
/// time.
class JobLabelFile {
 public:
  /// Makes the file if there is none, and ends a line that a crash left unfinished. Errors:
  /// errc::file_not_read, errc::file_not_written.
  [[nodiscard]] static Outcome<JobLabelFile> open(std::string path);

  /// On disk when it returns. Errors: errc::file_not_written.
  [[nodiscard]] Outcome<void> append(const JobLabel& label);

 private:
  explicit JobLabelFile(std::string path) : path_(std::move(path)) {}

  std::string path_;
};

/// All labels by job id; none where there is no file. Lines that a crash cut are passed over.
/// Errors: errc::file_not_read, errc::json_malformed with the number of the line.
[[nodiscard]] Outcome<JobLabels> read_job_labels(const std::string& path);

/// The same, but only the labels of these jobs. It parses only their lines and those of earlier
/// releases, which do not start with the job ID.
[[nodiscard]] Outcome<JobLabels> read_labels_of(const std::string& path,
                                                const std::set<JobId>& jobs);

}  // namespace daymark::usage
