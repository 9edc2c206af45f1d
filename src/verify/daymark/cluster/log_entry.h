// One entry of the log of pods: from now on a job has so many chips at work.
//
//   entry = [1, [job, name, chips, sum, bound, observed, time, reason]]
//
// A pod has an entry when it opens and one, with 0 chips, when it closes. The name of its job is
// hidden behind a salt, so that the log can be shown without it. docs/spec/cluster-quota.md.
#pragma once

#include <string_view>
#include <vector>

#include "daymark/base/units.h"
#include "daymark/cluster/allocation_table.h"

namespace daymark::cluster {

struct Entry {
  JobId job;                ///< drawn by the register: says nothing about the job
  Digest name{};            ///< hide_name
  std::uint32_t chips = 0;  ///< of this job; 0: its pod is closed
  std::uint32_t sum = 0;    ///< of all jobs, with this one
  ClusterLimit bound;       ///< of the chips of this job; meaningless where it closes
  UnixMillis time;
  Errc reason{};  ///< why it closed, or what its chips would have refused; 0: nothing
};

[[nodiscard]] std::vector<Byte> write_entry(const Entry& entry);
/// Errors: errc::pod_form, errc::cbor_*.
[[nodiscard]] Result<Entry> parse_entry(ByteView entry);

/// What an entry says of a job's name.
[[nodiscard]] Digest hide_name(const Digest& salt, std::string_view name);

/// Whether it can be a job's name: 1 to 200 bytes, none of them a control character.
[[nodiscard]] bool is_job_name(std::string_view name);

inline constexpr std::size_t job_name_max = 200;
/// Most chips that a pod can have.
inline constexpr std::uint32_t chips_max = 1'000'000;

}  // namespace daymark::cluster
