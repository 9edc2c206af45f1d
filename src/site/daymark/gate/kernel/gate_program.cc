#include <cstddef>

#include "daymark/gate/kernel/device_gate.h"
#include "daymark/gate/kernel/gate_layout_internal.h"
#include "daymark/gate/kernel/gate_program_internal.h"

namespace daymark::kernel {

namespace {

using enum bpf::Register;
using enum bpf::Width;
using bpf::Cell;
using bpf::Code;

constexpr std::int16_t at(std::size_t offset) {
  return static_cast<std::int16_t>(offset);
}

/// Places on the stack, from its end: the attempt, and one key at a time.
constexpr std::int16_t attempt_at = -at(sizeof(KernelAttempt));
constexpr std::int16_t key_at = attempt_at - 8;

constexpr Cell in_attempt(std::size_t offset) {
  return {frame, static_cast<std::int16_t>(attempt_at + at(offset))};
}

/// r6 is what the kernel says of the call, all along; r9 the time.
class GateWriter {
 public:
  explicit GateWriter(const GateMaps& maps) : maps_(maps) {}

  std::vector<bpf_insn> write() {
    code_.copy(r6, r1);
    pass_what_opens_nothing();
    pass_other_devices();
    code_.call(BPF_FUNC_ktime_get_boot_ns);
    code_.copy(r9, r0);
    pass_permitted();
    code_.call(BPF_FUNC_get_current_cgroup_id);
    code_.store(full, in_attempt(offsetof(KernelAttempt, group)), r0);
    load_open();
    note_attempt();
    code_.jump_if(BPF_JNE, r8, 0, pass_);
    code_.answer(0);
    code_.place(pass_);
    code_.answer(1);
    return code_.finish();
  }

 private:
  /// Finds the value of the key that lies on the stack; r0 is 0 where there is none.
  void look_up(int map) {
    code_.load_map(r1, map);
    code_.load_address(r2, key_);
    code_.call(BPF_FUNC_map_lookup_elem);
  }

  void look_up(GateNumber number) {
    code_.store_number(word, key_, static_cast<std::int32_t>(number));
    look_up(maps_.numbers);
  }

  /// The lower half of the access is the kind of the device, the upper one what is asked of it.
  void pass_what_opens_nothing() {
    code_.load(word, r1, {r6, at(offsetof(bpf_cgroup_dev_ctx, access_type))});
    code_.copy(r2, r1);
    code_.change(BPF_AND, r2, 0xFFFF);
    code_.jump_if(BPF_JNE, r2, BPF_DEVCG_DEV_CHAR, pass_);
    code_.change(BPF_RSH, r1, 16);
    code_.jump_if(BPF_JEQ, r1, BPF_DEVCG_ACC_MKNOD, pass_);
  }

  void pass_other_devices() {
    const Code::Label guarded = code_.label();
    code_.load(word, r1, {r6, at(offsetof(bpf_cgroup_dev_ctx, major))});
    code_.store(word, key_, r1);
    code_.store(word, in_attempt(offsetof(KernelAttempt, major)), r1);
    code_.load(word, r1, {r6, at(offsetof(bpf_cgroup_dev_ctx, minor))});
    code_.store(word, second_half_, r1);
    code_.store(word, in_attempt(offsetof(KernelAttempt, minor)), r1);
    look_up(maps_.devices);
    code_.jump_if(BPF_JNE, r0, 0, guarded);
    code_.store_number(word, second_half_, static_cast<std::int32_t>(any_minor));
    look_up(maps_.devices);
    code_.jump_if(BPF_JEQ, r0, 0, pass_);
    code_.place(guarded);
  }

  /// r7 counts the levels. The kernel knows no group below the process's own.
  void pass_permitted() {
    const Code::Label level = code_.label();
    const Code::Label next = code_.label();
    const Code::Label none = code_.label();
    code_.set(r7, 0);
    code_.place(level);
    code_.copy(r1, r7);
    code_.call(BPF_FUNC_get_current_ancestor_cgroup_id);
    code_.jump_if(BPF_JEQ, r0, 0, none);
    code_.store(full, key_, r0);
    look_up(maps_.permits);
    code_.jump_if(BPF_JEQ, r0, 0, next);
    code_.load(full, r1, {r0, 0});
    code_.jump_if(BPF_JLT, r9, r1, pass_);
    code_.place(next);
    code_.change(BPF_ADD, r7, 1);
    code_.jump_if(BPF_JNE, r7, levels_max, level);
    code_.place(none);
  }

  /// To r8.
  void load_open() {
    const Code::Label known = code_.label();
    code_.set(r8, 0);
    look_up(GateNumber::open);
    code_.jump_if(BPF_JEQ, r0, 0, known);
    code_.load(full, r8, {r0, 0});
    code_.place(known);
  }

  void note_attempt() {
    const Code::Label noted = code_.label();
    code_.store(full, in_attempt(offsetof(KernelAttempt, time)), r9);
    code_.store(full, in_attempt(offsetof(KernelAttempt, open)), r8);
    code_.call(BPF_FUNC_get_current_pid_tgid);
    code_.change(BPF_RSH, r0, 32);
    code_.store(word, in_attempt(offsetof(KernelAttempt, process)), r0);
    code_.call(BPF_FUNC_get_current_uid_gid);
    code_.store(word, in_attempt(offsetof(KernelAttempt, user)), r0);
    code_.load_address(r1, in_attempt(offsetof(KernelAttempt, name)));
    code_.set(r2, sizeof(KernelAttempt::name));
    code_.call(BPF_FUNC_get_current_comm);
    code_.load_map(r1, maps_.attempts);
    code_.load_address(r2, in_attempt(0));
    code_.set(r3, sizeof(KernelAttempt));
    code_.set(r4, BPF_RB_NO_WAKEUP);
    code_.call(BPF_FUNC_ringbuf_output);
    code_.jump_if(BPF_JEQ, r0, 0, noted);
    look_up(GateNumber::lost);
    code_.jump_if(BPF_JEQ, r0, 0, noted);
    code_.set(r1, 1);
    code_.add_atomically({r0, 0}, r1);
    code_.place(noted);
  }

  const GateMaps& maps_;
  Code code_;
  Code::Label pass_ = code_.label();
  Cell key_{frame, key_at};
  Cell second_half_{frame, key_at + 4};
};

}  // namespace

std::vector<bpf_insn> gate_program(const GateMaps& maps) {
  return GateWriter(maps).write();
}

}  // namespace daymark::kernel
