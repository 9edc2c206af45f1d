#include "daymark/gate/kernel/kernel_gate.h"

#include <algorithm>
#include <cstring>
#include <optional>
#include <sstream>

#include "daymark/base/path_exists.h"
#include "daymark/base/text.h"
#include "daymark/gate/kernel/errors.h"
#include "daymark/gate/kernel/gate_layout_internal.h"
#include "daymark/gate/kernel/gate_objects_internal.h"
#include "daymark/os/bpf/kernel.h"
#include "daymark/os/bpf/ring.h"
#include "daymark/os/cgroup.h"

namespace daymark::kernel {

namespace {

constexpr std::uint32_t guarded = 1;

std::uint64_t read_number(const GateObjects& gate, GateNumber number) {
  std::uint64_t out = 0;
  return bpf::get_value(gate.numbers.get(), &number, &out) ? out : 0;
}

Outcome<void> write_number(const GateObjects& gate, GateNumber number, std::uint64_t value) {
  return bpf::put_value(gate.numbers.get(), &number, &value);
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

Attempt attempt_of(const KernelAttempt& raw, std::uint64_t now) {
  const std::string_view name(raw.name.data(), raw.name.size());
  Attempt out{{raw.group}, {raw.major, raw.minor}, raw.process, raw.user, raw.was_allowed == 0};
  out.ago = to_millis(now > raw.time ? now - raw.time : 0);
  out.name = sanitise(utf8_prefix(name.substr(0, name.find('\0')), name.size() - 1));
  return out;
}

struct OpenedGroup {
  std::string directory;
  net::Descriptor group;
};

Outcome<std::vector<OpenedGroup>> open_groups(const std::vector<std::string>& named) {
  std::vector<OpenedGroup> out;
  out.reserve(named.size());
  for (const std::string& name : named) {
    DAYMARK_TRY(std::string directory, os::find_cgroup(name));
    net::Descriptor group = open_directory(directory);
    if (!group.is_open()) return refuse(errc::enforce_group, directory, net::os_error_text());
    out.push_back({std::move(directory), std::move(group)});
  }
  return out;
}

/// Returns the directories of the named cgroups, or of all cgroups if none is named.
Outcome<std::vector<std::string>> cgroup_directories(const std::vector<std::string>& named) {
  std::vector<std::string> out;
  out.reserve(named.size());
  for (const std::string& name : named) {
    DAYMARK_TRY(out.emplace_back(), os::find_cgroup(name));
  }
  const std::string root = os::cgroup_mount();
  return named.empty() && !root.empty() ? os::cgroup_tree(root) : out;
}

/// Skips cgroups that are removed during the visit.
template <class Visit>
Outcome<void> visit_groups(const std::vector<std::string>& directories, Visit visit) {
  for (const std::string& directory : directories) {
    const net::Descriptor group = open_directory(directory);
    if (!group.is_open()) continue;
    const Outcome<void> done = visit(directory, group.get());
    if (!done && path_exists(directory)) return done;
  }
  return {};
}

/// Prefers an attached gate to one that is only pinned, because it has the current permits.
Outcome<std::optional<GateObjects>> find_existing(const std::vector<OpenedGroup>& groups,
                                                  const std::string& pins) {
  for (const OpenedGroup& one : groups) {
    if (!one.group.is_open()) continue;
    DAYMARK_TRY(auto out, attached_gate(one.group.get()));
    if (out) return out;
  }
  return pinned_gate(pins);
}

GroupId root_group() {
  return {os::cgroup_id(os::cgroup_mount())};
}

/// Finds the gate on the named cgroups or on any, and lists the cgroups that have it.
Outcome<GateObjects> find_gate(const GateSettings& settings, std::vector<std::string>& groups) {
  DAYMARK_TRY(const std::vector<std::string> directories, cgroup_directories(settings.groups));
  std::optional<GateObjects> gate;
  DAYMARK_CHECK(
      visit_groups(directories, [&](const std::string& directory, int group) -> Outcome<void> {
        DAYMARK_TRY(auto found, attached_gate(group));
        if (!found) return {};
        groups.push_back(directory);
        gate = std::move(found);
        return {};
      }));
  if (!gate) gate = pinned_gate(settings.pins);
  if (!gate) return refuse(errc::enforce_no_gate, "gate");
  return *std::move(gate);
}

/// Upgrades an existing gate to this version's program, or creates a new gate.
Outcome<GateObjects> take_over(std::optional<GateObjects> existing, const GateSettings& settings) {
  GateObjects out = std::move(existing).value_or(GateObjects{});
  const bool is_new = !out.program.is_open();
  DAYMARK_CHECK(load_gate(out));
  if (is_new)
    DAYMARK_CHECK(write_number(out, GateNumber::open_to_all, settings.starts_open ? 1 : 0));
  DAYMARK_CHECK(replace_devices(out, settings.devices));
  return out;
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
  DAYMARK_TRY(std::vector<OpenedGroup> groups, open_groups(settings.groups));
  for (const std::string& directory : settings.optional_groups)
    groups.push_back({directory, open_directory(directory)});
  DAYMARK_TRY(auto existing, find_existing(groups, settings.pins));
  DAYMARK_TRY(GateObjects gate, take_over(std::move(existing), settings));
  if (has_bpffs(settings.pins)) DAYMARK_CHECK(pin_objects(settings.pins, gate));
  std::vector<std::string> directories;
  directories.reserve(groups.size());
  for (const OpenedGroup& one : groups) {
    if (one.group.is_open()) DAYMARK_CHECK(attach_gate(one.group.get(), gate));
    directories.push_back(one.directory);
  }
  DAYMARK_TRY(bpf::RingReader ring, bpf::RingReader::open(gate.attempts.get()));
  return std::unique_ptr<KernelGate>(new KernelGate(
      std::make_unique<Parts>(std::move(gate), std::move(ring), std::move(directories))));
}

Outcome<void> KernelGate::permit(GroupId group, Millis life) {
  return put_permit(parts_->gate, group, life);
}

Outcome<void> KernelGate::permit_except(GroupId group, Millis life,
                                        std::span<const DeviceNumber> excluded) {
  return put_permit(parts_->gate, group, life, excluded);
}

bool KernelGate::is_opened() const {
  return permit_left(parts_->gate, root_group()) > Millis{0};
}

Outcome<void> KernelGate::open_to_all(bool open) {
  return write_number(parts_->gate, GateNumber::open_to_all, open ? 1 : 0);
}

Outcome<DeviceGate::Attempts> KernelGate::attempts() {
  Attempts out;
  const std::uint64_t now = nanos_since_boot();
  parts_->ring.take_all([&](std::span<const std::byte> record) {
    KernelAttempt raw;
    if (record.size() < sizeof raw) return;
    std::memcpy(&raw, record.data(), sizeof raw);
    out.list.push_back(attempt_of(raw, now));
  });
  const std::uint64_t lost = read_number(parts_->gate, GateNumber::lost);
  out.lost = lost - read_number(parts_->gate, GateNumber::lost_reported);
  if (out.lost != 0) DAYMARK_CHECK(write_number(parts_->gate, GateNumber::lost_reported, lost));
  return out;
}

Outcome<void> KernelGate::guard(std::span<const DeviceNumber> devices) {
  return replace_devices(parts_->gate, devices);
}

Outcome<std::size_t> KernelGate::hold() {
  std::size_t out = 0;
  for (const std::string& directory : parts_->groups) {
    const net::Descriptor group = open_directory(directory);
    if (!group.is_open()) continue;
    DAYMARK_TRY(const bool was_detached, attach_gate(group.get(), parts_->gate));
    out += was_detached ? 1U : 0U;
  }
  return out;
}

Outcome<void> pin_gate(const GateSettings& settings) {
  if (!has_bpffs(settings.pins)) return refuse(errc::enforce_pins, settings.pins);
  DAYMARK_TRY(const GateObjects gate, take_over(pinned_gate(settings.pins), settings));
  return pin_objects(settings.pins, gate);
}

Outcome<std::vector<std::string>> remove_gate(const GateSettings& settings) {
  DAYMARK_TRY(const std::vector<std::string> directories, cgroup_directories(settings.groups));
  remove_pins(settings.pins);
  std::vector<std::string> out;
  DAYMARK_CHECK(
      visit_groups(directories, [&](const std::string& directory, int group) -> Outcome<void> {
        DAYMARK_TRY(const bool was_there, detach_gates(group));
        if (was_there) out.push_back(directory);
        return {};
      }));
  return out;
}

Outcome<void> open_gate_for(const GateSettings& settings, Millis span) {
  std::vector<std::string> groups;
  DAYMARK_TRY(const GateObjects gate, find_gate(settings, groups));
  return put_permit(gate, root_group(), span);
}

bool is_old_kernel(std::string_view release) {
  unsigned major = 0;
  unsigned minor = 0;
  char dot = 0;
  std::istringstream(std::string(release)) >> major >> dot >> minor;
  return std::pair(major, minor) < std::pair(5U, 10U);
}

Outcome<GateSnapshot> view_gate(const GateSettings& settings) {
  GateSnapshot out;
  DAYMARK_TRY(const GateObjects gate, find_gate(settings, out.groups));
  out.is_open_to_all = read_number(gate, GateNumber::open_to_all) != 0;
  out.devices = keys_of<DeviceNumber>(gate.devices.get());
  std::ranges::sort(out.devices);
  out.permits = permits_of(gate);
  out.opening = permit_left(gate, root_group());
  return out;
}

}  // namespace daymark::kernel
