// The device gate for kernels whose helpers tell a device program about the current process and the
// ancestors of its cgroup. Linux has done so since 6.1.
#include <linux/bpf.h>

// These need the types from the kernel's headers.
#include <bpf/bpf_helpers.h>

struct ancestors {};

static __always_inline struct ancestors find_ancestors(void) {
  return (struct ancestors){};
}

// Returns the ID of the process's cgroup or ancestor at this depth, or 0 if there is none.
static __always_inline __u64 ancestor_id(const struct ancestors* ancestors, int level) {
  (void)ancestors;
  return bpf_get_current_ancestor_cgroup_id(level);
}

// Stores the name of the process, and returns its ID.
static __always_inline __u32 identify_process(char (*name)[16]) {
  bpf_get_current_comm(*name, sizeof *name);
  return bpf_get_current_pid_tgid() >> 32;
}

#include "device_gate.bpf.inc"

// The kernel offers only helpers that are not GPL-only to a program with this licence.
char licence[] SEC("license") = "Apache-2.0";
