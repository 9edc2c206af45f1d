// An entry in the cluster quota service's log, which records the new size of one job's allocation.
//
//   entry = [1, [job, name, chips, sum, bound, observed, time, reason]]
//
// There is an entry when an allocation opens, and one with 0 GPUs when it closes. The job's name is
// hashed with a salt, so that the log can be shared without it. See docs/spec/cluster-quota.md.
#pragma once

#include <string_view>
#include <vector>

#include "daymark/base/units.h"
#include "daymark/cluster/allocation_table.h"

namespace daymark::cluster {

struct Entry {
  JobId job;                ///< A random ID that reveals nothing about the job.
  Digest name{};            ///< The result of hide_name.
  std::uint32_t chips = 0;  ///< This job's GPUs, or 0 if the allocation is closed.
  std::uint32_t sum = 0;    ///< The total of all jobs, including this one.
  ClusterLimit bound;       ///< The limit of this job's GPUs. Ignored in a closing entry.
  UnixMillis time;
  Errc reason{};  ///< Why it closed, or why enforcing GPUs would have refused it, or 0.
};

[[nodiscard]] std::vector<Byte> write_entry(const Entry& entry);
/// Errors: errc::pod_form, errc::cbor_*.
[[nodiscard]] Result<Entry> parse_entry(ByteView entry);

/// The salted hash that an entry holds in place of the job's name.
[[nodiscard]] Digest hide_name(const Digest& salt, std::string_view name);

/// True if the name is 1 to 200 bytes long and contains no control characters.
[[nodiscard]] bool is_job_name(std::string_view name);

inline constexpr std::size_t job_name_max = 200;
/// The most GPUs that an allocation can have.
inline constexpr std::uint32_t chips_max = 1'000'000;

}  // namespace daymark::cluster
