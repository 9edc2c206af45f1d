#include "daymark/os/bpf/kernel.h"

#include <cerrno>
#include <memory>
#include <string>

#include <bpf/btf.h>

#include "daymark/os/bpf/call_internal.h"

namespace daymark::bpf {

Outcome<net::Descriptor> make_map(const MapSpec& spec) {
  silence_libbpf();
  auto options = default_options<bpf_map_create_opts>();
  if (spec.inner >= 0) options.inner_map_fd = static_cast<std::uint32_t>(spec.inner);
  return descriptor_or_error(
      bpf_map_create(spec.type, spec.name, spec.key_size, spec.value_size, spec.entries, &options),
      "BPF_MAP_CREATE");
}

Outcome<net::Descriptor> make_socket_storage(std::uint32_t value_size) {
  silence_libbpf();
  // The kernel requires type information (BTF) for the key and value of this kind of map.
  const std::unique_ptr<btf, decltype(&btf__free)> types(btf__new_empty(), btf__free);
  if (!types) return kernel_error("BPF_BTF_LOAD");
  const int key = btf__add_int(types.get(), "key", sizeof(std::uint32_t), 0);
  const int word = btf__add_int(types.get(), "word", sizeof(std::uint64_t), 0);
  const int value = btf__add_array(types.get(), key, word, value_size / 8);
  DAYMARK_CHECK(success_or_error(btf__load_into_kernel(types.get()), "BPF_BTF_LOAD"));

  auto options = default_options<bpf_map_create_opts>();
  options.map_flags = BPF_F_NO_PREALLOC | BPF_F_CLONE;
  options.btf_fd = static_cast<std::uint32_t>(btf__fd(types.get()));
  options.btf_key_type_id = static_cast<std::uint32_t>(key);
  options.btf_value_type_id = static_cast<std::uint32_t>(value);
  return descriptor_or_error(
      bpf_map_create(BPF_MAP_TYPE_SK_STORAGE, "daymark", 4, value_size, 0, &options),
      "BPF_MAP_CREATE");
}

Outcome<net::Descriptor> load_program(const ProgramSpec& spec, std::span<const bpf_insn> code) {
  silence_libbpf();
  std::string log(verifier_log_size, '\0');
  auto options = default_options<bpf_prog_load_opts>();
  options.expected_attach_type = spec.hook;
  options.log_buf = log.data();
  options.log_size = verifier_log_size;
  const int program =
      bpf_prog_load(spec.type, spec.name, "Apache-2.0", code.data(), code.size(), &options);
  if (program < 0) return load_error(log);
  return net::Descriptor(program);
}

Outcome<net::Descriptor> attach_program(int program, int group, bpf_attach_type hook) {
  return descriptor_or_error(bpf_link_create(program, group, hook, nullptr), "BPF_LINK_CREATE");
}

bool is_attached(int link) {
  bpf_link_info info{};
  return read_object_info(link, info) && info.cgroup.cgroup_id != 0;
}

Outcome<void> put_value(int map, const void* key, const void* value) {
  return success_or_error(bpf_map_update_elem(map, key, value, BPF_ANY), "BPF_MAP_UPDATE_ELEM");
}

bool get_value(int map, const void* key, void* value) {
  return bpf_map_lookup_elem(map, key, value) == 0;
}

Outcome<void> remove_value(int map, const void* key) {
  const int result = bpf_map_delete_elem(map, key);
  if (result < 0 && result != -ENOENT) return kernel_error("BPF_MAP_DELETE_ELEM");
  return {};
}

bool next_key(int map, const void* key, void* next) {
  return bpf_map_get_next_key(map, key, next) == 0;
}

Outcome<std::size_t> take_all(int map, std::size_t most, void* keys, void* values) {
  std::uint64_t cursor = 0;
  auto count = static_cast<std::uint32_t>(most);
  const int result =
      bpf_map_lookup_and_delete_batch(map, nullptr, &cursor, keys, values, &count, nullptr);
  // ENOENT means that the batch reached the end of the map.
  if (result < 0 && result != -ENOENT) return kernel_error("BPF_MAP_LOOKUP_AND_DELETE_BATCH");
  return count;
}

}  // namespace daymark::bpf
