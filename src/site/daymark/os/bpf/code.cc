#include "daymark/os/bpf/code.h"

#include <utility>

namespace daymark::bpf {

namespace {

constexpr std::uint8_t code_of(unsigned bits) {
  return static_cast<std::uint8_t>(bits);
}

}  // namespace

Code::Label Code::label() {
  places_.push_back(0);
  return {places_.size() - 1};
}

void Code::place(Label label) {
  places_[label.number] = code_.size();
}

void Code::put(std::uint8_t code, Register to, Register from, std::int16_t offset,
               std::int32_t value) {
  bpf_insn out{};
  out.code = code;
  out.dst_reg = std::to_underlying(to) & 15U;
  out.src_reg = std::to_underlying(from) & 15U;
  out.off = offset;
  out.imm = value;
  code_.push_back(out);
}

void Code::copy(Register to, Register from) {
  put(BPF_ALU64 | BPF_MOV | BPF_X, to, from, 0, 0);
}

void Code::set(Register to, std::int32_t value) {
  put(BPF_ALU64 | BPF_MOV | BPF_K, to, Register::r0, 0, value);
}

void Code::change(std::uint8_t operation, Register to, std::int32_t value) {
  put(code_of(BPF_ALU64 | BPF_K | operation), to, Register::r0, 0, value);
}

void Code::to_host_order(Register number) {
  put(BPF_ALU | BPF_END | BPF_TO_BE, number, Register::r0, 0, 16);
}

void Code::load(Width width, Register to, Cell from) {
  put(code_of(BPF_LDX | BPF_MEM | std::to_underlying(width)), to, from.base, from.offset, 0);
}

void Code::store(Width width, Cell to, Register from) {
  put(code_of(BPF_STX | BPF_MEM | std::to_underlying(width)), to.base, from, to.offset, 0);
}

void Code::store_number(Width width, Cell to, std::int32_t value) {
  put(code_of(BPF_ST | BPF_MEM | std::to_underlying(width)), to.base, Register::r0, to.offset,
      value);
}

void Code::add_atomically(Cell to, Register from) {
  put(code_of(BPF_STX | BPF_ATOMIC | BPF_DW), to.base, from, to.offset, BPF_ADD);
}

void Code::load_map(Register to, int map) {
  constexpr unsigned immediate = BPF_IMM;
  put(BPF_LD | BPF_DW | immediate, to, Register{BPF_PSEUDO_MAP_FD}, 0, map);
  put(0, Register::r0, Register::r0, 0, 0);
}

void Code::load_address(Register to, Cell of) {
  copy(to, of.base);
  change(BPF_ADD, to, of.offset);
}

void Code::call(bpf_func_id function) {
  put(BPF_JMP | BPF_CALL, Register::r0, Register::r0, 0, static_cast<std::int32_t>(function));
}

void Code::jump(Label to) {
  jumps_.push_back({code_.size(), to.number});
  put(BPF_JMP | BPF_JA, Register::r0, Register::r0, 0, 0);
}

void Code::jump_if(std::uint8_t operation, Register number, std::int32_t value, Label to) {
  jumps_.push_back({code_.size(), to.number});
  put(code_of(BPF_JMP | BPF_K | operation), number, Register::r0, 0, value);
}

void Code::jump_if(std::uint8_t operation, Register number, Register other, Label to) {
  jumps_.push_back({code_.size(), to.number});
  put(code_of(BPF_JMP | BPF_X | operation), number, other, 0, 0);
}

void Code::answer(std::int32_t value) {
  set(Register::r0, value);
  put(BPF_JMP | BPF_EXIT, Register::r0, Register::r0, 0, 0);
}

std::vector<bpf_insn> Code::finish() const {
  std::vector<bpf_insn> out = code_;
  for (const Jump& jump : jumps_)
    out[jump.from].off = static_cast<std::int16_t>(places_[jump.label] - jump.from - 1);
  return out;
}

}  // namespace daymark::bpf
