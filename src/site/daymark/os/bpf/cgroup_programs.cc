#include "daymark/os/bpf/cgroup_programs.h"

#include "daymark/os/bpf/call_internal.h"

namespace daymark::bpf {

Outcome<std::vector<std::uint32_t>> programs_on(CgroupHook place) {
  std::uint32_t count = 64;  // The kernel's limit for one cgroup.
  std::vector<std::uint32_t> out(count);
  const int result = bpf_prog_query(place.group, place.hook, 0, nullptr, out.data(), &count);
  if (result < 0) return kernel_error("BPF_PROG_QUERY");
  out.resize(count);
  return out;
}

Outcome<void> put_program(CgroupHook place, int program) {
  return success_or_error(bpf_prog_attach(program, place.group, place.hook, BPF_F_ALLOW_MULTI),
                          "BPF_PROG_ATTACH");
}

Outcome<void> replace_program(CgroupHook place, int program, int by) {
  auto options = default_options<struct bpf_prog_attach_opts>();
  options.flags = BPF_F_ALLOW_MULTI | BPF_F_REPLACE;
  options.replace_prog_fd = program;
  return success_or_error(bpf_prog_attach_opts(by, place.group, place.hook, &options),
                          "BPF_PROG_ATTACH");
}

Outcome<void> take_program(CgroupHook place, int program) {
  return success_or_error(bpf_prog_detach2(program, place.group, place.hook), "BPF_PROG_DETACH");
}

}  // namespace daymark::bpf
