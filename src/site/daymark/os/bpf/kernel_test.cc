#include "daymark/os/bpf/kernel.h"

#include <array>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "daymark/os/bpf/allow_all_devices.h"
#include "daymark/os/bpf/elf_object.h"
#include "daymark/os/bpf/errors.h"

namespace daymark::bpf {
namespace {

TEST(ElfObject, MalformedFileIsAnErrorAndLibbpfPrintsNothing) {
  constexpr std::array<unsigned char, 64> zeros{};
  testing::internal::CaptureStderr();
  const auto object = ElfObject::open(zeros);
  EXPECT_EQ(testing::internal::GetCapturedStderr(), "");
  ASSERT_FALSE(object);
  EXPECT_EQ(object.error().error.code, errc::bpf_refused);
}

class BpfKernelTest : public testing::Test {
 protected:
  void SetUp() override {
    const auto program = load_allow_all_devices();
    if (!program) GTEST_SKIP() << "eBPF is not available: " << program.error().detail;
  }
};

TEST_F(BpfKernelTest, RejectedProgramIsReportedWithTheVerifiersReason) {
  constexpr std::array exit_without_result{bpf_insn{BPF_JMP | BPF_EXIT, 0, 0, 0, 0}};
  const auto program =
      load_program({BPF_PROG_TYPE_CGROUP_DEVICE, BPF_CGROUP_DEVICE}, exit_without_result);
  ASSERT_FALSE(program);
  EXPECT_EQ(program.error().subject, "BPF_PROG_LOAD");
  EXPECT_THAT(program.error().detail, testing::StartsWith("Permission denied: "));
  EXPECT_THAT(program.error().detail, testing::HasSubstr("R0 !read_ok"));
}

TEST_F(BpfKernelTest, TakeAllEmptiesTheMap) {
  const auto map = make_map({BPF_MAP_TYPE_HASH, sizeof(int), sizeof(int), 4});
  ASSERT_TRUE(map);
  for (const int key : {1, 2, 3}) {
    const int value = 10 * key;
    ASSERT_TRUE(put_value(map->get(), &key, &value));
  }
  const int removed = 2;
  EXPECT_TRUE(remove_value(map->get(), &removed));
  EXPECT_TRUE(remove_value(map->get(), &removed));

  std::array<int, 4> keys{};
  std::array<int, 4> values{};
  EXPECT_EQ(take_all(map->get(), keys.size(), keys.data(), values.data()), 2U);
  EXPECT_THAT(keys, testing::UnorderedElementsAre(1, 3, 0, 0));
  EXPECT_THAT(values, testing::UnorderedElementsAre(10, 30, 0, 0));
  EXPECT_EQ(take_all(map->get(), keys.size(), keys.data(), values.data()), 0U);
}

}  // namespace
}  // namespace daymark::bpf
