#include "daymark/gate/read_only_view.h"

#include <cstdint>

#include <fcntl.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "daymark/gate/errors.h"
#include "daymark/net/descriptor.h"

namespace daymark::gate {

namespace {

/// Calls mount_setattr(2), which Linux has had since 5.12. glibc declares it only from 2.36 on, and
/// before that its headers conflict with the kernel's, so the arguments are defined here.
bool make_mounts_read_only(const char* path) {
  constexpr unsigned recursive = 0x8000;  // AT_RECURSIVE

  const struct {
    std::uint64_t attr_set = 1;  // MOUNT_ATTR_RDONLY
    std::uint64_t attr_clr = 0;
    std::uint64_t propagation = 0;
    std::uint64_t userns_fd = 0;
  } attributes;

  constexpr long mount_setattr_call = 442;  // The headers of Linux before 5.12 lack this number.
  return ::syscall(mount_setattr_call, AT_FDCWD, path, recursive, &attributes, sizeof attributes) ==
         0;
}

}  // namespace

Outcome<void> hold_read_only(const std::string& path) {
  const char* const place = path.c_str();
  // MS_SLAVE lets later mounts propagate into this namespace, but not out of it.
  const bool held = ::unshare(CLONE_NEWNS) == 0 &&
                    ::mount(nullptr, "/", nullptr, MS_REC | MS_SLAVE, nullptr) == 0 &&
                    ::mount(place, place, nullptr, MS_BIND | MS_REC, nullptr) == 0 &&
                    make_mounts_read_only(place);
  if (held) return {};
  return refuse(errc::gate_model_writable, path, net::os_error_text());
}

}  // namespace daymark::gate
