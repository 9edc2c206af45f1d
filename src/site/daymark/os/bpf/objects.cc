#include "daymark/os/bpf/objects.h"

#include <algorithm>
#include <cstdio>
#include <cstring>

#include <unistd.h>

#include "daymark/os/bpf/call_internal.h"

namespace daymark::bpf {

Outcome<ProgramInfo> program_info(int program) {
  constexpr std::uint32_t maps_max = 64;  // The kernel's limit for one program.
  ProgramInfo out;
  out.maps.resize(maps_max);
  bpf_prog_info info{};
  info.nr_map_ids = maps_max;
  info.map_ids = reinterpret_cast<std::uintptr_t>(out.maps.data());
  DAYMARK_CHECK(read_object_info(program, info));
  out.id = info.id;
  out.name = &info.name[0];
  std::memcpy(&out.tag, &info.tag[0], sizeof out.tag);
  out.maps.resize(std::min(info.nr_map_ids, maps_max));
  return out;
}

Outcome<MapInfo> map_info(int map) {
  bpf_map_info info{};
  DAYMARK_CHECK(read_object_info(map, info));
  return MapInfo{&info.name[0], info.key_size, info.value_size, info.max_entries};
}

Outcome<net::Descriptor> open_program(std::uint32_t id) {
  return descriptor_or_error(bpf_prog_get_fd_by_id(id), "BPF_PROG_GET_FD_BY_ID");
}

Outcome<net::Descriptor> open_map(std::uint32_t id) {
  return descriptor_or_error(bpf_map_get_fd_by_id(id), "BPF_MAP_GET_FD_BY_ID");
}

Outcome<void> pin(int object, const std::string& path) {
  const std::string temporary = path + "-new";  // A BPF file system does not allow dots in names.
  ::unlink(temporary.c_str());
  DAYMARK_CHECK(success_or_error(bpf_obj_pin(object, temporary.c_str()), "BPF_OBJ_PIN"));
  return success_or_error(std::rename(temporary.c_str(), path.c_str()), "BPF_OBJ_PIN");
}

Outcome<net::Descriptor> open_pinned(const std::string& path) {
  return descriptor_or_error(bpf_obj_get(path.c_str()), "BPF_OBJ_GET");
}

}  // namespace daymark::bpf
