#include "daymark/gate/kernel/kernel_gate.h"

#include <algorithm>
#include <cstring>
#include <filesystem>
#include <limits>
#include <optional>

#include <time.h>

#include "daymark/audit/egress/cgroup_names.h"
#include "daymark/audit/egress/shown_name.h"
#include "daymark/gate/kernel/cgroups.h"
#include "daymark/gate/kernel/errors.h"
#include "daymark/gate/kernel/gate_layout_internal.h"
#include "daymark/gate/kernel/gate_objects_internal.h"
#include "daymark/os/bpf/kernel.h"
#include "daymark/os/bpf/ring.h"

namespace daymark::kernel {

namespace {

namespace fs = std::filesystem;

constexpr std::uint64_t nanos_a_milli = 1'000'000;
constexpr std::uint32_t guarded = 1;

/// Reads the same clock as the eBPF program.
std::uint64_t nanos_since_start() {
  timespec now{};
  ::clock_gettime(CLOCK_BOOTTIME, &now);
  return static_cast<std::uint64_t>(now.tv_sec) * 1000 * nanos_a_milli +
         static_cast<std::uint64_t>(now.tv_nsec);
}

/// Returns the expiry time, saturating at the largest value.
std::uint64_t end_after(Millis life) {
  constexpr std::uint64_t most = std::numeric_limits<std::uint64_t>::max();
  const std::uint64_t now = nanos_since_start();
  const auto millis = static_cast<std::uint64_t>(life.value);
  return millis > (most - now) / nanos_a_milli ? most : now + millis * nanos_a_milli;
}

Millis to_millis(std::uint64_t nanos) {
  return {static_cast<std::int64_t>(nanos / nanos_a_milli)};
}

std::uint64_t read_number(const GateObjects& gate, GateNumber number) {
  std::uint64_t out = 0;
  return bpf::get_value(gate.numbers.get(), &number, &out) ? out : 0;
}

Outcome<void> write_number(const GateObjects& gate, GateNumber number, std::uint64_t value) {
  return bpf::put_value(gate.numbers.get(), &number, &value);
}

/// Returns the keys of a map. The result is complete only if the map is not modified meanwhile.
template <class Key>
std::vector<Key> keys_of(int map) {
  std::vector<Key> out;
  Key key{};
  for (bool more = bpf::next_key(map, nullptr, &key); more && out.size() < permits_max;
       more = bpf::next_key(map, &out.back(), &key)) {
    out.push_back(key);
  }
  return out;
}

Outcome<void> replace_devices(const GateObjects& gate, std::span<const DeviceNumber> devices) {
  if (devices.empty()) return {};
  // Add the new devices first, so that no device is unguarded in between.
  for (const DeviceNumber& device : devices)
    DAYMARK_CHECK(bpf::put_value(gate.devices.get(), &device, &guarded));
  for (const DeviceNumber& device : keys_of<DeviceNumber>(gate.devices.get())) {
    if (std::ranges::find(devices, device) != devices.end()) continue;
    DAYMARK_CHECK(bpf::remove_value(gate.devices.get(), &device));
  }
  return {};
}

std::vector<Permit> permits_of(const GateObjects& gate) {
  std::vector<Permit> out;
  const std::uint64_t now = nanos_since_start();
  for (const GroupId group : keys_of<GroupId>(gate.permits.get())) {
    std::uint64_t end = 0;
    const bool holds = bpf::get_value(gate.permits.get(), &group, &end) && end > now;
    if (holds) out.push_back({group, to_millis(end - now)});
  }
  std::ranges::sort(out, {}, &Permit::group);
  return out;
}

/// Expired permits occupy entries in the map until they are removed.
void forget_ended(const GateObjects& gate) {
  const std::vector<Permit> live = permits_of(gate);
  for (const GroupId group : keys_of<GroupId>(gate.permits.get())) {
    if (std::ranges::binary_search(live, group, {}, &Permit::group)) continue;
    // A failure is harmless, because an expired permit allows nothing.
    (void)bpf::remove_value(gate.permits.get(), &group);
  }
}

Attempt attempt_of(const KernelAttempt& seen, std::uint64_t now) {
  const std::string_view name(seen.name.data(), seen.name.size());
  Attempt out{{seen.group}, {seen.major, seen.minor}, seen.process, seen.user, seen.open == 0};
  out.ago = to_millis(now > seen.time ? now - seen.time : 0);
  out.name = egress::shown_name(name.substr(0, name.find('\0')), name.size());
  return out;
}

struct OpenedGroup {
  std::string folder;
  net::Descriptor group;
};

Outcome<std::vector<OpenedGroup>> open_groups(const std::vector<std::string>& named) {
  std::vector<OpenedGroup> out;
  out.reserve(named.size());
  for (const std::string& name : named) {
    DAYMARK_TRY(std::string folder, find_group(name));
    net::Descriptor group = open_folder(folder);
    if (!group.is_open()) return refuse(errc::enforce_group, folder, net::os_error_text());
    out.push_back({std::move(folder), std::move(group)});
  }
  return out;
}

/// Returns the directories of the named cgroups, or of all cgroups if none is named.
Outcome<std::vector<std::string>> folders_of(const std::vector<std::string>& named) {
  std::vector<std::string> out;
  out.reserve(named.size());
  for (const std::string& name : named) {
    DAYMARK_TRY(out.emplace_back(), find_group(name));
  }
  const std::string root = egress::find_group_root();
  if (!named.empty() || root.empty()) return out;
  out.push_back(root);
  std::error_code problem;
  for (fs::recursive_directory_iterator at(root, problem), end; !problem && at != end;
       at.increment(problem)) {
    std::error_code gone;
    if (at->is_directory(gone)) out.push_back(at->path().string());
  }
  return out;
}

/// Skips cgroups that are removed during the visit.
template <class Visit>
Outcome<void> visit_groups(const std::vector<std::string>& folders, Visit visit) {
  for (const std::string& folder : folders) {
    const net::Descriptor group = open_folder(folder);
    if (!group.is_open()) continue;
    const Outcome<void> done = visit(folder, group.get());
    std::error_code problem;
    if (!done && fs::exists(folder, problem)) return done;
  }
  return {};
}

/// Prefers an attached gate to one that is only pinned, because it has the current permits.
Outcome<std::optional<GateObjects>> find_older(const std::vector<OpenedGroup>& groups,
                                               const std::string& pins) {
  for (const OpenedGroup& one : groups) {
    DAYMARK_TRY(auto out, gate_on_group(one.group.get()));
    if (out) return out;
  }
  return pinned_gate(pins);
}

/// Upgrades an existing gate to this version's program, or creates a new gate.
Outcome<GateObjects> take_over(std::optional<GateObjects> older, const GateSettings& settings) {
  if (older) {
    DAYMARK_CHECK(renew_program(*older));
  } else {
    DAYMARK_TRY(older, make_objects());
    DAYMARK_CHECK(write_number(*older, GateNumber::open, settings.starts_open ? 1 : 0));
  }
  DAYMARK_CHECK(replace_devices(*older, settings.devices));
  return *std::move(older);
}

}  // namespace

struct KernelGate::Parts {
  GateObjects gate;
  bpf::RingReader ring;
  std::vector<std::string> groups;  ///< Their directories.
};

KernelGate::KernelGate(std::unique_ptr<Parts> parts) : parts_(std::move(parts)) {}

KernelGate::~KernelGate() = default;

Outcome<std::unique_ptr<KernelGate>> KernelGate::open(const GateSettings& settings) {
  DAYMARK_TRY(const std::vector<OpenedGroup> groups, open_groups(settings.groups));
  DAYMARK_TRY(auto older, find_older(groups, settings.pins));
  DAYMARK_TRY(GateObjects gate, take_over(std::move(older), settings));
  if (has_bpffs(settings.pins)) DAYMARK_CHECK(pin_objects(settings.pins, gate));
  std::vector<std::string> folders;
  folders.reserve(groups.size());
  for (const OpenedGroup& one : groups) {
    DAYMARK_CHECK(put_on_group(one.group.get(), gate));
    folders.push_back(one.folder);
  }
  DAYMARK_TRY(bpf::RingReader ring, bpf::RingReader::open(gate.attempts.get(), attempts_size));
  return std::unique_ptr<KernelGate>(new KernelGate(
      std::make_unique<Parts>(std::move(gate), std::move(ring), std::move(folders))));
}

Outcome<void> KernelGate::permit(GroupId group, Millis life) {
  const int permits = parts_->gate.permits.get();
  if (life <= Millis{0}) return bpf::remove_value(permits, &group);
  const std::uint64_t end = end_after(life);
  if (bpf::put_value(permits, &group, &end)) return {};
  forget_ended(parts_->gate);
  return bpf::put_value(permits, &group, &end);
}

Outcome<void> KernelGate::open_to_all(bool open) {
  return write_number(parts_->gate, GateNumber::open, open ? 1 : 0);
}

Outcome<DeviceGate::Attempts> KernelGate::attempts() {
  Attempts out;
  const std::uint64_t now = nanos_since_start();
  parts_->ring.take_all([&](std::span<const std::byte> record) {
    KernelAttempt seen;
    if (record.size() < sizeof seen) return;
    std::memcpy(&seen, record.data(), sizeof seen);
    out.list.push_back(attempt_of(seen, now));
  });
  const std::uint64_t lost = read_number(parts_->gate, GateNumber::lost);
  out.lost = lost - read_number(parts_->gate, GateNumber::told);
  if (out.lost != 0) DAYMARK_CHECK(write_number(parts_->gate, GateNumber::told, lost));
  return out;
}

Outcome<void> KernelGate::guard(std::span<const DeviceNumber> devices) {
  return replace_devices(parts_->gate, devices);
}

Outcome<std::size_t> KernelGate::hold() {
  std::size_t out = 0;
  for (const std::string& folder : parts_->groups) {
    const net::Descriptor group = open_folder(folder);
    if (!group.is_open()) continue;
    DAYMARK_TRY(const bool was_off, put_on_group(group.get(), parts_->gate));
    out += was_off ? 1U : 0U;
  }
  return out;
}

Outcome<void> pin_gate(const GateSettings& settings) {
  if (!has_bpffs(settings.pins)) return refuse(errc::enforce_pins, settings.pins);
  DAYMARK_TRY(const GateObjects gate, take_over(pinned_gate(settings.pins), settings));
  return pin_objects(settings.pins, gate);
}

Outcome<std::vector<std::string>> remove_gate(const GateSettings& settings) {
  DAYMARK_TRY(const std::vector<std::string> folders, folders_of(settings.groups));
  remove_pins(settings.pins);
  std::vector<std::string> out;
  DAYMARK_CHECK(visit_groups(folders, [&](const std::string& folder, int group) -> Outcome<void> {
    DAYMARK_TRY(const bool was_there, take_off_group(group));
    if (was_there) out.push_back(folder);
    return {};
  }));
  return out;
}

Outcome<GateSnapshot> view_gate(const GateSettings& settings) {
  DAYMARK_TRY(const std::vector<std::string> folders, folders_of(settings.groups));
  GateSnapshot out;
  std::optional<GateObjects> gate;
  DAYMARK_CHECK(visit_groups(folders, [&](const std::string& folder, int group) -> Outcome<void> {
    DAYMARK_TRY(auto found, gate_on_group(group));
    if (!found) return {};
    out.groups.push_back(folder);
    gate = std::move(found);
    return {};
  }));
  if (!gate) gate = pinned_gate(settings.pins);
  if (!gate) return refuse(errc::enforce_no_gate, "gate");
  out.is_open_to_all = read_number(*gate, GateNumber::open) != 0;
  out.devices = keys_of<DeviceNumber>(gate->devices.get());
  std::ranges::sort(out.devices);
  out.permits = permits_of(*gate);
  return out;
}

}  // namespace daymark::kernel
