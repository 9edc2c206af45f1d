#include "daymark/gate/kernel/cgroups.h"

#include <array>
#include <chrono>
#include <cstddef>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <string_view>

#include <fcntl.h>
#include <linux/magic.h>
#include <poll.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "daymark/audit/egress/cgroup_names.h"
#include "daymark/gate/kernel/errors.h"
#include "daymark/net/descriptor.h"

namespace daymark::kernel {

namespace {

namespace fs = std::filesystem;
using SteadyClock = std::chrono::steady_clock;

/// The kernel's form of a file handle for a group: its id alone (FILEID_KERNFS).
constexpr int handle_type = 0xFE;

bool is_group(const std::string& folder) {
  struct stat about{};
  struct statfs system{};
  return ::stat(folder.c_str(), &about) == 0 && S_ISDIR(about.st_mode) &&
         ::statfs(folder.c_str(), &system) == 0 && system.f_type == CGROUP2_SUPER_MAGIC;
}

std::uint64_t inode_at(const fs::path& folder) {
  struct stat about{};
  return ::stat(folder.c_str(), &about) == 0 ? about.st_ino : 0;
}

/// Where this process is; empty where it can't be told.
fs::path own_group() {
  constexpr std::string_view unified = "0::";
  std::ifstream groups("/proc/self/cgroup");
  for (std::string line; std::getline(groups, line);) {
    if (line.starts_with(unified)) return egress::find_group_root() + line.substr(unified.size());
  }
  return {};
}

bool holds_us(const std::string& folder) {
  const std::uint64_t id = inode_at(folder);
  for (fs::path at = own_group(); at.has_relative_path(); at = at.parent_path()) {
    if (id != 0 && inode_at(at) == id) return true;
  }
  return false;
}

Outcome<void> write_control(const std::string& folder, const char* file, char value) {
  const std::string path = folder + "/" + file;
  const net::Descriptor control(::open(path.c_str(), O_WRONLY | O_CLOEXEC));
  const bool good = control.is_open() && ::write(control.get(), &value, 1) == 1;
  if (!good) return refuse(errc::enforce_group, path, net::os_error_text());
  return {};
}

/// Waits until the group's events say `state`, such as "frozen 1"; false where that takes longer.
/// A group that is gone has no processes left: true.
bool wait_for(const std::string& folder, std::string_view state, Millis patience) {
  const net::Descriptor events(::open((folder + "/cgroup.events").c_str(), O_RDONLY | O_CLOEXEC));
  const auto end = SteadyClock::now() + std::chrono::milliseconds(patience.value);
  while (true) {
    std::array<char, 256> text{};
    const ssize_t size = ::pread(events.get(), text.data(), text.size(), 0);
    if (size < 0) return true;
    if (std::string_view(text.data(), static_cast<std::size_t>(size)).contains(state)) return true;
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(end - SteadyClock::now());
    if (left.count() <= 0) return false;
    pollfd changed{events.get(), POLLPRI, 0};
    ::poll(&changed, 1, static_cast<int>(left.count()));
  }
}

}  // namespace

Outcome<std::string> find_group(const std::string& named) {
  const std::string root = egress::find_group_root();
  if (root.empty()) return refuse(errc::enforce_group, named, "cgroup2 is not mounted");
  const bool is_whole = (named + "/").starts_with(root + "/");
  std::string out = fs::path(is_whole ? named : root + "/" + named).lexically_normal().string();
  while (out.size() > 1 && out.ends_with('/'))
    out.pop_back();
  const bool good = !named.empty() && is_group(out);
  if (!good) return refuse(errc::enforce_group, named);
  return out;
}

Outcome<GroupId> id_of_group(const std::string& folder) {
  if (!is_group(folder)) return refuse(errc::enforce_group, folder);
  return GroupId{inode_at(folder)};
}

Outcome<std::string> folder_of_group(GroupId group) {
  const std::string root = egress::find_group_root();
  const net::Descriptor mount(::open(root.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  alignas(file_handle) std::array<std::byte, sizeof(file_handle) + sizeof group.value> memory{};
  auto* const handle = reinterpret_cast<file_handle*>(memory.data());
  handle->handle_bytes = sizeof group.value;
  handle->handle_type = handle_type;
  std::memcpy(memory.data() + sizeof(file_handle), &group.value, sizeof group.value);
  const net::Descriptor folder(::open_by_handle_at(mount.get(), handle, O_PATH | O_CLOEXEC));
  std::error_code problem;
  const fs::path path = fs::read_symlink("/proc/self/fd/" + std::to_string(folder.get()), problem);
  const bool good = folder.is_open() && !problem && is_group(path.string());
  if (!good) return refuse(errc::enforce_group, std::to_string(group.value));
  return path.string();
}

Outcome<void> freeze_group(const std::string& folder, Millis patience) {
  if (holds_us(folder)) return refuse(errc::enforce_own_group, folder);
  DAYMARK_CHECK(write_control(folder, "cgroup.freeze", '1'));
  if (!wait_for(folder, "frozen 1", patience)) return refuse(errc::enforce_not_frozen, folder);
  return {};
}

Outcome<void> thaw_group(const std::string& folder) {
  return write_control(folder, "cgroup.freeze", '0');
}

Outcome<void> kill_group(const std::string& folder, Millis patience) {
  if (holds_us(folder)) return refuse(errc::enforce_own_group, folder);
  DAYMARK_CHECK(write_control(folder, "cgroup.kill", '1'));
  if (!wait_for(folder, "populated 0", patience)) return refuse(errc::enforce_not_ended, folder);
  return {};
}

}  // namespace daymark::kernel
