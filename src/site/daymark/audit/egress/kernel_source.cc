#include "daymark/audit/egress/kernel_source.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <unordered_map>

#include <fcntl.h>
#include <linux/magic.h>
#include <netinet/in.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "daymark/audit/egress/cgroup_names.h"
#include "daymark/audit/egress/kernel_flow.h"
#include "daymark/audit/egress/preexisting_sockets.h"
#include "daymark/base/text.h"
#include "daymark/egress/errors.h"
#include "daymark/os/bpf/elf_object.h"
#include "daymark/os/bpf/errors.h"
#include "daymark/os/bpf/kernel.h"
#include "daymark/os/proc_fs.h"

namespace daymark::egress {

/// Returns the object file that is compiled from egress_counters.bpf.c.
std::span<const unsigned char> egress_counters_object();

namespace {

using net::Descriptor;

constexpr std::size_t programs_max = 65'536;

/// The attached programs and the maps that the recorder reads.
struct Counters {
  std::array<Descriptor, 2> flows;  ///< The programs write to the first one.
  Descriptor active_flows;
  Descriptor totals;
  std::vector<Descriptor> links;
};

Outcome<Descriptor> open_group(const std::string& path) {
  Descriptor out(::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (!out.is_open()) return refuse(errc::egress_group, path, net::os_error_text());
  struct statfs info{};
  const bool good = ::fstatfs(out.get(), &info) == 0 && info.f_type == CGROUP2_SUPER_MAGIC;
  if (!good) return refuse(errc::egress_group, path);
  return out;
}

Outcome<Counters> attach_counters(int group, std::uint32_t flows) {
  // The counter is attached last, so that the owner of every new socket that it sees is known.
  constexpr std::array programs{std::pair("daymark_create", BPF_CGROUP_INET_SOCK_CREATE),
                                std::pair("daymark_conn4", BPF_CGROUP_INET4_CONNECT),
                                std::pair("daymark_conn6", BPF_CGROUP_INET6_CONNECT),
                                std::pair("daymark_send4", BPF_CGROUP_UDP4_SENDMSG),
                                std::pair("daymark_send6", BPF_CGROUP_UDP6_SENDMSG),
                                std::pair("daymark_count", BPF_CGROUP_INET_EGRESS)};
  DAYMARK_TRY(bpf::ElfObject object, bpf::ElfObject::open(egress_counters_object()));
  DAYMARK_CHECK(object.set_max_entries("daymark_flows_a", flows));
  DAYMARK_CHECK(object.set_max_entries("daymark_flows_b", flows));
  DAYMARK_CHECK(object.load());

  Counters out;
  DAYMARK_TRY(out.flows.front(), object.map("daymark_flows_a"));
  DAYMARK_TRY(out.flows.back(), object.map("daymark_flows_b"));
  DAYMARK_TRY(out.active_flows, object.map("daymark_active"));
  DAYMARK_TRY(out.totals, object.map("daymark_totals"));
  for (const auto& [name, hook] : programs) {
    DAYMARK_TRY(const Descriptor program, object.program(name));
    DAYMARK_TRY(out.links.emplace_back(), bpf::attach_program(program.get(), group, hook));
  }
  return out;
}

std::string_view name_in(const ProcessName& name) {
  const std::string_view all(name.data(), name.size());
  return all.substr(0, all.find('\0'));
}

class KernelSource final : public Source {
 public:
  KernelSource(Counters counters, const KernelSourceOptions& options)
      : counters_(std::move(counters)),
        is_whole_machine_(options.group.empty()),
        groups_(options.root),
        keys_(options.flows),
        sums_(options.flows) {}

  [[nodiscard]] CountingMethod way() const override { return CountingMethod::programs; }

  [[nodiscard]] std::vector<Errc> unseen() const override {
    std::vector<Errc> out{errc::egress_unseen_root, errc::egress_unseen_bypass};
    if (!is_whole_machine_) out.push_back(errc::egress_unseen_groups);
    out.push_back(errc::egress_unseen_names);
    return out;
  }

  [[nodiscard]] Outcome<Sample> look() override {
    // Swap the two flow maps. The update returns only when no program writes to the old map any
    // more, so no packet is lost.
    std::swap(counters_.flows.front(), counters_.flows.back());
    constexpr std::uint32_t index = 0;
    const int fresh = counters_.flows.front().get();
    const int full = counters_.flows.back().get();
    DAYMARK_CHECK(bpf::put_value(counters_.active_flows.get(), &index, &fresh));
    DAYMARK_TRY(const std::size_t count,
                bpf::take_all(full, keys_.size(), keys_.data(), sums_.data()));
    groups_.allow_search();
    preexisting_.allow_search();
    Sample out;
    for (std::size_t i = 0; i < count; ++i)
      out.flows.push_back(flow_of(keys_[i], sums_[i]));
    out.loopback = take_total(KernelTotal::loopback);
    out.unheld = take_total(KernelTotal::unheld);
    out.is_removed = !std::ranges::all_of(
        counters_.links, [](const Descriptor& link) { return bpf::is_attached(link.get()); });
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
    out.key.process = sanitise(utf8_prefix(name_in(key.name), egress::process_size_max));
    if (key.cookie == 0) {
      if (can_use_pids_) out.key.program = program_of(sum.process, out.key.process);
    } else {
      const std::uint16_t local_port = key.protocol == IPPROTO_TCP ? key.own_port : 0;
      SocketOwner holder = preexisting_.holder_of({key.cookie, local_port, out.key.unit});
      out.key.process = std::move(holder.name);
      out.key.program = std::move(holder.program);
      out.key.served = holder.served;
      if (holder.served) out.key.port = local_port;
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
    const auto index = static_cast<std::uint32_t>(total);
    KernelFlowSum now;
    if (!bpf::get_value(counters_.totals.get(), &index, &now)) return {};
    KernelFlowSum& before = totals_.at(index);
    const Sum out{now.bytes - before.bytes, now.packets - before.packets};
    before = now;
    return out;
  }

  struct SeenProgram {
    std::string process;
    std::string program;
  };

  Counters counters_;
  bool is_whole_machine_;
  bool can_use_pids_ = os::is_in_initial_pid_namespace();
  CgroupNames groups_;
  Processes processes_;
  std::unordered_map<std::uint64_t, SeenProgram> programs_;  ///< By process ID.
  PreexistingSockets preexisting_{processes_};
  std::vector<KernelFlowKey> keys_;
  std::vector<KernelFlowSum> sums_;
  std::array<KernelFlowSum, kernel_totals> totals_;
};

}  // namespace

Outcome<std::unique_ptr<Source>> open_kernel_source(const KernelSourceOptions& options) {
  if (options.root.empty()) return refuse(errc::bpf_refused, "cgroup2", "it is not mounted");
  DAYMARK_TRY(const Descriptor group,
              open_group(options.group.empty() ? options.root : options.group));
  DAYMARK_TRY(Counters counters, attach_counters(group.get(), options.flows));
  return std::make_unique<KernelSource>(std::move(counters), options);
}

}  // namespace daymark::egress
