#include "daymark/os/bpf/objects.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <string_view>

#include "daymark/os/bpf/call_internal.h"

namespace daymark::bpf {

namespace {

/// More than any program of ours has.
constexpr std::size_t maps_max = 64;

template <class Info>
Outcome<void> read_facts(int object, Info& out) {
  bpf_attr attributes = plain_attributes();
  attributes.info.bpf_fd = static_cast<std::uint32_t>(object);
  attributes.info.info_len = sizeof out;
  attributes.info.info = address_of(&out);
  return done(call_bpf(BPF_OBJ_GET_INFO_BY_FD, attributes), "BPF_OBJ_GET_INFO_BY_FD");
}

template <std::size_t N>
std::string name_of(const char (&name)[N]) {  // NOLINT(modernize-avoid-c-arrays)
  const std::string_view all(name, N);
  return std::string(all.substr(0, all.find('\0')));
}

}  // namespace

Outcome<ProgramInfo> facts_of_program(int program) {
  std::array<std::uint32_t, maps_max> maps{};
  bpf_prog_info info{};
  info.nr_map_ids = maps_max;
  info.map_ids = address_of(maps.data());
  DAYMARK_CHECK(read_facts(program, info));
  ProgramInfo out;
  out.id = info.id;
  out.name = name_of(info.name);
  std::memcpy(&out.tag, info.tag, sizeof out.tag);
  const std::size_t count = std::min<std::size_t>(info.nr_map_ids, maps_max);
  out.maps.assign(maps.begin(), maps.begin() + static_cast<std::ptrdiff_t>(count));
  return out;
}

Outcome<MapInfo> facts_of_map(int map) {
  bpf_map_info info{};
  DAYMARK_CHECK(read_facts(map, info));
  return MapInfo{name_of(info.name), info.key_size, info.value_size, info.max_entries};
}

Outcome<net::Descriptor> open_program(std::uint32_t id) {
  bpf_attr attributes = plain_attributes();
  attributes.prog_id = id;
  return opened(call_bpf(BPF_PROG_GET_FD_BY_ID, attributes), "BPF_PROG_GET_FD_BY_ID");
}

Outcome<net::Descriptor> open_map(std::uint32_t id) {
  bpf_attr attributes = plain_attributes();
  attributes.map_id = id;
  return opened(call_bpf(BPF_MAP_GET_FD_BY_ID, attributes), "BPF_MAP_GET_FD_BY_ID");
}

Outcome<void> pin(int object, const std::string& path) {
  const std::string beside = path + "-new";  // a bpffs takes no dots
  ::unlink(beside.c_str());
  bpf_attr attributes = plain_attributes();
  attributes.pathname = address_of(beside.c_str());
  attributes.bpf_fd = static_cast<std::uint32_t>(object);
  DAYMARK_CHECK(done(call_bpf(BPF_OBJ_PIN, attributes), "BPF_OBJ_PIN"));
  return done(std::rename(beside.c_str(), path.c_str()), "BPF_OBJ_PIN");
}

Outcome<net::Descriptor> open_pinned(const std::string& path) {
  bpf_attr attributes = plain_attributes();
  attributes.pathname = address_of(path.c_str());
  return opened(call_bpf(BPF_OBJ_GET, attributes), "BPF_OBJ_GET");
}

}  // namespace daymark::bpf
