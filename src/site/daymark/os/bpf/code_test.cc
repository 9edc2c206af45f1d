#include "daymark/os/bpf/code.h"

#include <gtest/gtest.h>

namespace daymark::bpf {

namespace {

using enum Register;

TEST(Code, JumpsReachTheirLabelsForwardsAndBack) {
  Code code;
  const Code::Label again = code.label();
  const Code::Label end = code.label();
  code.set(r6, 0);                      // 0
  code.place(again);                    //
  code.jump_if(BPF_JGE, r6, r7, end);   // 1
  code.change(BPF_ADD, r6, 1);          // 2
  code.jump_if(BPF_JNE, r6, 8, again);  // 3
  code.place(end);                      //
  code.answer(1);                       // 4
  const std::vector<bpf_insn> out = code.finish();
  ASSERT_EQ(out.size(), 6U);
  EXPECT_EQ(out[1].off, 2);
  EXPECT_EQ(out[1].code, BPF_JMP | BPF_JGE | BPF_X);
  EXPECT_EQ(out[1].src_reg, 7);
  EXPECT_EQ(out[3].off, -3);
  EXPECT_EQ(out[3].code, BPF_JMP | BPF_JNE | BPF_K);
  EXPECT_EQ(out[3].imm, 8);
}

}  // namespace

}  // namespace daymark::bpf
