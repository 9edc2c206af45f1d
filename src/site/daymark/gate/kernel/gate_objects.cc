#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <ctime>
#include <filesystem>
#include <limits>
#include <vector>

#include <fcntl.h>
#include <linux/magic.h>
#include <sys/stat.h>
#include <sys/utsname.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "daymark/gate/kernel/device_gate.h"
#include "daymark/gate/kernel/errors.h"
#include "daymark/gate/kernel/gate_layout_internal.h"
#include "daymark/gate/kernel/gate_objects_internal.h"
#include "daymark/os/bpf/allow_all_devices.h"
#include "daymark/os/bpf/cgroup_programs.h"
#include "daymark/os/bpf/elf_object.h"
#include "daymark/os/bpf/objects.h"

namespace daymark::kernel {

namespace {

using net::Descriptor;

struct GateMap {
  Descriptor GateObjects::* member = nullptr;
  const char* name = nullptr;
  std::uint32_t key_size = 0;
  std::uint32_t value_size = 0;
  std::uint32_t entries = 0;
  bool is_optional = false;
};

constexpr std::array gate_maps{
    GateMap{&GateObjects::devices, devices_map_name, sizeof(DeviceNumber), 4, devices_max},
    GateMap{&GateObjects::permits, permits_map_name, sizeof(GroupId), 8, permits_max},
    GateMap{&GateObjects::numbers, numbers_map_name, sizeof(GateNumber), 8, gate_numbers},
    GateMap{&GateObjects::attempts, attempts_map_name, 0, 0, attempts_size},
    GateMap{&GateObjects::bits, bits_map_name, sizeof(DeviceNumber), 4, devices_max, true},
    GateMap{&GateObjects::excluded, excluded_map_name, sizeof(GroupId), sizeof(DeviceSet),
            permits_max, true}};

/// Stores the map in `out` if its name and layout match one of the gate's maps.
void adopt_map(Descriptor map, GateObjects& out) {
  const auto info = bpf::map_info(map.get());
  if (!info) return;
  const auto found = std::ranges::find_if(gate_maps, [&](const GateMap& one) {
    return info->name == one.name && info->key_size == one.key_size &&
           info->value_size == one.value_size && info->entries == one.entries;
  });
  if (found != gate_maps.end()) out.*(found->member) = std::move(map);
}

bpf::CgroupHook hook_of(int group) {
  return {group, BPF_CGROUP_DEVICE};
}

/// Returns the gate programs of any Daymark version that are attached to the cgroup.
Outcome<std::vector<Descriptor>> gates_on(int group) {
  DAYMARK_TRY(const std::vector<std::uint32_t> ids, bpf::programs_on(hook_of(group)));
  std::vector<Descriptor> out;
  for (const std::uint32_t id : ids) {
    Outcome<Descriptor> program = bpf::open_program(id);
    if (!program) continue;  // It has just been unloaded.
    const auto info = bpf::program_info(program->get());
    if (info && info->name == gate_program_name) out.push_back(*std::move(program));
  }
  return out;
}

std::uint32_t id_of_program(int program) {
  const auto info = bpf::program_info(program);
  return info ? info->id : 0;
}

std::string pin_path(const std::string& pins) {
  return pins + "/program";
}

/// A BPF file system is world-writable by default, so any user could have created a pin in it.
bool only_root_writes(const std::string& directory) {
  struct stat info{};
  return ::lstat(directory.c_str(), &info) == 0 && S_ISDIR(info.st_mode) && info.st_uid == 0 &&
         (info.st_mode & (S_IWGRP | S_IWOTH)) == 0;
}

Outcome<void> load_object(std::span<const unsigned char> elf, GateObjects& gate) {
  DAYMARK_TRY(bpf::ElfObject object, bpf::ElfObject::open(elf));
  for (const GateMap& map : gate_maps) {
    const Descriptor& existing = gate.*map.member;
    if (existing.is_open()) DAYMARK_CHECK(object.reuse_map(map.name, existing.get()));
  }
  DAYMARK_CHECK(object.load());
  for (const GateMap& map : gate_maps) {
    DAYMARK_TRY(gate.*map.member, object.map(map.name));
  }
  DAYMARK_TRY(Descriptor program, object.program(gate_program_name));
  DAYMARK_TRY(const bpf::ProgramInfo loaded, bpf::program_info(program.get()));
  const Outcome<bpf::ProgramInfo> running = bpf::program_info(gate.program.get());
  if (!running || running->tag != loaded.tag) gate.program = std::move(program);
  return {};
}

/// Tests and benchmarks set this variable to run the program for older kernels on a newer one.
bool is_btf_forced() {
  const char* const value = std::getenv("DAYMARK_GATE_BTF");  // NOLINT(concurrency-mt-unsafe)
  return value != nullptr && std::string_view(value) == "1";
}

}  // namespace

std::optional<GateObjects> objects_of(Descriptor program) {
  const auto info = bpf::program_info(program.get());
  if (!info || info->name != gate_program_name) return std::nullopt;
  GateObjects out;
  for (const std::uint32_t id : info->maps) {
    if (Outcome<Descriptor> map = bpf::open_map(id)) adopt_map(*std::move(map), out);
  }
  for (const GateMap& map : gate_maps) {
    if (!map.is_optional && !(out.*map.member).is_open()) return std::nullopt;
  }
  out.program = std::move(program);
  return out;
}

Outcome<void> load_gate(GateObjects& gate) {
  if (!is_btf_forced() && load_object(device_gate_object(), gate)) return {};
  const Outcome<void> loaded = load_object(device_gate_btf_object(), gate);
  if (loaded) return {};
  // The kernel's features are not the cause if it refuses even a program that uses none.
  DAYMARK_CHECK(bpf::load_allow_all_devices());
  utsname system{};
  ::uname(&system);
  const std::string types = "/sys/kernel/btf/vmlinux";
  return refuse(errc::enforce_kernel, std::string("Linux ") + std::data(system.release),
                ::access(types.c_str(), R_OK) == 0 ? loaded.error().detail : types + " is missing");
}

Descriptor open_directory(const std::string& directory) {
  return Descriptor(::open(directory.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
}

Outcome<std::optional<GateObjects>> attached_gate(int group) {
  DAYMARK_TRY(std::vector<Descriptor> programs, gates_on(group));
  for (Descriptor& program : programs) {
    if (auto out = objects_of(std::move(program))) return out;
  }
  return std::nullopt;
}

Outcome<bool> attach_gate(int group, const GateObjects& gate) {
  DAYMARK_TRY(std::vector<Descriptor> others, gates_on(group));
  const bool had_no_gate = others.empty();
  const std::uint32_t own = id_of_program(gate.program.get());
  const auto is_own = [&](const Descriptor& program) {
    return id_of_program(program.get()) == own;
  };
  const bool is_attached = std::erase_if(others, is_own) > 0;
  if (had_no_gate) {
    DAYMARK_CHECK(bpf::put_program(hook_of(group), gate.program.get()));
  } else if (!is_attached) {
    DAYMARK_CHECK(bpf::replace_program(hook_of(group), others.back().get(), gate.program.get()));
    others.pop_back();
  }
  for (const Descriptor& program : others)
    DAYMARK_CHECK(bpf::take_program(hook_of(group), program.get()));
  return had_no_gate;
}

Outcome<bool> detach_gates(int group) {
  DAYMARK_TRY(const std::vector<Descriptor> programs, gates_on(group));
  for (const Descriptor& program : programs)
    DAYMARK_CHECK(bpf::take_program(hook_of(group), program.get()));
  return !programs.empty();
}

bool has_bpffs(const std::string& pins) {
  const std::string parent = std::filesystem::path(pins).parent_path().string();
  struct statfs info{};
  return !pins.empty() && ::statfs(parent.c_str(), &info) == 0 && info.f_type == BPF_FS_MAGIC;
}

std::optional<GateObjects> pinned_gate(const std::string& pins) {
  if (!has_bpffs(pins) || !only_root_writes(pins)) return std::nullopt;
  Outcome<Descriptor> program = bpf::open_pinned(pin_path(pins));
  return program ? objects_of(*std::move(program)) : std::nullopt;
}

Outcome<void> pin_objects(const std::string& pins, const GateObjects& gate) {
  if (!has_bpffs(pins)) return refuse(errc::enforce_pins, pins);
  const bool made = ::mkdir(pins.c_str(), S_IRWXU) == 0 || errno == EEXIST;
  if (!made) return refuse(errc::enforce_pins, pins, net::os_error_text());
  if (!only_root_writes(pins)) return refuse(errc::enforce_pins, pins);
  const Outcome<Descriptor> pinned = bpf::open_pinned(pin_path(pins));
  if (pinned && id_of_program(pinned->get()) == id_of_program(gate.program.get())) return {};
  return bpf::pin(gate.program.get(), pin_path(pins));
}

void remove_pins(const std::string& pins) {
  if (!has_bpffs(pins) || !only_root_writes(pins)) return;
  ::unlink(pin_path(pins).c_str());
  ::rmdir(pins.c_str());
}

namespace {

constexpr std::uint64_t nanos_per_milli = 1'000'000;

/// Returns the expiry time, saturating at the largest value.
std::uint64_t expiry_after(Millis life) {
  constexpr std::uint64_t most = std::numeric_limits<std::uint64_t>::max();
  const std::uint64_t now = nanos_since_boot();
  const auto millis = static_cast<std::uint64_t>(life.value);
  return millis > (most - now) / nanos_per_milli ? most : now + millis * nanos_per_milli;
}

/// A device keeps its bit for as long as the gate exists, so that no stored set changes its
/// meaning.
Outcome<DeviceSet> device_set_of(const GateObjects& gate, std::span<const DeviceNumber> devices) {
  DeviceSet out{};
  for (const DeviceNumber& device : devices) {
    std::uint32_t bit = 0;
    if (!bpf::get_value(gate.bits.get(), &device, &bit)) {
      bit = static_cast<std::uint32_t>(keys_of<DeviceNumber>(gate.bits.get()).size());
      DAYMARK_CHECK(bpf::put_value(gate.bits.get(), &device, &bit));
    }
    out.at(bit / 8) |= static_cast<std::uint8_t>(1U << (bit % 8));
  }
  return out;
}

std::vector<DeviceNumber> excluded_by(const GateObjects& gate, GroupId group) {
  DeviceSet set{};
  if (!bpf::get_value(gate.excluded.get(), &group, &set) || set == DeviceSet{}) return {};
  std::vector<DeviceNumber> out = keys_of<DeviceNumber>(gate.bits.get());
  std::erase_if(out, [&](const DeviceNumber& device) {
    std::uint32_t bit = 0;
    return !bpf::get_value(gate.bits.get(), &device, &bit) ||
           (set.at(bit / 8) & (1U << (bit % 8))) == 0;
  });
  std::ranges::sort(out);
  return out;
}

/// Releases up to 0.2.0 stored no set of devices with a permit. A job that started under one may be
/// using any GPU, and would lose it if the others were hidden now.
bool is_from_earlier_release(const GateObjects& gate, GroupId group) {
  DeviceSet set{};
  return !bpf::get_value(gate.excluded.get(), &group, &set) && permit_left(gate, group) > Millis{0};
}

/// The set is written first, so that the permit never applies without it.
Outcome<void> write_permit(const GateObjects& gate, GroupId group, Millis life,
                           const DeviceSet& excluded) {
  if (gate.excluded.is_open() && !is_from_earlier_release(gate, group))
    DAYMARK_CHECK(bpf::put_value(gate.excluded.get(), &group, &excluded));
  const std::uint64_t end = expiry_after(life);
  return bpf::put_value(gate.permits.get(), &group, &end);
}

Outcome<void> erase_permit(const GateObjects& gate, GroupId group) {
  DAYMARK_CHECK(bpf::remove_value(gate.permits.get(), &group));
  return gate.excluded.is_open() ? bpf::remove_value(gate.excluded.get(), &group) : Outcome<void>();
}

/// Expired permits occupy entries in the maps until they are removed.
void remove_expired(const GateObjects& gate) {
  for (const GroupId group : keys_of<GroupId>(gate.permits.get())) {
    // A failure is harmless, because an expired permit allows nothing.
    if (permit_left(gate, group) == Millis{0}) (void)erase_permit(gate, group);
  }
}

}  // namespace

std::uint64_t nanos_since_boot() {
  timespec now{};
  ::clock_gettime(CLOCK_BOOTTIME, &now);
  return static_cast<std::uint64_t>(now.tv_sec) * 1000 * nanos_per_milli +
         static_cast<std::uint64_t>(now.tv_nsec);
}

Millis to_millis(std::uint64_t nanos) {
  return {static_cast<std::int64_t>(nanos / nanos_per_milli)};
}

Millis permit_left(const GateObjects& gate, GroupId group) {
  const std::uint64_t now = nanos_since_boot();
  std::uint64_t end = 0;
  const bool is_valid = bpf::get_value(gate.permits.get(), &group, &end) && end > now;
  return is_valid ? to_millis(end - now) : Millis{};
}

std::vector<Permit> permits_of(const GateObjects& gate) {
  std::vector<Permit> out;
  for (const GroupId group : keys_of<GroupId>(gate.permits.get())) {
    if (const Millis left = permit_left(gate, group); left > Millis{0})
      out.push_back({group, left, excluded_by(gate, group)});
  }
  std::ranges::sort(out, {}, &Permit::group);
  return out;
}

Outcome<void> put_permit(const GateObjects& gate, GroupId group, Millis life,
                         std::span<const DeviceNumber> excluded) {
  if (life <= Millis{0}) return erase_permit(gate, group);
  DAYMARK_TRY(const DeviceSet set, device_set_of(gate, excluded));
  if (write_permit(gate, group, life, set)) return {};
  remove_expired(gate);
  return write_permit(gate, group, life, set);
}

}  // namespace daymark::kernel
