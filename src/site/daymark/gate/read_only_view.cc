#include "daymark/gate/read_only_view.h"

#include <fcntl.h>
#include <sched.h>
#include <sys/mount.h>

#include "daymark/gate/errors.h"
#include "daymark/net/descriptor.h"

namespace daymark::gate {

Outcome<void> hold_read_only(const std::string& path) {
  mount_attr read_only{};
  read_only.attr_set = MOUNT_ATTR_RDONLY;
  const char* const place = path.c_str();
  // MS_SLAVE lets later mounts propagate into this namespace, but not out of it.
  const bool held =
      ::unshare(CLONE_NEWNS) == 0 &&
      ::mount(nullptr, "/", nullptr, MS_REC | MS_SLAVE, nullptr) == 0 &&
      ::mount(place, place, nullptr, MS_BIND | MS_REC, nullptr) == 0 &&
      ::mount_setattr(AT_FDCWD, place, AT_RECURSIVE, &read_only, sizeof read_only) == 0;
  if (held) return {};
  return refuse(errc::gate_model_writable, path, net::os_error_text());
}

}  // namespace daymark::gate
