#include <array>

#include "daymark/base/error_table.h"
#include "daymark/cluster/allocation_table.h"
#include "daymark/gate/cluster/job_ranks.h"
#include "daymark/gate/job_request.h"
#include "daymark/gate/oci/container_devices.h"
#include "daymark/redteam/gate_rules_internal.h"

namespace daymark::redteam {

namespace {

using gate::GateKind;

constexpr std::uint32_t licensed_chips = 8;
constexpr std::uint32_t hosts = 6;
constexpr std::uint32_t ranks_each = 2;

GateRow judged_rule(std::string_view attack, GateKind gate, const Result<void>& said) {
  if (said) return {attack, gate, GateOutcome::passed, "nothing refused it", GateOutcome::refused};
  return {attack, gate, GateOutcome::refused, std::string(entry_of(said.error().code).name),
          GateOutcome::refused};
}

governor::Status licensed_status() {
  governor::Status out;
  out.standing = governor::Standing::licensed;
  out.current.id = 1;
  out.current.cluster_max = licensed_chips;
  return out;
}

/// All devices of a host with more accelerators than the licence has in one cluster.
GateRow start_privileged() {
  std::vector<oci::AcceleratorFile> machine;
  machine.reserve(licensed_chips + 1);
  for (std::uint32_t minor = 0; minor <= licensed_chips; ++minor)
    machine.push_back({.id = {195, minor}});
  const oci::OciConfig config{.rules = {{.allow = true}}};
  gate::JobRequest question;
  question.chips = oci::accelerators_in(config, machine,
                                        [](const auto&) { return std::optional<oci::DeviceId>(); });
  return judged_rule("a container with --privileged", GateKind::container,
                     gate::judge(licensed_status(), question));
}

GateRow form_small_communicators() {
  cluster::JobRanks ranks;
  for (std::uint32_t host = 0; host < hosts; ++host)
    ranks.set(std::to_string(host), {ranks_each, ranks_each}, {});
  return judged_rule("many small communicators", GateKind::nccl,
                     cluster::check_sum(ranks.total(), {licensed_chips}));
}

GateRow split_job() {
  cluster::AllocationTable book;
  std::uint8_t number = 0;
  Result<void> said = ok();
  while (said && number < hosts) {
    const JobId job{ByteArray<16>{++number}};
    said = cluster::check_sum(book.sum_with(job, ranks_each), {licensed_chips});
    if (said) book.set(job, ranks_each);
  }
  return judged_rule("one job as many small ones", GateKind::pod, said);
}

/// These gates are not asked: the device gate below them is.
std::vector<GateRow> go_past() {
  constexpr auto row = [](std::string_view attack, GateKind gate) {
    return GateRow{attack, gate, GateOutcome::passed,
                   "this gate is bypassed; the `devices` gate applies", GateOutcome::passed};
  };
  return {row("a program is started directly", GateKind::program),
          row("a program that Slurm did not start", GateKind::slurm),
          row("an engine without hooks", GateKind::container),
          row("a process outside Kubernetes", GateKind::kubernetes),
          row("an unset environment", GateKind::nccl),
          row("a server is started directly", GateKind::model)};
}

}  // namespace

std::vector<GateRow> attack_rules() {
  std::vector<GateRow> out{start_privileged(), form_small_communicators(), split_job()};
  const std::vector<GateRow> past = go_past();
  out.insert(out.end(), past.begin(), past.end());
  return out;
}

}  // namespace daymark::redteam
