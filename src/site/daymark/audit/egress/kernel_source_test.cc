// Runs the eBPF counters in the kernel, and the assembled ones of version 0.2 (src/released) next
// to them. tests/program/egress.sh covers traffic that leaves a network namespace.
#include "daymark/audit/egress/kernel_source.h"

#include <array>

#include <arpa/inet.h>
#include <fcntl.h>
#include <gtest/gtest.h>
#include <sys/socket.h>
#include <sys/stat.h>

#include "daymark/egress/errors.h"
#include "daymark/egress/kernel_programs.h"
#include "daymark/os/bpf/allow_all_devices.h"
#include "daymark/os/cgroup.h"
#include "daymark/os/process.h"

namespace daymark::egress {
namespace {

/// Three datagrams of 100 bytes, each with 28 bytes of IP and UDP headers.
constexpr Sum three_datagrams{384, 3};

/// Sends the datagrams to a socket of its own, and returns an exit status.
int send_to_self() {
  const net::Descriptor socket(::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0));
  sockaddr_in own{};
  own.sin_family = AF_INET;
  own.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  auto* const address = reinterpret_cast<sockaddr*>(&own);
  socklen_t size = sizeof own;
  if (::bind(socket.get(), address, size) != 0) return 1;
  if (::getsockname(socket.get(), address, &size) != 0) return 1;
  const std::array<char, 100> data{};
  for (int i = 0; i < 3; ++i) {
    if (::sendto(socket.get(), data.data(), data.size(), 0, address, size) < 0) return 1;
  }
  return 0;
}

class KernelSourceTest : public ::testing::Test {
 protected:
  void SetUp() override {
    if (!bpf::load_allow_all_devices()) GTEST_SKIP() << "eBPF is not available";
    if (mount_.empty() || ::mkdir(cgroup_.c_str(), 0755) != 0) GTEST_SKIP() << "no cgroup v2";
  }

  void TearDown() override { os::remove_cgroup(cgroup_); }

  [[nodiscard]] int send_from_cgroup() const {
    const auto body = [&] { return os::join_cgroup(cgroup_) ? send_to_self() : 1; };
    return os::Process::fork(body, errc::egress_group, cgroup_).value().wait();
  }

  std::string mount_ = os::cgroup_mount();
  std::string cgroup_ = mount_ + "/daymark-egress-test-" + std::to_string(::getpid());
};

TEST_F(KernelSourceTest, CountsLoopbackTrafficOfTheCgroupOnce) {
  const auto source = open_kernel_source({mount_, cgroup_});
  ASSERT_TRUE(source) << source.error().detail;
  ASSERT_EQ(send_from_cgroup(), 0);
  ASSERT_EQ(send_to_self(), 0);

  const Sample sample = (*source)->look().value();
  EXPECT_EQ(sample.loopback, three_datagrams);
  EXPECT_TRUE(sample.flows.empty());
  EXPECT_FALSE(sample.is_removed);
  EXPECT_EQ((*source)->look().value().loopback, Sum{});
}

TEST_F(KernelSourceTest, ReleasedProgramsStillLoadAndCount) {
  constexpr std::uint32_t sum_size = sizeof(KernelFlowSum);
  const auto owners = bpf::make_socket_storage(sizeof(KernelOwner)).value();
  const auto table = bpf::make_map({BPF_MAP_TYPE_HASH, sizeof(KernelFlowKey), sum_size, 8}).value();
  const auto flows = bpf::make_map({BPF_MAP_TYPE_ARRAY_OF_MAPS, 4, 4, 1, table.get()}).value();
  const auto totals = bpf::make_map({BPF_MAP_TYPE_ARRAY, 4, sum_size, kernel_totals}).value();
  const KernelMaps maps{owners.get(), flows.get(), totals.get()};
  EXPECT_TRUE(bpf::load_program({BPF_PROG_TYPE_CGROUP_SOCK, BPF_CGROUP_INET_SOCK_CREATE},
                                owner_program(maps, Moment::create)));
  EXPECT_TRUE(bpf::load_program({BPF_PROG_TYPE_CGROUP_SOCK_ADDR, BPF_CGROUP_INET4_CONNECT},
                                owner_program(maps, Moment::connect)));
  const auto counter =
      bpf::load_program({BPF_PROG_TYPE_CGROUP_SKB, BPF_CGROUP_INET_EGRESS}, count_program(maps));
  ASSERT_TRUE(counter) << counter.error().detail;
  const net::Descriptor group(::open(cgroup_.c_str(), O_RDONLY | O_CLOEXEC));
  const auto link = bpf::attach_program(counter->get(), group.get(), BPF_CGROUP_INET_EGRESS);
  ASSERT_TRUE(link);

  ASSERT_EQ(send_from_cgroup(), 0);
  constexpr KernelTotal index = KernelTotal::loopback;
  KernelFlowSum sum;
  ASSERT_TRUE(bpf::get_value(totals.get(), &index, &sum));
  EXPECT_EQ((Sum{sum.bytes, sum.packets}), three_datagrams);
}

TEST(ReleasedAssembler, JumpsReachTheirLabelsForwardsAndBack) {
  using enum bpf::Register;
  using bpf::Code;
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
}  // namespace daymark::egress
