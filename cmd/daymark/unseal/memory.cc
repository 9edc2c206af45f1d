#include "unseal/memory.h"

#include <fmt/format.h>
#include <sched.h>
#include <sys/mount.h>
#include <unistd.h>

#include "daymark/base/file.h"
#include "daymark/net/descriptor.h"
#include "daymark/sealing/errors.h"

namespace daymark::cli {

namespace {

std::unexpected<Failure> no_memory_folder(const std::string& what) {
  return refuse(
      errc::grant_memory, what,
      net::os_error_text() +
          "; running as root works on more systems, or use --out to write the data to disk");
}

Outcome<void> write_id_map(const char* file, const std::string& content) {
  PosixCalls calls;
  const net::Descriptor map(calls.open(file, O_WRONLY));
  if (!map.is_open() || !write_all(calls, map.get(), file, bytes_of(content))) {
    return no_memory_folder(file);
  }
  return {};
}

/// Whoever may not mount here may in a user namespace.
Outcome<void> leave_namespaces() {
  if (::unshare(CLONE_NEWNS) == 0) return {};
  const uid_t user = ::geteuid();
  const gid_t group = ::getegid();
  if (::unshare(CLONE_NEWUSER | CLONE_NEWNS) != 0) return no_memory_folder("user namespace");
  DAYMARK_CHECK(write_id_map("/proc/self/uid_map", fmt::format("{0} {0} 1", user)));
  DAYMARK_CHECK(write_id_map("/proc/self/setgroups", "deny"));
  return write_id_map("/proc/self/gid_map", fmt::format("{0} {0} 1", group));
}

bool mount_memory(const std::string& path, const std::string& options) {
  return ::mount("daymark", path.c_str(), "tmpfs", MS_NOSUID | MS_NODEV, options.c_str()) == 0;
}

}  // namespace

Outcome<MemoryFolder> MemoryFolder::make(const std::string& room) {
  DAYMARK_TRY(ScratchFolder place, ScratchFolder::make());
  MemoryFolder out(std::move(place));
  DAYMARK_CHECK(leave_namespaces());
  // What is mounted from now on stays here; what the system mounts elsewhere still comes.
  if (::mount(nullptr, "/", nullptr, MS_REC | MS_SLAVE, nullptr) != 0) return no_memory_folder("/");
  const std::string options = "mode=0700,size=" + room;
  out.may_swap_ = !mount_memory(out.path(), options + ",noswap");
  if (out.may_swap_ && !mount_memory(out.path(), options)) return no_memory_folder(out.path());
  return out;
}

MemoryFolder::~MemoryFolder() {
  if (!place_.path().empty()) ::umount2(place_.path().c_str(), MNT_DETACH);
}

}  // namespace daymark::cli
