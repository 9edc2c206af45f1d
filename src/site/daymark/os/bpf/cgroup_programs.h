// Attaches eBPF programs to a cgroup so that they stay after the attaching process exits. Programs
// are attached with BPF_F_ALLOW_MULTI: other programs can be attached to the same cgroup or its
// descendants, none overrides another, and an operation is allowed only if all of them allow it.
// All functions fail with errc::bpf_refused and the kernel's error message.
#pragma once

#include <cstdint>
#include <vector>

#include <linux/bpf.h>

#include "daymark/base/failure.h"

namespace daymark::bpf {

struct CgroupHook {
  int group = -1;  ///< A file descriptor for the cgroup's directory.
  bpf_attach_type hook{};
};

/// Returns the IDs of the programs that are attached directly to the cgroup.
[[nodiscard]] Outcome<std::vector<std::uint32_t>> programs_on(CgroupHook place);

/// Attaches a program. The same program cannot be attached to a cgroup twice.
[[nodiscard]] Outcome<void> put_program(CgroupHook place, int program);
/// Replaces `program` with `by` atomically, so that no operation goes unchecked.
[[nodiscard]] Outcome<void> replace_program(CgroupHook place, int program, int by);
[[nodiscard]] Outcome<void> take_program(CgroupHook place, int program);

}  // namespace daymark::bpf
