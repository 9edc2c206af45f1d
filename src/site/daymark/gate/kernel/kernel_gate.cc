#include "daymark/gate/kernel/kernel_gate.h"

#include <algorithm>
#include <cstring>
#include <filesystem>
#include <limits>
#include <optional>
#include <sstream>

#include <sys/utsname.h>
#include <time.h>

#include "daymark/base/text.h"
#include "daymark/gate/kernel/errors.h"
#include "daymark/gate/kernel/gate_layout_internal.h"
#include "daymark/gate/kernel/gate_objects_internal.h"
#include "daymark/os/bpf/kernel.h"
#include "daymark/os/bpf/ring.h"
#include "daymark/os/cgroup.h"

namespace daymark::kernel {

namespace {

namespace fs = std::filesystem;

constexpr std::uint64_t nanos_per_milli = 1'000'000;
constexpr std::uint32_t guarded = 1;

/// Reads the same clock as the eBPF program.
std::uint64_t nanos_since_boot() {
  timespec now{};
  ::clock_gettime(CLOCK_BOOTTIME, &now);
  return static_cast<std::uint64_t>(now.tv_sec) * 1000 * nanos_per_milli +
         static_cast<std::uint64_t>(now.tv_nsec);
}

/// Returns the expiry time, saturating at the largest value.
std::uint64_t expiry_after(Millis life) {
  constexpr std::uint64_t most = std::numeric_limits<std::uint64_t>::max();
  const std::uint64_t now = nanos_since_boot();
  const auto millis = static_cast<std::uint64_t>(life.value);
  return millis > (most - now) / nanos_per_milli ? most : now + millis * nanos_per_milli;
}

Millis to_millis(std::uint64_t nanos) {
  return {static_cast<std::int64_t>(nanos / nanos_per_milli)};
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
  const std::uint64_t now = nanos_since_boot();
  for (const GroupId group : keys_of<GroupId>(gate.permits.get())) {
    std::uint64_t end = 0;
    const bool is_valid = bpf::get_value(gate.permits.get(), &group, &end) && end > now;
    if (is_valid) out.push_back({group, to_millis(end - now)});
  }
  std::ranges::sort(out, {}, &Permit::group);
  return out;
}

/// Expired permits occupy entries in the map until they are removed.
void remove_expired(const GateObjects& gate) {
  const std::vector<Permit> live = permits_of(gate);
  for (const GroupId group : keys_of<GroupId>(gate.permits.get())) {
    if (std::ranges::binary_search(live, group, {}, &Permit::group)) continue;
    // A failure is harmless, because an expired permit allows nothing.
    (void)bpf::remove_value(gate.permits.get(), &group);
  }
}

Outcome<void> put_permit(const GateObjects& gate, GroupId group, Millis life) {
  if (life <= Millis{0}) return bpf::remove_value(gate.permits.get(), &group);
  const std::uint64_t end = expiry_after(life);
  if (bpf::put_value(gate.permits.get(), &group, &end)) return {};
  remove_expired(gate);
  return bpf::put_value(gate.permits.get(), &group, &end);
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
    std::error_code ignored;
    if (!done && fs::exists(directory, ignored)) return done;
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

Millis opening_of(const GateObjects& gate) {
  const GroupId root = root_group();
  const std::uint64_t now = nanos_since_boot();
  std::uint64_t end = 0;
  const bool is_valid = bpf::get_value(gate.permits.get(), &root, &end) && end > now;
  return is_valid ? to_millis(end - now) : Millis{};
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

/// The program is loaded first, because some distributions backport the helpers that it calls.
Outcome<GateObjects> load_gate() {
  Outcome<GateObjects> out = make_objects();
  utsname system{};
  if (out || ::uname(&system) != 0 || !is_old_kernel(std::data(system.release))) return out;
  return refuse(errc::enforce_kernel, std::string("Linux ") + std::data(system.release));
}

/// Upgrades an existing gate to this version's program, or creates a new gate.
Outcome<GateObjects> take_over(std::optional<GateObjects> existing, const GateSettings& settings) {
  if (existing) {
    DAYMARK_CHECK(upgrade_program(*existing));
  } else {
    DAYMARK_TRY(existing, load_gate());
    DAYMARK_CHECK(write_number(*existing, GateNumber::open_to_all, settings.starts_open ? 1 : 0));
  }
  DAYMARK_CHECK(replace_devices(*existing, settings.devices));
  return *std::move(existing);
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

bool KernelGate::is_opened() const {
  return opening_of(parts_->gate) > Millis{0};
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
  return std::pair(major, minor) < std::pair(6U, 1U);
}

Outcome<GateSnapshot> view_gate(const GateSettings& settings) {
  GateSnapshot out;
  DAYMARK_TRY(const GateObjects gate, find_gate(settings, out.groups));
  out.is_open_to_all = read_number(gate, GateNumber::open_to_all) != 0;
  out.devices = keys_of<DeviceNumber>(gate.devices.get());
  std::ranges::sort(out.devices);
  out.permits = permits_of(gate);
  out.opening = opening_of(gate);
  return out;
}

}  // namespace daymark::kernel
