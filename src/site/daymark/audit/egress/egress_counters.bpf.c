// Counts the outbound traffic of a cgroup. Five small programs record which process owns each
// socket, and daymark_count adds every packet to its flow. No packet is changed or dropped.
//
// The structures must match kernel_flow.h, which describes their fields.
#include <linux/bpf.h>
#include <linux/in.h>
#include <linux/ip.h>
#include <linux/ipv6.h>

// These need the types from the kernel's headers.
#include <bpf/bpf_endian.h>
#include <bpf/bpf_helpers.h>

enum { allow = 1 };

// The loopback interface has this index in every network namespace.
enum { loopback_index = 1 };

struct owner {
  __u64 cgroup;
  __u32 process;
  __u32 connected;
  char name[16];
};

_Static_assert(sizeof(struct owner) == 32, "must match KernelOwner");

enum { flow_v6 = 1, flow_inbound = 2 };

struct flow_key {
  __u8 address[16];
  char name[16];
  __u64 cgroup;
  __u64 cookie;
  __u16 port;
  __u8 protocol;
  __u8 flags;
  __u16 local_port;
  __u16 padding;
};

_Static_assert(sizeof(struct flow_key) == 56, "must match KernelFlowKey");

struct flow_sum {
  __u64 bytes;
  __u64 packets;
  __u64 process;
};

_Static_assert(sizeof(struct flow_sum) == 24, "must match KernelFlowSum");

// Indexes into daymark_totals.
enum { total_loopback, total_unlisted, total_count };

// BPF_F_CLONE makes an accepted socket inherit the owner of its listener.
struct {
  __uint(type, BPF_MAP_TYPE_SK_STORAGE);
  __uint(map_flags, BPF_F_NO_PREALLOC | BPF_F_CLONE);
  __type(key, int);
  __type(value, struct owner);
} daymark_owners SEC(".maps");

// The recorder reads one of these tables while the program writes to the other. It sets their
// capacity before loading them.
struct flow_table {
  __uint(type, BPF_MAP_TYPE_HASH);
  __uint(max_entries, 1);
  __uint(key_size, sizeof(struct flow_key));
  __uint(value_size, sizeof(struct flow_sum));
} daymark_flows_a SEC(".maps"), daymark_flows_b SEC(".maps");

// The only entry is the table that the program writes to.
struct {
  __uint(type, BPF_MAP_TYPE_ARRAY_OF_MAPS);
  __uint(max_entries, 1);
  __type(key, __u32);
  __array(values, struct flow_table);
} daymark_active SEC(".maps") = {.values = {&daymark_flows_a}};

struct {
  __uint(type, BPF_MAP_TYPE_ARRAY);
  __uint(max_entries, total_count);
  __type(key, __u32);
  __type(value, struct flow_sum);
} daymark_totals SEC(".maps");

static __always_inline int record_owner(struct bpf_sock* socket, int is_connecting) {
  struct owner* owner =
      bpf_sk_storage_get(&daymark_owners, socket, NULL, BPF_SK_STORAGE_GET_F_CREATE);
  if (!owner) return allow;
  owner->cgroup = bpf_get_current_cgroup_id();
  owner->process = bpf_get_current_pid_tgid() >> 32;
  if (is_connecting) owner->connected = 1;
  bpf_get_current_comm(owner->name, sizeof owner->name);
  return allow;
}

SEC("cgroup/sock_create") int daymark_create(struct bpf_sock* socket) {
  return record_owner(socket, 0);
}

SEC("cgroup/connect4") int daymark_conn4(struct bpf_sock_addr* context) {
  return record_owner(context->sk, 1);
}

SEC("cgroup/connect6") int daymark_conn6(struct bpf_sock_addr* context) {
  return record_owner(context->sk, 1);
}

SEC("cgroup/sendmsg4") int daymark_send4(struct bpf_sock_addr* context) {
  return record_owner(context->sk, 0);
}

SEC("cgroup/sendmsg6") int daymark_send6(struct bpf_sock_addr* context) {
  return record_owner(context->sk, 0);
}

