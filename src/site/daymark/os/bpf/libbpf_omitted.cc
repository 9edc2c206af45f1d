// Replaces this library's sources in a build without libbpf (DAYMARK_REDUCED). Every call fails.
#include "daymark/base/errors.h"
#include "daymark/os/bpf/cgroup_programs.h"
#include "daymark/os/bpf/elf_object.h"
#include "daymark/os/bpf/kernel.h"
#include "daymark/os/bpf/objects.h"
#include "daymark/os/bpf/ring.h"

namespace daymark::bpf {

namespace {

std::unexpected<Failure> without_libbpf() {
  return refuse(errc::feature_not_built, "libbpf");
}

}  // namespace

Outcome<std::vector<std::uint32_t>> programs_on(CgroupHook) {
  return without_libbpf();
}

Outcome<void> put_program(CgroupHook, int) {
  return without_libbpf();
}

Outcome<void> replace_program(CgroupHook, int, int) {
  return without_libbpf();
}

Outcome<void> take_program(CgroupHook, int) {
  return without_libbpf();
}

Outcome<ElfObject> ElfObject::open(std::span<const unsigned char>) {
  return without_libbpf();
}

Outcome<void> ElfObject::reuse_map(const char*, int) {
  return without_libbpf();
}

Outcome<void> ElfObject::set_max_entries(const char*, std::uint32_t) {
  return without_libbpf();
}

Outcome<void> ElfObject::load() {
  return without_libbpf();
}

Outcome<net::Descriptor> ElfObject::map(const char*) const {
  return without_libbpf();
}

Outcome<net::Descriptor> ElfObject::program(const char*) const {
  return without_libbpf();
}

Outcome<net::Descriptor> make_map(const MapSpec&) {
  return without_libbpf();
}

Outcome<net::Descriptor> make_socket_storage(std::uint32_t) {
  return without_libbpf();
}

Outcome<net::Descriptor> load_program(const ProgramSpec&, std::span<const bpf_insn>) {
  return without_libbpf();
}

Outcome<net::Descriptor> attach_program(int, int, bpf_attach_type) {
  return without_libbpf();
}

bool is_attached(int) {
  return false;
}

Outcome<void> put_value(int, const void*, const void*) {
  return without_libbpf();
}

bool get_value(int, const void*, void*) {
  return false;
}

Outcome<void> remove_value(int, const void*) {
  return without_libbpf();
}

bool next_key(int, const void*, void*) {
  return false;
}

Outcome<std::size_t> take_all(int, std::size_t, void*, void*) {
  return without_libbpf();
}

Outcome<ProgramInfo> program_info(int) {
  return without_libbpf();
}

Outcome<MapInfo> map_info(int) {
  return without_libbpf();
}

Outcome<net::Descriptor> open_program(std::uint32_t) {
  return without_libbpf();
}

Outcome<net::Descriptor> open_map(std::uint32_t) {
  return without_libbpf();
}

Outcome<void> pin(int, const std::string&) {
  return without_libbpf();
}

Outcome<net::Descriptor> open_pinned(const std::string&) {
  return without_libbpf();
}

Outcome<RingReader> RingReader::open(int, std::size_t) {
  return without_libbpf();
}

void RingReader::take_all(const std::function<void(std::span<const std::byte>)>&) {}

void ElfObject::Close::operator()(bpf_object*) const {}

}  // namespace daymark::bpf
