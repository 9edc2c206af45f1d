// A BPF program, written instruction by instruction: with labels in place of distances.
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

/// Memory that a register points to.
struct Cell {
  Register base = Register::r0;
  std::int16_t offset = 0;
};

class Code {
 public:
  struct Label {
    std::size_t number;
  };

  /// A label that stands nowhere yet.
  [[nodiscard]] Label label();
  /// Puts it before the next instruction.
  void place(Label label);

  void copy(Register to, Register from);
  void set(Register to, std::int32_t value);
  /// `operation`: BPF_ADD, BPF_AND, BPF_LSH, BPF_RSH and the like, on 64 bits.
  void change(std::uint8_t operation, Register to, std::int32_t value);
  /// A number of 16 bits from the network's order.
  void to_host_order(Register number);

  void load(Width width, Register to, Cell from);
  void store(Width width, Cell to, Register from);
  void store_number(Width width, Cell to, std::int32_t value);
  /// 64 bits at once for all processors.
  void add_atomically(Cell to, Register from);

  /// `map` is a descriptor.
  void load_map(Register to, int map);
  void load_address(Register to, Cell of);
  void call(bpf_func_id function);

  void jump(Label to);
  /// `operation`: BPF_JEQ, BPF_JNE and the like, on 64 bits.
  void jump_if(std::uint8_t operation, Register number, std::int32_t value, Label to);
  void jump_if(std::uint8_t operation, Register number, Register other, Label to);
  /// Ends the program with this answer.
  void answer(std::int32_t value);

  /// Every label that is jumped to has its place by now.
  [[nodiscard]] std::vector<bpf_insn> finish() const;

 private:
  struct Jump {
    std::size_t from;
    std::size_t label;
  };

  void put(std::uint8_t code, Register to, Register from, std::int16_t offset, std::int32_t value);

  std::vector<bpf_insn> code_;
  std::vector<std::size_t> places_;  ///< by number of the label
  std::vector<Jump> jumps_;
};

}  // namespace daymark::bpf
