#include "daymark/gate/kernel/holder_report.h"

#include <unistd.h>

#include "daymark/base/errors.h"
#include "daymark/gate/kernel/accelerator_devices.h"
#include "daymark/gate/kernel/errors.h"
#include "daymark/os/bpf/errors.h"

namespace daymark::kernel {

namespace {

Outcome<std::string_view> gate_state_name(const Outcome<GateSnapshot>& gate) {
  if (gate) return gate->is_open_to_all ? "open" : "closed";
  if (gate.error().error.code == errc::enforce_no_gate) return "none";
  const Errc code = gate.error().error.code;
  if (code == errc::bpf_refused || code == errc::feature_not_built) return "unknown";
  return std::unexpected(gate.error());
}

}  // namespace

Outcome<HolderReport> report_holders(const Outcome<GateSnapshot>& gate,
                                     std::vector<DeviceNumber> devices) {
  HolderReport out;
  DAYMARK_TRY(out.gate, gate_state_name(gate));
  const GateSnapshot snapshot = gate.value_or(GateSnapshot{});
  if (devices.empty()) {
    devices = accelerator_devices();
    devices.insert(devices.end(), snapshot.devices.begin(), snapshot.devices.end());
  }
  Holders found = find_holders(devices);
  out.unseen = found.unseen;
  for (Holder& holder : found.list) {
    if (holder.process == static_cast<std::uint32_t>(::getpid())) continue;
    const CgroupStatus status = cgroup_status(snapshot, holder.group, holder.devices);
    out.has_unpermitted |= !snapshot.is_open_to_all && status.is_guarded && !status.permit;
    out.holders.push_back(
        {std::move(holder), out.gate == "unknown" ? std::nullopt : std::optional(status)});
  }
  return out;
}

}  // namespace daymark::kernel
