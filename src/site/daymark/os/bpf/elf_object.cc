#include "daymark/os/bpf/elf_object.h"

#include <fcntl.h>

#include "daymark/os/bpf/call_internal.h"

namespace daymark::bpf {

namespace {

Outcome<bpf_map*> find_map(const bpf_object* object, const char* name) {
  bpf_map* const out = bpf_object__find_map_by_name(object, name);
  if (out == nullptr) return refuse(errc::bpf_refused, name, "the object file has no such map");
  return out;
}

Outcome<net::Descriptor> duplicate(int descriptor, const char* name) {
  return descriptor_or_error(::fcntl(descriptor, F_DUPFD_CLOEXEC, 0), name);
}

}  // namespace

void ElfObject::Close::operator()(bpf_object* object) const {
  bpf_object__close(object);
}

Outcome<ElfObject> ElfObject::open(std::span<const unsigned char> elf) {
  silence_libbpf();
  ElfObject out;
  out.log_.resize(verifier_log_size);
  auto options = default_options<bpf_object_open_opts>();
  options.kernel_log_buf = out.log_.data();
  options.kernel_log_size = out.log_.size();
  out.object_.reset(bpf_object__open_mem(elf.data(), elf.size(), &options));
  if (!out.object_) return refuse(errc::bpf_refused, "libbpf", "the object file is malformed");
  return out;
}

Outcome<void> ElfObject::reuse_map(const char* name, int map) {
  DAYMARK_TRY(bpf_map* const found, find_map(object_.get(), name));
  return success_or_error(bpf_map__reuse_fd(found, map), name);
}

Outcome<void> ElfObject::set_max_entries(const char* name, std::uint32_t entries) {
  DAYMARK_TRY(bpf_map* const found, find_map(object_.get(), name));
  return success_or_error(bpf_map__set_max_entries(found, entries), name);
}

Outcome<void> ElfObject::load() {
  if (bpf_object__load(object_.get()) < 0) return load_error({log_.data(), log_.size()});
  return {};
}

Outcome<net::Descriptor> ElfObject::map(const char* name) const {
  DAYMARK_TRY(const bpf_map* const found, find_map(object_.get(), name));
  return duplicate(bpf_map__fd(found), name);
}

Outcome<net::Descriptor> ElfObject::program(const char* name) const {
  const bpf_program* const found = bpf_object__find_program_by_name(object_.get(), name);
  if (found == nullptr) {
    return refuse(errc::bpf_refused, name, "the object file has no such program");
  }
  return duplicate(bpf_program__fd(found), name);
}

}  // namespace daymark::bpf
