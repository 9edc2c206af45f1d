// An assembler for eBPF programs, with labels for jump targets. Daymark's own programs are written
// in C; this header remains for code that was written for version 0.2.
//
//   Code code;
//   const Code::Label done = code.label();
//   code.jump_if(BPF_JEQ, Register::r0, 0, done);
//   …
//   code.place(done);
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include <linux/bpf.h>

namespace daymark::bpf {

enum class Register : std::uint8_t { r0, r1, r2, r3, r4, r5, r6, r7, r8, r9, frame };

enum class Width : std::uint8_t { byte = BPF_B, half = BPF_H, word = BPF_W, full = BPF_DW };

/// A memory operand: a base register and an offset.
struct Cell {
  Register base = Register::r0;
  std::int16_t offset = 0;
};

class Code {
 public:
  struct Label {
    std::size_t number;
  };

  /// Creates a label. Its position is set later by place().
  [[nodiscard]] Label label();
  /// Makes the label refer to the next instruction.
  void place(Label label);

  void copy(Register to, Register from);
  void set(Register to, std::int32_t value);
  /// A 64-bit ALU operation, such as BPF_ADD, BPF_AND, BPF_LSH or BPF_RSH.
  void change(std::uint8_t operation, Register to, std::int32_t value);
  /// Converts a 16-bit number from network byte order.
  void to_host_order(Register number);

  void load(Width width, Register to, Cell from);
  void store(Width width, Cell to, Register from);
  void store_number(Width width, Cell to, std::int32_t value);
  /// A 64-bit atomic addition.
  void add_atomically(Cell to, Register from);

  /// `map` is a file descriptor.
  void load_map(Register to, int map);
  void load_address(Register to, Cell of);
  void call(bpf_func_id function);

  void jump(Label to);
  /// A 64-bit conditional jump. `operation` is BPF_JEQ, BPF_JNE or similar.
  void jump_if(std::uint8_t operation, Register number, std::int32_t value, Label to);
  void jump_if(std::uint8_t operation, Register number, Register other, Label to);
  /// Exits the program with this return value.
  void answer(std::int32_t value);

  /// Resolves the jumps. Every label that is a jump target must have been placed.
  [[nodiscard]] std::vector<bpf_insn> finish() const;

 private:
  static constexpr std::uint8_t code_of(unsigned bits) { return static_cast<std::uint8_t>(bits); }

  struct Jump {
    std::size_t from;
    std::size_t label;
  };

  void put(std::uint8_t code, Register to, Register from, std::int16_t offset, std::int32_t value);

  std::vector<bpf_insn> code_;
  std::vector<std::size_t> places_;  ///< The instruction index of each label.
  std::vector<Jump> jumps_;
};

inline Code::Label Code::label() {
  places_.push_back(0);
  return {places_.size() - 1};
}

inline void Code::place(Label label) {
  places_[label.number] = code_.size();
}

inline void Code::put(std::uint8_t code, Register to, Register from, std::int16_t offset,
                      std::int32_t value) {
  bpf_insn out{};
  out.code = code;
  out.dst_reg = std::to_underlying(to) & 15U;
  out.src_reg = std::to_underlying(from) & 15U;
  out.off = offset;
  out.imm = value;
  code_.push_back(out);
}

inline void Code::copy(Register to, Register from) {
  put(BPF_ALU64 | BPF_MOV | BPF_X, to, from, 0, 0);
}

inline void Code::set(Register to, std::int32_t value) {
  put(BPF_ALU64 | BPF_MOV | BPF_K, to, Register::r0, 0, value);
}

inline void Code::change(std::uint8_t operation, Register to, std::int32_t value) {
  put(code_of(BPF_ALU64 | BPF_K | operation), to, Register::r0, 0, value);
}

inline void Code::to_host_order(Register number) {
  put(BPF_ALU | BPF_END | BPF_TO_BE, number, Register::r0, 0, 16);
}

inline void Code::load(Width width, Register to, Cell from) {
  put(code_of(BPF_LDX | BPF_MEM | std::to_underlying(width)), to, from.base, from.offset, 0);
}

inline void Code::store(Width width, Cell to, Register from) {
  put(code_of(BPF_STX | BPF_MEM | std::to_underlying(width)), to.base, from, to.offset, 0);
}

inline void Code::store_number(Width width, Cell to, std::int32_t value) {
  put(code_of(BPF_ST | BPF_MEM | std::to_underlying(width)), to.base, Register::r0, to.offset,
      value);
}

inline void Code::add_atomically(Cell to, Register from) {
  put(code_of(BPF_STX | BPF_ATOMIC | BPF_DW), to.base, from, to.offset, BPF_ADD);
}

inline void Code::load_map(Register to, int map) {
  constexpr unsigned immediate = BPF_IMM;
  put(BPF_LD | BPF_DW | immediate, to, Register{BPF_PSEUDO_MAP_FD}, 0, map);
  put(0, Register::r0, Register::r0, 0, 0);
}

inline void Code::load_address(Register to, Cell of) {
  copy(to, of.base);
  change(BPF_ADD, to, of.offset);
}

inline void Code::call(bpf_func_id function) {
  put(BPF_JMP | BPF_CALL, Register::r0, Register::r0, 0, static_cast<std::int32_t>(function));
}

inline void Code::jump(Label to) {
  jumps_.push_back({code_.size(), to.number});
  put(BPF_JMP | BPF_JA, Register::r0, Register::r0, 0, 0);
}

inline void Code::jump_if(std::uint8_t operation, Register number, std::int32_t value, Label to) {
  jumps_.push_back({code_.size(), to.number});
  put(code_of(BPF_JMP | BPF_K | operation), number, Register::r0, 0, value);
}

inline void Code::jump_if(std::uint8_t operation, Register number, Register other, Label to) {
  jumps_.push_back({code_.size(), to.number});
  put(code_of(BPF_JMP | BPF_X | operation), number, other, 0, 0);
}

inline void Code::answer(std::int32_t value) {
  set(Register::r0, value);
  put(BPF_JMP | BPF_EXIT, Register::r0, Register::r0, 0, 0);
}

inline std::vector<bpf_insn> Code::finish() const {
  std::vector<bpf_insn> out = code_;
  for (const Jump& jump : jumps_)
    out[jump.from].off = static_cast<std::int16_t>(places_[jump.label] - jump.from - 1);
  return out;
}

}  // namespace daymark::bpf
