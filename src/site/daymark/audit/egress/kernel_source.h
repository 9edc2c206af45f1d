// Counts every outbound packet of a cgroup and its descendants with eBPF programs
// (egress_counters.bpf.c). The programs are detached when the source is destroyed or the process
// dies. This needs root and Linux 6.1 or later.
#pragma once

#include <memory>
#include <string>

#include "daymark/audit/egress/source.h"

namespace daymark::egress {

struct KernelSourceOptions {
  std::string root;   ///< The mount point of cgroup v2.
  std::string group;  ///< The directory of the cgroup to record; empty for the whole machine.
  /// The maximum number of flows between two samples. Further traffic is counted as `unheld`. Each
  /// flow takes about 400 bytes of kernel memory.
  std::uint32_t flows = 16'384;
};

/// Errors: errc::egress_group, errc::bpf_refused.
[[nodiscard]] Outcome<std::unique_ptr<Source>> open_kernel_source(
    const KernelSourceOptions& options);

}  // namespace daymark::egress
