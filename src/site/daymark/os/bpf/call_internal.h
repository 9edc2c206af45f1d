// The bare system call bpf(2), for this module.
#pragma once

#include <cstdint>
#include <cstring>

#include <linux/bpf.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "daymark/base/failure.h"
#include "daymark/os/bpf/errors.h"
#include "daymark/net/descriptor.h"

namespace daymark::bpf {

/// All bytes zero, those that no member covers as well: the kernel refuses others.
inline bpf_attr plain_attributes() {
  bpf_attr out{};
  std::memset(&out, 0, sizeof out);
  return out;
}

inline std::uint64_t address_of(const void* memory) {
  return reinterpret_cast<std::uintptr_t>(memory);
}

inline long call_bpf(bpf_cmd command, bpf_attr& attributes) {
  return ::syscall(SYS_bpf, command, &attributes, sizeof attributes);
}

inline std::unexpected<Failure> kernel_refused(const char* what) {
  return refuse(errc::bpf_refused, what, net::os_error_text());
}

inline Outcome<net::Descriptor> opened(long result, const char* what) {
  if (result < 0) return kernel_refused(what);
  return net::Descriptor(static_cast<int>(result));
}

inline Outcome<void> done(long result, const char* what) {
  if (result < 0) return kernel_refused(what);
  return {};
}

}  // namespace daymark::bpf