// Sets the key's address and protocol. Returns the length of the IP header, or -1 if the header
// cannot be read.
static __always_inline int read_ip_header(struct __sk_buff* packet, struct flow_key* key) {
  struct iphdr v4;
  if (bpf_skb_load_bytes(packet, 0, &v4, sizeof v4) != 0) return -1;
  if (v4.version != 6) {
    __builtin_memcpy(key->address, &v4.daddr, sizeof v4.daddr);
    key->protocol = v4.protocol;
    return v4.ihl * 4;
  }
  struct ipv6hdr v6;
  if (bpf_skb_load_bytes(packet, 0, &v6, sizeof v6) != 0) return -1;
  __builtin_memcpy(key->address, &v6.daddr, sizeof v6.daddr);
  key->protocol = v6.nexthdr;
  key->flags = flow_v6;
  return sizeof v6;
}

// Returns null for a socket that was created before the programs were attached.
static const __always_inline struct owner* find_owner(struct __sk_buff* packet) {
  struct bpf_sock* socket = packet->sk;
  if (socket) socket = bpf_sk_fullsock(socket);
  return socket ? bpf_sk_storage_get(&daymark_owners, socket, NULL, 0) : NULL;
}

static __always_inline void read_ports(struct __sk_buff* packet, __u32 offset, int is_inbound,
                                       struct flow_key* key) {
  const int has_ports = key->protocol == IPPROTO_TCP || key->protocol == IPPROTO_UDP ||
                        key->protocol == IPPROTO_SCTP || key->protocol == IPPROTO_UDPLITE;

  struct {
    __be16 local;
    __be16 remote;
  } ports;

  if (!has_ports || bpf_skb_load_bytes(packet, offset, &ports, sizeof ports) != 0) return;
  // A client's port is arbitrary, so an inbound connection is identified by the local port.
  key->port = bpf_ntohs(is_inbound ? ports.local : ports.remote);
  if (is_inbound) key->flags |= flow_inbound;
  if (key->cookie != 0) key->local_port = bpf_ntohs(ports.local);
}

static __always_inline void add_sum(struct flow_sum* to, const struct flow_sum* sum) {
  __sync_fetch_and_add(&to->bytes, sum->bytes);
  __sync_fetch_and_add(&to->packets, sum->packets);
}

static __always_inline void add_to_total(__u32 index, const struct flow_sum* sum) {
  struct flow_sum* total = bpf_map_lookup_elem(&daymark_totals, &index);
  if (total) add_sum(total, sum);
}

// Returns 0 if the table is full.
static __always_inline int add_to_flow(const struct flow_key* key, const struct flow_sum* sum) {
  const __u32 index = 0;
  void* table = bpf_map_lookup_elem(&daymark_active, &index);
  if (!table) return 0;
  struct flow_sum* flow = bpf_map_lookup_elem(table, key);
  if (!flow) {
    if (bpf_map_update_elem(table, key, sum, BPF_NOEXIST) == 0) return 1;
    // Either another CPU has just inserted the key, or the table is full.
    flow = bpf_map_lookup_elem(table, key);
    if (!flow) return 0;
  }
  add_sum(flow, sum);
  flow->process = sum->process;
  return 1;
}

// Returns 0 if the packet could not be attributed to a flow.
static __always_inline int count_flow(struct __sk_buff* packet, struct flow_sum* sum) {
  struct flow_key key = {};
  const int header_size = read_ip_header(packet, &key);
  if (header_size < 0) return 0;

  int is_inbound = 0;
  const struct owner* owner = find_owner(packet);
  if (owner) {
    __builtin_memcpy(key.name, owner->name, sizeof key.name);
    key.cgroup = owner->cgroup;
    sum->process = owner->process;
    is_inbound = key.protocol == IPPROTO_TCP && !owner->connected;
  } else {
    // The recorder uses the cookie to find the owner in /proc.
    key.cookie = bpf_get_socket_cookie(packet);
    key.cgroup = bpf_skb_cgroup_id(packet);
  }
  read_ports(packet, header_size, is_inbound, &key);
  return add_to_flow(&key, sum);
}

SEC("cgroup_skb/egress") int daymark_count(struct __sk_buff* packet) {
  // With segmentation offload, one buffer is sent as several packets.
  const __u32 segments = packet->gso_segs;
  struct flow_sum sum = {.bytes = packet->len, .packets = segments ? segments : 1};
  if (packet->ifindex == loopback_index) {
    add_to_total(total_loopback, &sum);
  } else if (!count_flow(packet, &sum)) {
    add_to_total(total_unlisted, &sum);
  }
  return allow;
}

// The kernel offers only helpers that are not GPL-only to a program with this licence.
char licence[] SEC("license") = "Apache-2.0";
