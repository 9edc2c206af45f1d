// SPDX-License-Identifier: Apache-2.0 OR GPL-2.0-only
//
// The device gate for kernels that lack the helpers of device_gate.bpf.c. It reads the same values
// from the kernel's structures, whose layout libbpf takes from the kernel's type information (BTF).
// No permit is copied to child cgroups, so a new cgroup is covered even while Daymark is stopped.
#include <linux/bpf.h>

// These need the types from the kernel's headers.
#include <bpf/bpf_core_read.h>
#include <bpf/bpf_helpers.h>

// Only the names of these fields matter, because their offsets are set when the program is loaded.
struct kernfs_node {
  __u64 id;
};

struct cgroup {
  int level;
  struct kernfs_node* kn;
  __u64 ancestor_ids[1];        // Before Linux 6.1.
  struct cgroup* ancestors[1];  // Since Linux 6.1.
};

struct css_set {
  struct cgroup* dfl_cgrp;
};

struct task_struct {
  int tgid;
  char comm[16];
  struct css_set* cgroups;
};

// The kernel holds the RCU lock while the program runs, so the cgroup cannot be freed. A read that
// fails gives zero, which finds no permit.
struct ancestors {
  const struct cgroup* cgroup;
  int last_level;
};

static __always_inline struct ancestors find_ancestors(void) {
  const struct task_struct* task = (void*)bpf_get_current_task();
  const struct cgroup* cgroup = BPF_CORE_READ(task, cgroups, dfl_cgrp);
  return (struct ancestors){cgroup, BPF_CORE_READ(cgroup, level)};
}

static __always_inline __u64 read_element(const void* array, int index) {
  __u64 out = 0;
  bpf_probe_read_kernel(&out, sizeof out, (const __u64*)array + index);
  return out;
}

static __always_inline __u64 ancestor_id(const struct ancestors* ancestors, int level) {
  if (level > ancestors->last_level) return 0;
  const struct cgroup* cgroup = ancestors->cgroup;
  if (bpf_core_field_exists(cgroup->ancestor_ids))
    return read_element(__builtin_preserve_access_index(&cgroup->ancestor_ids), level);
  const struct cgroup* ancestor =
      (void*)read_element(__builtin_preserve_access_index(&cgroup->ancestors), level);
  return BPF_CORE_READ(ancestor, kn, id);
}

static __always_inline __u32 identify_process(char (*name)[16]) {
  const struct task_struct* task = (void*)bpf_get_current_task();
  BPF_CORE_READ_STR_INTO(name, task, comm);
  return BPF_CORE_READ(task, tgid);
}

#include "device_gate.bpf.inc"

// The kernel lets only a program under a GPL-compatible licence read its memory.
char licence[] SEC("license") = "GPL v2";
