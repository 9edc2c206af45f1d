#include <algorithm>
#include <array>
#include <cerrno>
#include <filesystem>
#include <vector>

#include <fcntl.h>
#include <linux/magic.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "daymark/gate/kernel/device_gate.h"
#include "daymark/gate/kernel/errors.h"
#include "daymark/gate/kernel/gate_layout_internal.h"
#include "daymark/gate/kernel/gate_objects_internal.h"
#include "daymark/gate/kernel/gate_program_internal.h"
#include "daymark/os/bpf/cgroup_programs.h"
#include "daymark/os/bpf/kernel.h"
#include "daymark/os/bpf/objects.h"

namespace daymark::kernel {

namespace {

using net::Descriptor;

struct MapPlan {
  Descriptor GateObjects::* place = nullptr;
  bpf::MapSpec shape;
};

constexpr std::uint32_t number_size = sizeof(std::uint64_t);

constexpr std::array map_plans{
    MapPlan{&GateObjects::devices,
            {BPF_MAP_TYPE_HASH, sizeof(DeviceNumber), sizeof(std::uint32_t), devices_max, -1,
             devices_map_name}},
    MapPlan{&GateObjects::permits,
            {BPF_MAP_TYPE_HASH, sizeof(GroupId), number_size, permits_max, -1, permits_map_name}},
    MapPlan{
        &GateObjects::numbers,
        {BPF_MAP_TYPE_ARRAY, sizeof(GateNumber), number_size, gate_numbers, -1, numbers_map_name}},
    MapPlan{&GateObjects::attempts,
            {BPF_MAP_TYPE_RINGBUF, 0, 0, attempts_size, -1, attempts_map_name}}};

/// Stores the map in `out` if its name and layout match one of the gate's maps.
void sort_in(Descriptor map, GateObjects& out) {
  const auto facts = bpf::facts_of_map(map.get());
  if (!facts) return;
  const auto plan = std::ranges::find_if(map_plans, [&](const MapPlan& one) {
    return facts->name == one.shape.name && facts->key_size == one.shape.key_size &&
           facts->value_size == one.shape.value_size && facts->entries == one.shape.entries;
  });
  if (plan != map_plans.end()) out.*(plan->place) = std::move(map);
}

Outcome<Descriptor> load_gate(const GateObjects& gate) {
  const GateMaps maps{gate.devices.get(), gate.permits.get(), gate.numbers.get(),
                      gate.attempts.get()};
  return bpf::load_program({BPF_PROG_TYPE_CGROUP_DEVICE, BPF_CGROUP_DEVICE, gate_program_name},
                           gate_program(maps));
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
    const auto facts = bpf::facts_of_program(program->get());
    if (facts && facts->name == gate_program_name) out.push_back(*std::move(program));
  }
  return out;
}

std::uint32_t id_of_program(int program) {
  const auto facts = bpf::facts_of_program(program);
  return facts ? facts->id : 0;
}

std::string pin_in(const std::string& pins) {
  return pins + "/program";
}

/// A BPF file system is world-writable by default, so any user could have created a pin in it.
bool only_root_writes(const std::string& folder) {
  struct stat about{};
  return ::lstat(folder.c_str(), &about) == 0 && S_ISDIR(about.st_mode) && about.st_uid == 0 &&
         (about.st_mode & (S_IWGRP | S_IWOTH)) == 0;
}

}  // namespace

std::optional<GateObjects> objects_of(Descriptor program) {
  const auto facts = bpf::facts_of_program(program.get());
  if (!facts || facts->name != gate_program_name) return std::nullopt;
  GateObjects out;
  for (const std::uint32_t id : facts->maps) {
    if (Outcome<Descriptor> map = bpf::open_map(id)) sort_in(*std::move(map), out);
  }
  for (const MapPlan& plan : map_plans) {
    if (!(out.*plan.place).is_open()) return std::nullopt;
  }
  out.program = std::move(program);
  return out;
}

