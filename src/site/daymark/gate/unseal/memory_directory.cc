#include "daymark/gate/unseal/memory_directory.h"

#include <algorithm>

#include <fcntl.h>
#include <fmt/format.h>
#include <sched.h>
#include <sys/mount.h>
#include <unistd.h>

#include "daymark/base/file.h"
#include "daymark/net/descriptor.h"
#include "daymark/sealing/errors.h"

namespace daymark::unseal {

namespace {

std::unexpected<Failure> mount_failure(const std::string& subject) {
  return refuse(
      errc::grant_memory, subject,
      net::os_error_text() +
          "; running as root works on more systems, or use --out to write the data to disk");
}

Outcome<void> write_id_map(const char* file, const std::string& content) {
  PosixCalls calls;
  const net::Descriptor map(calls.open(file, O_WRONLY));
  if (!map.is_open() || !write_all(calls, map.get(), file, bytes_of(content))) {
    return mount_failure(file);
  }
  return {};
}

/// A process without the right to mount gets it inside a new user namespace.
Outcome<void> enter_mount_namespace() {
  if (::unshare(CLONE_NEWNS) == 0) return {};
  const uid_t user = ::geteuid();
  const gid_t group = ::getegid();
  if (::unshare(CLONE_NEWUSER | CLONE_NEWNS) != 0) return mount_failure("user namespace");
  DAYMARK_CHECK(write_id_map("/proc/self/uid_map", fmt::format("{0} {0} 1", user)));
  DAYMARK_CHECK(write_id_map("/proc/self/setgroups", "deny"));
  return write_id_map("/proc/self/gid_map", fmt::format("{0} {0} 1", group));
}

bool mount_tmpfs(const std::string& path, const std::string& options) {
  return ::mount("daymark", path.c_str(), "tmpfs", MS_NOSUID | MS_NODEV, options.c_str()) == 0;
}

}  // namespace

Outcome<MemoryDirectory> MemoryDirectory::make(const std::string& size) {
  DAYMARK_TRY(TemporaryDirectory mount_point, TemporaryDirectory::make());
  MemoryDirectory out(std::move(mount_point));
  DAYMARK_CHECK(enter_mount_namespace());
  // Our mounts must not propagate to the host, but the host's mounts still propagate to us.
  if (::mount(nullptr, "/", nullptr, MS_REC | MS_SLAVE, nullptr) != 0) return mount_failure("/");
  const std::string options = "mode=0700,size=" + size;
  out.has_noswap_ = mount_tmpfs(out.path(), options + ",noswap");
  if (!out.has_noswap_ && !mount_tmpfs(out.path(), options)) return mount_failure(out.path());
  return out;
}

MemoryDirectory::~MemoryDirectory() {
  if (!path().empty()) ::umount2(path().c_str(), MNT_DETACH);
}

bool MemoryDirectory::may_swap() const {
  if (has_noswap_) return false;
  // The file has a heading and one line per swap device.
  const auto devices = read_text("/proc/swaps");
  return devices && std::ranges::count(*devices, '\n') > 1;
}

}  // namespace daymark::unseal
