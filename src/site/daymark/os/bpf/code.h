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
  struct Jump {
    std::size_t from;
    std::size_t label;
  };

  void put(std::uint8_t code, Register to, Register from, std::int16_t offset, std::int32_t value);

  std::vector<bpf_insn> code_;
  std::vector<std::size_t> places_;  ///< The instruction index of each label.
  std::vector<Jump> jumps_;
};

}  // namespace daymark::bpf
