// The egress counters as assembled instructions. One program records the owner of each socket, and
// the other counts its packets. Daymark itself loads audit/egress/egress_counters.bpf.c; this
// header remains for code that was written for version 0.2.
#pragma once

#include <cstddef>
#include <vector>

#include <netinet/in.h>

#include "daymark/audit/egress/kernel_flow.h"
#include "daymark/bpf/code.h"

namespace daymark::egress {

/// File descriptors for the programs' maps.
struct KernelMaps {
  int owners;  ///< A KernelOwner per socket, inherited by accepted sockets.
  int flows;   ///< An array with one entry: the active map from KernelFlowKey to KernelFlowSum.
  int totals;  ///< A KernelFlowSum for each KernelTotal.
};

/// The socket operation at which the owner is recorded.
enum class Moment : unsigned char { create, connect, send };

namespace assembler {

using enum bpf::Register;
using enum bpf::Width;
using bpf::Cell;

inline constexpr std::int32_t pass = 1;

constexpr std::int16_t at(std::size_t offset) {
  return static_cast<std::int16_t>(offset);
}

/// Offsets from the top of the stack.
inline constexpr std::int16_t key_at = -at(sizeof(KernelFlowKey));
inline constexpr std::int16_t sum_at = key_at - at(sizeof(KernelFlowSum));
/// A buffer for the IP header without options, and later for the two ports.
inline constexpr std::int16_t header_at = sum_at - 40;
inline constexpr std::int16_t index_at = header_at - 8;

constexpr Cell in_key(std::size_t offset) {
  return {frame, static_cast<std::int16_t>(key_at + at(offset))};
}

constexpr Cell in_sum(std::size_t offset) {
  return {frame, static_cast<std::int16_t>(sum_at + at(offset))};
}

constexpr Cell in_header(std::int16_t offset) {
  return {frame, static_cast<std::int16_t>(header_at + offset)};
}

/// Assembles the counting program. r6 points to the packet throughout.
class CountWriter {
 public:
  explicit CountWriter(const KernelMaps& maps) : maps_(maps) {}

  std::vector<bpf_insn> write() {
    code_.copy(r6, r1);
    put_sum();
    put_loopback();
    for (std::size_t i = 0; i < sizeof(KernelFlowKey); i += 8)
      code_.store_number(full, in_key(i), 0);
    put_addresses();
    put_owner();
    put_ports();
    put_count();
    code_.place(unheld_);
    put_total(KernelTotal::unheld);
    code_.place(done_);
    code_.answer(pass);
    return code_.finish();
  }

 private:
  /// Reads `size` bytes of the packet at offset r2. Jumps to `otherwise` if that fails.
  void read_packet(std::int32_t size, bpf::Code::Label otherwise) {
    code_.copy(r1, r6);
    code_.load_address(r3, in_header(0));
    code_.set(r4, size);
    code_.call(BPF_FUNC_skb_load_bytes);
    code_.jump_if(BPF_JNE, r0, 0, otherwise);
  }

  void put_sum() {
    code_.load(word, r1, {r6, at(offsetof(__sk_buff, len))});
    code_.store(full, in_sum(offsetof(KernelFlowSum, bytes)), r1);
    code_.load(word, r1, {r6, at(offsetof(__sk_buff, gso_segs))});
    const auto several = code_.label();
    code_.jump_if(BPF_JNE, r1, 0, several);
    code_.set(r1, 1);
    code_.place(several);
    code_.store(full, in_sum(offsetof(KernelFlowSum, packets)), r1);
    code_.store_number(full, in_sum(offsetof(KernelFlowSum, process)), 0);
  }

  /// The loopback device has index 1 in every network namespace.
  void put_loopback() {
    const auto leaves = code_.label();
    code_.load(word, r1, {r6, at(offsetof(__sk_buff, ifindex))});
    code_.jump_if(BPF_JNE, r1, 1, leaves);
    put_total(KernelTotal::loopback);
    code_.jump(done_);
    code_.place(leaves);
  }

