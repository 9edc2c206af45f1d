// SPDX-License-Identifier: Apache-2.0 OR GPL-2.0-only
//
// The device gate. The kernel runs it whenever a process in a guarded cgroup accesses a device
// file. It allows the access if the device is not guarded, or if the process's cgroup or one of its
// ancestors has an unexpired permit that does not exclude the device. Otherwise it denies the
// access, unless the gate is open to all.
//
// The including file defines struct ancestors, find_ancestors, ancestor_id and identify_process.
//
// A new process finds a running gate by the names of this program and its maps, and keeps the maps.
// The names and layouts must therefore match gate_layout_internal.h, and a map whose layout changes
// needs a new name.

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

enum { device_set_bytes = 128 };

struct device_set {
  __u8 bits[device_set_bytes];
};

// The position in a device_set of each device that a permit has ever excluded.
struct {
  __uint(type, BPF_MAP_TYPE_HASH);
  __uint(max_entries, device_set_bytes * 8);
  __type(key, struct device_number);
  __type(value, __u32);
} gate_bits SEC(".maps");

// The devices that each cgroup's permit does not open. The kernel reuses a preallocated value at
// once, even if a program is still reading it, so this map is not preallocated.
struct {
  __uint(type, BPF_MAP_TYPE_HASH);
  __uint(map_flags, BPF_F_NO_PREALLOC);
  __uint(max_entries, 16384);
  __type(key, __u64);
  __type(value, struct device_set);
} gate_excluded SEC(".maps");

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

static __always_inline int is_excluded(__u64 cgroup, struct device_number device) {
  const __u32* found = bpf_map_lookup_elem(&gate_bits, &device);
  if (!found) return 0;
  const __u32 bit = *found;
  const struct device_set* set = bpf_map_lookup_elem(&gate_excluded, &cgroup);
  return set && (set->bits[bit / 8 % device_set_bytes] >> bit % 8 & 1);
}

enum permit { no_permit, permit_for_others, permit_for_device };

static __always_inline enum permit find_permit(const struct ancestors* ancestors,
                                               struct device_number device, __u64 now) {
  enum permit out = no_permit;
  for (int level = 0; level < cgroup_levels_max; ++level) {
    const __u64 cgroup = ancestor_id(ancestors, level);
    if (cgroup == 0) break;  // This level is below the process's own cgroup.
    const __u64* expiry = bpf_map_lookup_elem(&gate_permits, &cgroup);
    if (!expiry || now >= *expiry) continue;
    if (!is_excluded(cgroup, device)) return permit_for_device;
    out = permit_for_others;
  }
  return out;
}

static __always_inline void record_attempt(struct device_number device, __u64 now, __u64 allowed) {
  struct attempt attempt = {
      .time = now,
      .cgroup = bpf_get_current_cgroup_id(),
      .user = (__u32)bpf_get_current_uid_gid(),
      .device = device,
      .was_allowed = allowed,
  };
  attempt.process = identify_process(&attempt.name);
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
  const struct ancestors ancestors = find_ancestors();
  const enum permit permit = find_permit(&ancestors, device, now);
  if (permit == permit_for_device) return allow;

  const __u64* open_to_all = find_number(number_open_to_all);
  const __u64 allowed = open_to_all ? *open_to_all : 0;
  // The vendors' libraries try every GPU when they start, so a job's other attempts mean nothing.
  if (permit == no_permit) record_attempt(device, now, allowed);
  return allowed ? allow : deny;
}
