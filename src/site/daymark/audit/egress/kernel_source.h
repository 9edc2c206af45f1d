// Counts in the kernel, packet by packet, whatever happens between two looks: by BPF programs on a
// control group and all below. They go when this object or its process goes, however it ends.
// Linux 6.1 and later, root.
#pragma once

#include <memory>
#include <string>

#include "daymark/audit/egress/source.h"

namespace daymark::egress {

struct KernelSourceOptions {
  std::string root;   ///< where control groups are mounted; see find_group_root
  std::string group;  ///< the one to watch, below `root`; empty: all
  /// Flows between two looks; more are counted as unheld. Takes some 400 bytes of the kernel's
  /// memory for each.
  std::uint32_t flows = 16'384;
};

/// Errors: errc::egress_group, errc::bpf_refused.
[[nodiscard]] Outcome<std::unique_ptr<Source>> open_kernel_source(const KernelSourceOptions& watch);

}  // namespace daymark::egress