  /// Leaves the length of the IP header in r7, and its protocol in r8.
  void put_addresses() {
    const auto v6 = code_.label();
    const auto both = code_.label();
    code_.set(r2, 0);
    read_packet(20, unheld_);
    code_.load(byte, r7, in_header(0));
    code_.copy(r1, r7);
    code_.change(BPF_RSH, r1, 4);
    code_.jump_if(BPF_JEQ, r1, 6, v6);
    code_.change(BPF_AND, r7, 15);
    code_.change(BPF_LSH, r7, 2);
    code_.load(byte, r8, in_header(9));
    code_.load(word, r1, in_header(16));
    code_.store(word, in_key(offsetof(KernelFlowKey, address)), r1);
    code_.jump(both);
    code_.place(v6);
    code_.set(r2, 0);
    read_packet(40, unheld_);
    code_.set(r7, 40);
    code_.load(byte, r8, in_header(6));
    code_.load(full, r1, in_header(24));
    code_.store(full, in_key(offsetof(KernelFlowKey, address)), r1);
    code_.load(full, r1, in_header(32));
    code_.store(full, in_key(offsetof(KernelFlowKey, address) + 8), r1);
    code_.store_number(byte, in_key(offsetof(KernelFlowKey, marks)), kernel_flow_v6);
    code_.place(both);
    code_.store(byte, in_key(offsetof(KernelFlowKey, protocol)), r8);
  }

  /// Sets r9 to 1 if the peer opened the connection.
  void put_owner() {
    const auto stranger = code_.label();
    const auto known = code_.label();
    code_.set(r9, 0);
    code_.load(full, r1, {r6, at(offsetof(__sk_buff, sk))});
    code_.jump_if(BPF_JEQ, r1, 0, stranger);
    code_.call(BPF_FUNC_sk_fullsock);
    code_.jump_if(BPF_JEQ, r0, 0, stranger);
    code_.copy(r2, r0);
    code_.load_map(r1, maps_.owners);
    code_.set(r3, 0);
    code_.set(r4, 0);
    code_.call(BPF_FUNC_sk_storage_get);
    code_.jump_if(BPF_JEQ, r0, 0, stranger);
    copy_owner();
    code_.jump(known);
    code_.place(stranger);
    code_.copy(r1, r6);
    code_.call(BPF_FUNC_get_socket_cookie);
    code_.store(full, in_key(offsetof(KernelFlowKey, cookie)), r0);
    code_.copy(r1, r6);
    code_.call(BPF_FUNC_skb_cgroup_id);
    code_.store(full, in_key(offsetof(KernelFlowKey, group)), r0);
    code_.place(known);
  }

  void copy_owner() {
    code_.load(full, r1, {r0, at(offsetof(KernelOwner, name))});
    code_.store(full, in_key(offsetof(KernelFlowKey, name)), r1);
    code_.load(full, r1, {r0, at(offsetof(KernelOwner, name) + 8)});
    code_.store(full, in_key(offsetof(KernelFlowKey, name) + 8), r1);
    code_.load(full, r1, {r0, at(offsetof(KernelOwner, group))});
    code_.store(full, in_key(offsetof(KernelFlowKey, group)), r1);
    code_.load(word, r1, {r0, at(offsetof(KernelOwner, process))});
    code_.store(full, in_sum(offsetof(KernelFlowSum, process)), r1);
    const auto other = code_.label();
    code_.jump_if(BPF_JNE, r8, IPPROTO_TCP, other);
    code_.load(word, r9, {r0, at(offsetof(KernelOwner, connected))});
    code_.change(BPF_XOR, r9, 1);
    code_.place(other);
  }

  /// Applies to protocols whose headers start with the two ports.
  void put_ports() {
    const auto found = code_.label();
    const auto none = code_.label();
    const auto there = code_.label();
    for (const int one : {IPPROTO_TCP, IPPROTO_UDP, IPPROTO_SCTP, IPPROTO_UDPLITE})
      code_.jump_if(BPF_JEQ, r8, one, found);
    code_.jump(none);
    code_.place(found);
    code_.copy(r2, r7);
    read_packet(4, none);
    code_.load(half, r1, in_header(2));
    code_.jump_if(BPF_JEQ, r9, 0, there);
    code_.load(half, r1, in_header(0));
    code_.load(byte, r2, in_key(offsetof(KernelFlowKey, marks)));
    code_.change(BPF_OR, r2, kernel_flow_served);
    code_.store(byte, in_key(offsetof(KernelFlowKey, marks)), r2);
    code_.place(there);
    code_.to_host_order(r1);
    code_.store(half, in_key(offsetof(KernelFlowKey, port)), r1);
    code_.load(full, r1, in_key(offsetof(KernelFlowKey, cookie)));
    code_.jump_if(BPF_JEQ, r1, 0, none);
    code_.load(half, r1, in_header(0));
    code_.to_host_order(r1);
    code_.store(half, in_key(offsetof(KernelFlowKey, own_port)), r1);
    code_.place(none);
  }

