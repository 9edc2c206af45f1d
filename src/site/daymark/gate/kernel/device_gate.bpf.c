// The device gate. The kernel runs it whenever a process in a guarded cgroup accesses a device
// file. It allows the access if the device is not guarded, or if the process's cgroup or one of its
// ancestors has an unexpired permit. Otherwise it records the attempt, and denies it unless the
// gate is open to all.
//
// A new process finds a running gate by the names of this program and its maps, and keeps the maps.
// The names and layouts must therefore match gate_layout_internal.h, and a map whose layout changes
// needs a new name.
#include <linux/bpf.h>

// These need the types from the kernel's headers.
#include <bpf/bpf_helpers.h>

enum { deny = 0, allow = 1 };

// A permit applies only if its cgroup is within this many levels of the root.
enum { cgroup_levels_max = 32 };

#define ANY_MINOR 0xFFFFFFFFU

struct device_number {
  __u32 major;
  __u32 minor;
};

// Indexes into gate_numbers.
enum { number_open_to_all, number_lost, number_lost_reported, number_count };

struct attempt {
  __u64 time;  // Nanoseconds since boot.
  __u64 cgroup;
  __u32 process;
  __u32 user;
  struct device_number device;
  __u64 was_allowed;
  char name[16];
};

_Static_assert(sizeof(struct attempt) == 56, "must match KernelAttempt");

// The set of guarded devices.
struct {
  __uint(type, BPF_MAP_TYPE_HASH);
  __uint(max_entries, 1024);
  __type(key, struct device_number);
  __type(value, __u32);
} gate_devices SEC(".maps");

// The expiry time of each cgroup's permit, in nanoseconds since boot.
struct {
  __uint(type, BPF_MAP_TYPE_HASH);
  __uint(max_entries, 16384);
  __type(key, __u64);
  __type(value, __u64);
} gate_permits SEC(".maps");

struct {
  __uint(type, BPF_MAP_TYPE_ARRAY);
  __uint(max_entries, number_count);
  __type(key, __u32);
  __type(value, __u64);
} gate_numbers SEC(".maps");

struct {
  __uint(type, BPF_MAP_TYPE_RINGBUF);
  __uint(max_entries, 1 << 19);
} gate_attempts SEC(".maps");

static __always_inline __u64* find_number(__u32 index) {
  return bpf_map_lookup_elem(&gate_numbers, &index);
}

static __always_inline int is_guarded(struct device_number device) {
  if (bpf_map_lookup_elem(&gate_devices, &device)) return 1;
  device.minor = ANY_MINOR;
  return bpf_map_lookup_elem(&gate_devices, &device) != NULL;
}

static __always_inline int has_permit(__u64 now) {
  for (int level = 0; level < cgroup_levels_max; ++level) {
    const __u64 cgroup = bpf_get_current_ancestor_cgroup_id(level);
    if (cgroup == 0) break;  // This level is below the process's own cgroup.
    const __u64* expiry = bpf_map_lookup_elem(&gate_permits, &cgroup);
    if (expiry && now < *expiry) return 1;
  }
  return 0;
}

static __always_inline void record_attempt(struct device_number device, __u64 now, __u64 allowed) {
  struct attempt attempt = {
      .time = now,
      .cgroup = bpf_get_current_cgroup_id(),
      .process = bpf_get_current_pid_tgid() >> 32,
      .user = (__u32)bpf_get_current_uid_gid(),
      .device = device,
      .was_allowed = allowed,
  };
  bpf_get_current_comm(attempt.name, sizeof attempt.name);
  if (bpf_ringbuf_output(&gate_attempts, &attempt, sizeof attempt, BPF_RB_NO_WAKEUP) == 0) return;
  __u64* lost = find_number(number_lost);
  if (lost) __sync_fetch_and_add(lost, 1);
}

SEC("cgroup/dev") int daymark_gate(struct bpf_cgroup_dev_ctx* context) {
  const __u32 device_type = context->access_type & 0xFFFF;
  const __u32 access = context->access_type >> 16;
  // mknod is always allowed, because a container that is given a device cannot start without it.
  if (device_type != BPF_DEVCG_DEV_CHAR || access == BPF_DEVCG_ACC_MKNOD) return allow;

  const struct device_number device = {context->major, context->minor};
  if (!is_guarded(device)) return allow;

  const __u64 now = bpf_ktime_get_boot_ns();
  if (has_permit(now)) return allow;

  const __u64* open_to_all = find_number(number_open_to_all);
  const __u64 allowed = open_to_all ? *open_to_all : 0;
  record_attempt(device, now, allowed);
  return allowed ? allow : deny;
}

// The kernel offers only helpers that are not GPL-only to a program with this licence.
char licence[] SEC("license") = "Apache-2.0";
