#include "daymark/os/bpf/kernel.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>

#include "daymark/os/bpf/call_internal.h"

namespace daymark::bpf {

namespace {

/// Enough for the verifier's last words.
constexpr std::size_t verifier_log_size = std::size_t{64} << 10U;

/// The end of what the verifier says, in one line.
std::string last_words(std::string_view log) {
  constexpr std::size_t most = 200;
  std::string out(log.substr(log.size() - std::min(most, log.size())));
  std::ranges::replace(out, '\n', ' ');
  return out.empty() ? out : ": " + out;
}

// Types of a map's key and value in BTF, which the kernel asks for beside sockets (Documentation,
// bpf/btf.rst): a number of 32 bits, one of 64, and an array of the second.
constexpr std::uint32_t btf_magic = 0xEB9F;
constexpr std::uint32_t btf_head_size = 24;
constexpr std::uint32_t btf_int = 1U << 24U;
constexpr std::uint32_t btf_array = 3U << 24U;

Outcome<net::Descriptor> load_types(std::uint32_t value_size) {
  const std::array<std::uint32_t, 6 + 4 + 4 + 6> words{btf_magic | (1U << 16U),
                                                       btf_head_size,
                                                       0,
                                                       14 * 4,
                                                       14 * 4,
                                                       4,  // no name but the empty one
                                                       1,
                                                       btf_int,
                                                       4,
                                                       32,  // [1]
                                                       1,
                                                       btf_int,
                                                       8,
                                                       64,  // [2]
                                                       0,
                                                       btf_array,
                                                       0,
                                                       2,
                                                       1,
                                                       value_size / 8};  // [3]
  const std::array<char, 4> names{0, 'n', 0, 0};
  std::array<char, sizeof words + sizeof names> file{};
  std::memcpy(file.data(), words.data(), sizeof words);
  std::memcpy(file.data() + sizeof words, names.data(), sizeof names);
  bpf_attr attributes = plain_attributes();
  attributes.btf = address_of(file.data());
  attributes.btf_size = file.size();
  return opened(call_bpf(BPF_BTF_LOAD, attributes), "BPF_BTF_LOAD");
}

bpf_attr map_attributes(const MapSpec& shape) {
  bpf_attr out = plain_attributes();
  out.map_type = shape.type;
  out.key_size = shape.key_size;
  out.value_size = shape.value_size;
  out.max_entries = shape.entries;
  std::strncpy(out.map_name, shape.name, sizeof out.map_name - 1);
  return out;
}

}  // namespace

Outcome<net::Descriptor> make_map(const MapSpec& shape) {
  bpf_attr attributes = map_attributes(shape);
  if (shape.inner >= 0) attributes.inner_map_fd = static_cast<std::uint32_t>(shape.inner);
  return opened(call_bpf(BPF_MAP_CREATE, attributes), "BPF_MAP_CREATE");
}

Outcome<net::Descriptor> make_socket_storage(std::uint32_t value_size) {
  DAYMARK_TRY(const net::Descriptor types, load_types(value_size));
  bpf_attr attributes = map_attributes({BPF_MAP_TYPE_SK_STORAGE, 4, value_size});
  attributes.map_flags = BPF_F_NO_PREALLOC | BPF_F_CLONE;
  attributes.btf_fd = static_cast<std::uint32_t>(types.get());
  attributes.btf_key_type_id = 1;
  attributes.btf_value_type_id = 3;
  return opened(call_bpf(BPF_MAP_CREATE, attributes), "BPF_MAP_CREATE");
}

Outcome<net::Descriptor> load_program(const ProgramSpec& shape, std::span<const bpf_insn> code) {
  std::string log(verifier_log_size, '\0');
  bpf_attr attributes = plain_attributes();
  attributes.prog_type = shape.type;
  attributes.expected_attach_type = shape.hook;
  attributes.insns = address_of(code.data());
  attributes.insn_cnt = static_cast<std::uint32_t>(code.size());
  attributes.license = address_of("Apache-2.0");
  std::strncpy(attributes.prog_name, shape.name, sizeof attributes.prog_name - 1);
  const long plain = call_bpf(BPF_PROG_LOAD, attributes);
  if (plain >= 0) return net::Descriptor(static_cast<int>(plain));
  const std::string said = net::os_error_text();
  attributes.log_buf = address_of(log.data());
  attributes.log_size = static_cast<std::uint32_t>(log.size());
  attributes.log_level = 1;
  net::Descriptor again(static_cast<int>(call_bpf(BPF_PROG_LOAD, attributes)));
  if (again.is_open()) return again;
  return refuse(errc::bpf_refused, "BPF_PROG_LOAD",
                said + last_words(log.substr(0, log.find('\0'))));
}

Outcome<net::Descriptor> attach_program(int program, int group, bpf_attach_type hook) {
  bpf_attr attributes = plain_attributes();
  attributes.link_create.prog_fd = static_cast<std::uint32_t>(program);
  attributes.link_create.target_fd = static_cast<std::uint32_t>(group);
  attributes.link_create.attach_type = hook;
  return opened(call_bpf(BPF_LINK_CREATE, attributes), "BPF_LINK_CREATE");
}

bool is_attached(int link) {
  bpf_link_info info{};
  bpf_attr attributes = plain_attributes();
  attributes.info.bpf_fd = static_cast<std::uint32_t>(link);
  attributes.info.info_len = sizeof info;
  attributes.info.info = address_of(&info);
  return call_bpf(BPF_OBJ_GET_INFO_BY_FD, attributes) == 0 && info.cgroup.cgroup_id != 0;
}

Outcome<void> put_value(int map, const void* key, const void* value) {
  bpf_attr attributes = plain_attributes();
  attributes.map_fd = static_cast<std::uint32_t>(map);
  attributes.key = address_of(key);
  attributes.value = address_of(value);
  if (call_bpf(BPF_MAP_UPDATE_ELEM, attributes) == 0) return {};
  return kernel_refused("BPF_MAP_UPDATE_ELEM");
}

bool get_value(int map, const void* key, void* value) {
  bpf_attr attributes = plain_attributes();
  attributes.map_fd = static_cast<std::uint32_t>(map);
  attributes.key = address_of(key);
  attributes.value = address_of(value);
  return call_bpf(BPF_MAP_LOOKUP_ELEM, attributes) == 0;
}

Outcome<void> remove_value(int map, const void* key) {
  bpf_attr attributes = plain_attributes();
  attributes.map_fd = static_cast<std::uint32_t>(map);
  attributes.key = address_of(key);
  if (call_bpf(BPF_MAP_DELETE_ELEM, attributes) == 0 || errno == ENOENT) return {};
  return kernel_refused("BPF_MAP_DELETE_ELEM");
}

bool next_key(int map, const void* key, void* next) {
  bpf_attr attributes = plain_attributes();
  attributes.map_fd = static_cast<std::uint32_t>(map);
  attributes.key = address_of(key);
  attributes.next_key = address_of(next);
  return call_bpf(BPF_MAP_GET_NEXT_KEY, attributes) == 0;
}

Outcome<std::size_t> take_all(int map, std::size_t most, void* keys, void* values) {
  std::uint64_t position = 0;  // the kernel's own, of 32 bits
  bpf_attr attributes = plain_attributes();
  attributes.batch.map_fd = static_cast<std::uint32_t>(map);
  attributes.batch.out_batch = address_of(&position);
  attributes.batch.keys = address_of(keys);
  attributes.batch.values = address_of(values);
  attributes.batch.count = static_cast<std::uint32_t>(most);
  // ENOENT: that was the last of them.
  const bool good = call_bpf(BPF_MAP_LOOKUP_AND_DELETE_BATCH, attributes) == 0 || errno == ENOENT;
  if (!good) return kernel_refused("BPF_MAP_LOOKUP_AND_DELETE_BATCH");
  return attributes.batch.count;
}

}  // namespace daymark::bpf