  /// Looks up the key in the map that r9 points to, and adds to the entry.
  void add_to_known(bpf::Code::Label otherwise) {
    code_.copy(r1, r9);
    code_.load_address(r2, in_key(0));
    code_.call(BPF_FUNC_map_lookup_elem);
    code_.jump_if(BPF_JEQ, r0, 0, otherwise);
    add_sum();
    code_.load(full, r1, in_sum(offsetof(KernelFlowSum, process)));
    code_.store(full, {r0, at(offsetof(KernelFlowSum, process))}, r1);
    code_.jump(done_);
  }

  /// Adds to the counters that r0 points to.
  void add_sum() {
    code_.load(full, r1, in_sum(offsetof(KernelFlowSum, bytes)));
    code_.add_atomically({r0, at(offsetof(KernelFlowSum, bytes))}, r1);
    code_.load(full, r1, in_sum(offsetof(KernelFlowSum, packets)));
    code_.add_atomically({r0, at(offsetof(KernelFlowSum, packets))}, r1);
  }

  void put_count() {
    const auto fresh = code_.label();
    code_.store_number(full, {frame, index_at}, 0);
    code_.load_map(r1, maps_.flows);
    code_.load_address(r2, {frame, index_at});
    code_.call(BPF_FUNC_map_lookup_elem);
    code_.jump_if(BPF_JEQ, r0, 0, unheld_);
    code_.copy(r9, r0);
    add_to_known(fresh);
    code_.place(fresh);
    code_.copy(r1, r9);
    code_.load_address(r2, in_key(0));
    code_.load_address(r3, in_sum(0));
    code_.set(r4, BPF_NOEXIST);
    code_.call(BPF_FUNC_map_update_elem);
    code_.jump_if(BPF_JEQ, r0, 0, done_);
    // Another CPU inserted the key first, or the map is full.
    add_to_known(unheld_);
  }

  void put_total(KernelTotal total) {
    code_.store_number(full, {frame, index_at}, static_cast<std::int32_t>(total));
    code_.load_map(r1, maps_.totals);
    code_.load_address(r2, {frame, index_at});
    code_.call(BPF_FUNC_map_lookup_elem);
    const auto none = code_.label();
    code_.jump_if(BPF_JEQ, r0, 0, none);
    add_sum();
    code_.place(none);
  }

  const KernelMaps& maps_;
  bpf::Code code_;
  bpf::Code::Label done_ = code_.label();
  bpf::Code::Label unheld_ = code_.label();
};

inline std::vector<bpf_insn> write_owner_program(const KernelMaps& maps, Moment moment) {
  bpf::Code code;
  const auto done = code.label();
  if (moment == Moment::create) {
    code.copy(r2, r1);  // The context is the socket.
  } else {
    code.load(full, r2, {r1, at(offsetof(bpf_sock_addr, sk))});
  }
  code.load_map(r1, maps.owners);
  code.set(r3, 0);
  code.set(r4, BPF_SK_STORAGE_GET_F_CREATE);
  code.call(BPF_FUNC_sk_storage_get);
  code.jump_if(BPF_JEQ, r0, 0, done);
  code.copy(r6, r0);
  code.call(BPF_FUNC_get_current_cgroup_id);
  code.store(full, {r6, at(offsetof(KernelOwner, group))}, r0);
  code.call(BPF_FUNC_get_current_pid_tgid);
  code.change(BPF_RSH, r0, 32);
  code.store(word, {r6, at(offsetof(KernelOwner, process))}, r0);
  if (moment == Moment::connect) {
    code.set(r1, 1);
    code.store(word, {r6, at(offsetof(KernelOwner, connected))}, r1);
  }
  code.load_address(r1, {r6, at(offsetof(KernelOwner, name))});
  code.set(r2, sizeof(ProcessName));
  code.call(BPF_FUNC_get_current_comm);
  code.place(done);
  code.answer(pass);
  return code.finish();
}

}  // namespace assembler

/// Returns the program for BPF_CGROUP_INET_SOCK_CREATE or for the connect and sendmsg hooks.
[[nodiscard]] inline std::vector<bpf_insn> owner_program(const KernelMaps& maps, Moment moment) {
  return assembler::write_owner_program(maps, moment);
}

/// Returns the program for BPF_CGROUP_INET_EGRESS.
[[nodiscard]] inline std::vector<bpf_insn> count_program(const KernelMaps& maps) {
  return assembler::CountWriter(maps).write();
}

}  // namespace daymark::egress