Outcome<GateObjects> make_objects() {
  GateObjects out;
  for (const MapPlan& plan : map_plans) {
    DAYMARK_TRY(out.*plan.place, bpf::make_map(plan.shape));
  }
  DAYMARK_TRY(out.program, load_gate(out));
  return out;
}

Outcome<void> renew_program(GateObjects& gate) {
  DAYMARK_TRY(Descriptor fresh, load_gate(gate));
  DAYMARK_TRY(const bpf::ProgramInfo now, bpf::facts_of_program(gate.program.get()));
  DAYMARK_TRY(const bpf::ProgramInfo then, bpf::facts_of_program(fresh.get()));
  if (now.tag != then.tag) gate.program = std::move(fresh);
  return {};
}

Descriptor open_folder(const std::string& folder) {
  return Descriptor(::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
}

Outcome<std::optional<GateObjects>> gate_on_group(int group) {
  DAYMARK_TRY(std::vector<Descriptor> programs, gates_on(group));
  for (Descriptor& program : programs) {
    if (auto out = objects_of(std::move(program))) return out;
  }
  return std::nullopt;
}

Outcome<bool> put_on_group(int group, const GateObjects& gate) {
  DAYMARK_TRY(std::vector<Descriptor> others, gates_on(group));
  const bool was_bare = others.empty();
  const std::uint32_t own = id_of_program(gate.program.get());
  const auto is_own = [&](const Descriptor& program) {
    return id_of_program(program.get()) == own;
  };
  const bool was_there = std::erase_if(others, is_own) > 0;
  if (was_bare) {
    DAYMARK_CHECK(bpf::put_program(hook_of(group), gate.program.get()));
  } else if (!was_there) {
    DAYMARK_CHECK(bpf::replace_program(hook_of(group), others.back().get(), gate.program.get()));
    others.pop_back();
  }
  for (const Descriptor& program : others)
    DAYMARK_CHECK(bpf::take_program(hook_of(group), program.get()));
  return was_bare;
}

Outcome<bool> take_off_group(int group) {
  DAYMARK_TRY(const std::vector<Descriptor> programs, gates_on(group));
  for (const Descriptor& program : programs)
    DAYMARK_CHECK(bpf::take_program(hook_of(group), program.get()));
  return !programs.empty();
}

bool has_bpffs(const std::string& pins) {
  const std::string parent = std::filesystem::path(pins).parent_path().string();
  struct statfs about{};
  return !pins.empty() && ::statfs(parent.c_str(), &about) == 0 && about.f_type == BPF_FS_MAGIC;
}

std::optional<GateObjects> pinned_gate(const std::string& pins) {
  if (!has_bpffs(pins) || !only_root_writes(pins)) return std::nullopt;
  Outcome<Descriptor> program = bpf::open_pinned(pin_in(pins));
  return program ? objects_of(*std::move(program)) : std::nullopt;
}

Outcome<void> pin_objects(const std::string& pins, const GateObjects& gate) {
  if (!has_bpffs(pins)) return refuse(errc::enforce_pins, pins);
  const bool made = ::mkdir(pins.c_str(), S_IRWXU) == 0 || errno == EEXIST;
  if (!made) return refuse(errc::enforce_pins, pins, net::os_error_text());
  if (!only_root_writes(pins)) return refuse(errc::enforce_pins, pins);
  const Outcome<Descriptor> older = bpf::open_pinned(pin_in(pins));
  if (older && id_of_program(older->get()) == id_of_program(gate.program.get())) return {};
  return bpf::pin(gate.program.get(), pin_in(pins));
}

void remove_pins(const std::string& pins) {
  if (!has_bpffs(pins) || !only_root_writes(pins)) return;
  ::unlink(pin_in(pins).c_str());
  ::rmdir(pins.c_str());
}

}  // namespace daymark::kernel
