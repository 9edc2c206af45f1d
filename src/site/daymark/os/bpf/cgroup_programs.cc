#include "daymark/os/bpf/cgroup_programs.h"

#include "daymark/os/bpf/call_internal.h"

namespace daymark::bpf {

namespace {

/// As many as the kernel lets stand on a group.
constexpr std::uint32_t programs_max = 64;

bpf_attr attributes_of(CgroupHook place, int program) {
  bpf_attr out = plain_attributes();
  out.target_fd = static_cast<std::uint32_t>(place.group);
  out.attach_bpf_fd = static_cast<std::uint32_t>(program);
  out.attach_type = place.hook;
  return out;
}

}  // namespace

Outcome<std::vector<std::uint32_t>> programs_on(CgroupHook place) {
  std::vector<std::uint32_t> out(programs_max);
  bpf_attr attributes = plain_attributes();
  attributes.query.target_fd = static_cast<std::uint32_t>(place.group);
  attributes.query.attach_type = place.hook;
  attributes.query.prog_ids = address_of(out.data());
  attributes.query.prog_cnt = programs_max;
  DAYMARK_CHECK(done(call_bpf(BPF_PROG_QUERY, attributes), "BPF_PROG_QUERY"));
  out.resize(attributes.query.prog_cnt);
  return out;
}

Outcome<void> put_program(CgroupHook place, int program) {
  bpf_attr attributes = attributes_of(place, program);
  attributes.attach_flags = BPF_F_ALLOW_MULTI;
  return done(call_bpf(BPF_PROG_ATTACH, attributes), "BPF_PROG_ATTACH");
}

Outcome<void> replace_program(CgroupHook place, int program, int by) {
  bpf_attr attributes = attributes_of(place, by);
  attributes.attach_flags = BPF_F_ALLOW_MULTI | BPF_F_REPLACE;
  attributes.replace_bpf_fd = static_cast<std::uint32_t>(program);
  return done(call_bpf(BPF_PROG_ATTACH, attributes), "BPF_PROG_ATTACH");
}

Outcome<void> take_program(CgroupHook place, int program) {
  bpf_attr attributes = attributes_of(place, program);
  return done(call_bpf(BPF_PROG_DETACH, attributes), "BPF_PROG_DETACH");
}

}  // namespace daymark::bpf
