#include "daymark/audit/egress/kernel_source.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <unordered_map>

#include <fcntl.h>
#include <linux/magic.h>
#include <netinet/in.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "daymark/audit/egress/cgroup_names.h"
#include "daymark/audit/egress/kernel_flow.h"
#include "daymark/audit/egress/kernel_programs.h"
#include "daymark/audit/egress/preexisting_sockets.h"
#include "daymark/audit/egress/shown_name.h"
#include "daymark/egress/errors.h"
#include "daymark/os/bpf/errors.h"
#include "daymark/os/bpf/kernel.h"

namespace daymark::egress {

namespace {

using net::Descriptor;

constexpr std::uint32_t first_place = 0;
constexpr std::size_t programs_max = 65'536;

/// What counts in the kernel: the programs on their group, and their maps.
struct Counting {
  Descriptor owners;
  std::array<Descriptor, 2> flows;  ///< one is written while the other is read
  Descriptor flows_in_use;
  Descriptor totals;
  std::vector<Descriptor> links;

  [[nodiscard]] KernelMaps maps() const { return {owners.get(), flows_in_use.get(), totals.get()}; }
};

Outcome<Descriptor> open_group(const std::string& path) {
  Descriptor out(::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (!out.is_open()) return refuse(errc::egress_group, path, net::os_error_text());
  struct statfs about{};
  const bool good = ::fstatfs(out.get(), &about) == 0 && about.f_type == CGROUP2_SUPER_MAGIC;
  if (!good) return refuse(errc::egress_group, path);
  return out;
}

Outcome<void> make_maps(std::uint32_t flows, Counting& out) {
  DAYMARK_TRY(out.owners, bpf::make_socket_storage(sizeof(KernelOwner)));
  for (Descriptor& map : out.flows) {
    DAYMARK_TRY(map, bpf::make_map(
                         {BPF_MAP_TYPE_HASH, sizeof(KernelFlowKey), sizeof(KernelFlowSum), flows}));
  }
  const int inner = out.flows.front().get();
  DAYMARK_TRY(out.flows_in_use, bpf::make_map({BPF_MAP_TYPE_ARRAY_OF_MAPS, sizeof first_place,
                                               sizeof inner, 1, inner}));
  DAYMARK_CHECK(bpf::put_value(out.flows_in_use.get(), &first_place, &inner));
  DAYMARK_TRY(out.totals, bpf::make_map({BPF_MAP_TYPE_ARRAY, sizeof first_place,
                                         sizeof(KernelFlowSum), kernel_totals}));
  return {};
}

Outcome<void> attach(const bpf::ProgramSpec& shape, std::span<const bpf_insn> code, int group,
                     Counting& out) {
  DAYMARK_TRY(const Descriptor program, bpf::load_program(shape, code));
  DAYMARK_TRY(out.links.emplace_back(), bpf::attach_program(program.get(), group, shape.hook));
  return {};
}

/// Owners first: a packet that is counted has its process noted.
Outcome<Counting> start_counting(int group, std::uint32_t flows) {
  struct Hook {
    bpf::ProgramSpec shape;
    Moment moment{};
  };

  constexpr auto by_address = BPF_PROG_TYPE_CGROUP_SOCK_ADDR;
  constexpr std::array hooks{
      Hook{{BPF_PROG_TYPE_CGROUP_SOCK, BPF_CGROUP_INET_SOCK_CREATE}, Moment::create},
      Hook{{by_address, BPF_CGROUP_INET4_CONNECT}, Moment::connect},
      Hook{{by_address, BPF_CGROUP_INET6_CONNECT}, Moment::connect},
      Hook{{by_address, BPF_CGROUP_UDP4_SENDMSG}, Moment::send},
      Hook{{by_address, BPF_CGROUP_UDP6_SENDMSG}, Moment::send}};
  Counting out;
  DAYMARK_CHECK(make_maps(flows, out));
  for (const Hook& hook : hooks)
    DAYMARK_CHECK(attach(hook.shape, owner_program(out.maps(), hook.moment), group, out));
  DAYMARK_CHECK(attach({BPF_PROG_TYPE_CGROUP_SKB, BPF_CGROUP_INET_EGRESS},
                       count_program(out.maps()), group, out));
  return out;
}

std::string_view name_in(const ProcessName& name) {
  const std::string_view all(name.data(), name.size());
  return all.substr(0, all.find('\0'));
}

/// The eBPF programs report process IDs of the initial PID namespace, which differ from those in a
/// container. That namespace has a fixed inode number (PROC_PID_INIT_INO).
bool is_outermost_for_processes() {
  constexpr ino_t outermost = 0xEFFFFFFC;
  struct stat about{};
  return ::stat("/proc/self/ns/pid", &about) == 0 && about.st_ino == outermost;
}

class KernelSource final : public Source {
 public:
  KernelSource(Counting counting, const KernelSourceOptions& watch)
      : counting_(std::move(counting)),
        watches_all_(watch.group.empty()),
        groups_(watch.root),
        keys_(watch.flows),
        sums_(watch.flows) {}

  [[nodiscard]] CountingMethod way() const override { return CountingMethod::programs; }

  [[nodiscard]] std::vector<Errc> unseen() const override {
    std::vector<Errc> out{errc::egress_unseen_root, errc::egress_unseen_bypass};
    if (!watches_all_) out.push_back(errc::egress_unseen_groups);
    out.push_back(errc::egress_unseen_names);
    return out;
  }

  [[nodiscard]] Outcome<Sample> look() override {
    // Swap the two flow maps. The update returns only when no program writes to the old map any
    // more, so no packet is lost.
    std::swap(counting_.flows.front(), counting_.flows.back());
    const int fresh = counting_.flows.front().get();
    const int full = counting_.flows.back().get();
    DAYMARK_CHECK(bpf::put_value(counting_.flows_in_use.get(), &first_place, &fresh));
    DAYMARK_TRY(const std::size_t count,
                bpf::take_all(full, keys_.size(), keys_.data(), sums_.data()));
    groups_.allow_search();
    older_.allow_search();
    Sample out;
    for (std::size_t i = 0; i < count; ++i)
      out.flows.push_back(flow_of(keys_[i], sums_[i]));
    out.loopback = take_total(KernelTotal::loopback);
    out.unheld = take_total(KernelTotal::unheld);
    out.is_removed = !std::ranges::all_of(
        counting_.links, [](const Descriptor& link) { return bpf::is_attached(link.get()); });
    return out;
  }

 private:
  Flow flow_of(const KernelFlowKey& key, const KernelFlowSum& sum) {
    Flow out;
    out.key.address = {key.address, (key.marks & kernel_flow_v6) != 0};
    out.key.port = key.port;
    out.key.protocol = key.protocol;
    out.key.served = (key.marks & kernel_flow_served) != 0;
    out.key.unit = groups_.name_of(key.group);
    out.key.process = shown_name(name_in(key.name), egress::process_size_max);
    if (key.cookie == 0) {
      if (knows_ids_) out.key.program = program_of(sum.process, out.key.process);
    } else {
      const std::uint16_t asked_at = key.protocol == IPPROTO_TCP ? key.own_port : 0;
      SocketOwner holder = older_.holder_of({key.cookie, asked_at, out.key.unit});
      out.key.process = std::move(holder.name);
      out.key.program = std::move(holder.program);
      out.key.served = holder.served;
      if (holder.served) out.key.port = asked_at;
    }
    out.sum = {sum.bytes, sum.packets};
    return out;
  }

  /// Remembers the result, so that it is still known after the process has exited.
  std::string program_of(std::uint64_t process, const std::string& name) {
    if (auto program = processes_.program_of(process, name)) {
      if (programs_.size() >= programs_max) programs_.clear();
      programs_.insert_or_assign(process, SeenProgram{name, *program});
      return *std::move(program);
    }
    const auto seen = programs_.find(process);
    return seen != programs_.end() && seen->second.process == name ? seen->second.program : "";
  }

  Sum take_total(KernelTotal total) {
    const auto place = static_cast<std::uint32_t>(total);
    KernelFlowSum now;
    if (!bpf::get_value(counting_.totals.get(), &place, &now)) return {};
    KernelFlowSum& before = totals_.at(place);
    const Sum out{now.bytes - before.bytes, now.packets - before.packets};
    before = now;
    return out;
  }

  struct SeenProgram {
    std::string process;
    std::string program;
  };

  Counting counting_;
  bool watches_all_;
  bool knows_ids_ = is_outermost_for_processes();
  CgroupNames groups_;
  Processes processes_;
  std::unordered_map<std::uint64_t, SeenProgram> programs_;  ///< By process ID.
  PreexistingSockets older_{processes_};
  std::vector<KernelFlowKey> keys_;
  std::vector<KernelFlowSum> sums_;
  std::array<KernelFlowSum, kernel_totals> totals_;
};

}  // namespace

Outcome<std::unique_ptr<Source>> open_kernel_source(const KernelSourceOptions& watch) {
  if (watch.root.empty()) return refuse(errc::bpf_refused, "cgroup2", "it is not mounted");
  DAYMARK_TRY(const Descriptor group, open_group(watch.group.empty() ? watch.root : watch.group));
  DAYMARK_TRY(Counting counting, start_counting(group.get(), watch.flows));
  return std::make_unique<KernelSource>(std::move(counting), watch);
}

}  // namespace daymark::egress
