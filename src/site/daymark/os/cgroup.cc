#include "daymark/os/cgroup.h"

#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <thread>

#include <fcntl.h>
#include <linux/magic.h>
#include <poll.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <unistd.h>

#include "daymark/net/descriptor.h"
#include "daymark/os/cgroup_errors_internal.h"
#include "daymark/os/proc_fs.h"

namespace daymark::os {

namespace {

namespace fs = std::filesystem;

bool contains_this_process(const std::string& directory) {
  const std::uint64_t id = cgroup_id(directory);
  const std::string own = parse_cgroup_path(own_cgroup_file());
  if (id == 0 || own.empty()) return false;
  for (fs::path at = cgroup_mount() + own; at.has_relative_path(); at = at.parent_path()) {
    if (cgroup_id(at.string()) == id) return true;
  }
  return false;
}

bool write_character(const std::string& path, char value) {
  const net::Descriptor file(::open(path.c_str(), O_WRONLY | O_CLOEXEC));
  return file.is_open() && ::write(file.get(), &value, 1) == 1;
}

Outcome<void> write_control(const std::string& path, char value) {
  if (!write_character(path, value)) return refuse(errc::enforce_group, path, net::os_error_text());
  return {};
}

/// Waits until cgroup.events contains `state`, such as "frozen 1". A cgroup that has been removed
/// has no processes left, which counts as success.
bool wait_for_event(const std::string& directory, std::string_view state, Millis timeout) {
  using std::chrono::steady_clock;
  const std::string path = directory + "/cgroup.events";
  const net::Descriptor events(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  const auto end = steady_clock::now() + std::chrono::milliseconds(timeout.value);
  while (true) {
    std::array<char, 256> text{};
    const ssize_t size = ::pread(events.get(), text.data(), text.size(), 0);
    if (size < 0) return true;
    if (std::string_view(text.data(), static_cast<std::size_t>(size)).contains(state)) return true;
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(end - steady_clock::now());
    if (left.count() <= 0) return false;
    pollfd changed{events.get(), POLLPRI, 0};
    ::poll(&changed, 1, static_cast<int>(left.count()));
  }
}

/// Linux has had cgroup.kill only since 5.14. Frozen processes cannot fork, but SIGKILL still ends
/// them. The cgroup is thawed afterwards, because a service may be restarted in it.
Outcome<void> kill_each_process(const std::string& directory) {
  DAYMARK_CHECK(write_control(directory + "/cgroup.freeze", '1'));
  wait_for_event(directory, "frozen 1", seconds(1));
  for (const pid_t process : cgroup_processes(directory))
    ::kill(process, SIGKILL);
  return thaw_cgroup(directory);
}

}  // namespace

std::string cgroup_mount(const std::string& mount_table) {
  std::ifstream file(mount_table);
  for (std::string line; std::getline(file, line);) {
    std::string source;
    std::string target;
    std::string type;
    std::istringstream(line) >> source >> target >> type;
    if (type == "cgroup2") return target;
  }
  return {};
}

Outcome<std::string> find_cgroup(const std::string& name) {
  const std::string mount = cgroup_mount();
  if (mount.empty()) return refuse(errc::enforce_group, name, "cgroup2 is not mounted");
  const bool is_full_path = (name + "/").starts_with(mount + "/");
  std::string out = fs::path(is_full_path ? name : mount + "/" + name).lexically_normal().string();
  while (out.size() > 1 && out.ends_with('/'))
    out.pop_back();
  if (name.empty() || !is_cgroup(out)) return refuse(errc::enforce_group, name);
  return out;
}

bool is_cgroup(const std::string& directory) {
  struct stat info{};
  struct statfs system{};
  return ::stat(directory.c_str(), &info) == 0 && S_ISDIR(info.st_mode) &&
         ::statfs(directory.c_str(), &system) == 0 && system.f_type == CGROUP2_SUPER_MAGIC;
}

std::uint64_t cgroup_id(const std::string& directory) {
  struct stat info{};
  return ::stat(directory.c_str(), &info) == 0 ? info.st_ino : 0;
}

Outcome<std::string> cgroup_directory(std::uint64_t id) {
  constexpr int kernfs_handle_type = 0xFE;  // FILEID_KERNFS: the handle consists of the ID alone.
  const net::Descriptor mount(::open(cgroup_mount().c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  alignas(file_handle) std::array<std::byte, sizeof(file_handle) + sizeof id> memory{};
  auto* const handle = reinterpret_cast<file_handle*>(memory.data());
  handle->handle_bytes = sizeof id;
  handle->handle_type = kernfs_handle_type;
  std::memcpy(memory.data() + sizeof(file_handle), &id, sizeof id);
  const net::Descriptor opened(::open_by_handle_at(mount.get(), handle, O_PATH | O_CLOEXEC));
  std::error_code error;
  const fs::path path = fs::read_symlink("/proc/self/fd/" + std::to_string(opened.get()), error);
  if (error || !is_cgroup(path.string())) return refuse(errc::enforce_group, std::to_string(id));
  return path.string();
}

std::vector<std::string> child_cgroups(const std::string& directory) {
  std::vector<std::string> out;
  std::error_code error;
  for (fs::directory_iterator at(directory, error), end; !error && at != end; at.increment(error)) {
    std::error_code removed;
    if (at->is_directory(removed)) out.push_back(at->path().string());
  }
  return out;
}

std::vector<std::string> cgroup_tree(const std::string& directory, std::size_t limit) {
  std::vector<std::string> out{directory};
  for (std::size_t i = 0; i < out.size() && out.size() < limit; ++i) {
    const std::vector<std::string> children = child_cgroups(out[i]);
    out.insert(out.end(), children.begin(), children.end());
  }
  if (out.size() > limit) out.resize(limit);
  return out;
}

std::vector<pid_t> cgroup_processes(const std::string& directory) {
  std::vector<pid_t> out;
  for (const std::string& cgroup : cgroup_tree(directory)) {
    std::ifstream list(cgroup + "/cgroup.procs");
    for (pid_t pid = 0; list >> pid;) {
      if (pid > 0) out.push_back(pid);  // The kernel lists processes of other namespaces as 0.
    }
  }
  return out;
}

std::optional<unsigned> cgroup_delegate(const std::string& directory) {
  for (const std::string& path : {directory, directory + "/cgroup.procs"}) {
    struct stat info{};
    if (::stat(path.c_str(), &info) != 0) continue;
    const bool is_trusted = info.st_uid == 0 || info.st_uid == ::geteuid();
    const bool is_shared =
        (info.st_mode & S_IWOTH) != 0 ||
        ((info.st_mode & S_IWGRP) != 0 && info.st_gid != 0 && info.st_gid != ::getegid());
    if (!is_trusted || is_shared) return info.st_uid;
  }
  return std::nullopt;
}

bool join_cgroup(const std::string& directory) {
  return write_character(directory + "/cgroup.procs", '0');
}

bool remove_cgroup(const std::string& directory) {
  for (int attempt = 0; attempt < 100; ++attempt) {
    if (::rmdir(directory.c_str()) == 0) return true;
    if (errno != EBUSY) return false;
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
  return false;
}

Outcome<void> freeze_cgroup(const std::string& directory, Millis timeout) {
  if (contains_this_process(directory)) return refuse(errc::enforce_own_group, directory);
  DAYMARK_CHECK(write_control(directory + "/cgroup.freeze", '1'));
  if (wait_for_event(directory, "frozen 1", timeout)) return {};
  return refuse(errc::enforce_not_frozen, directory);
}

Outcome<void> thaw_cgroup(const std::string& directory) {
  return write_control(directory + "/cgroup.freeze", '0');
}

Outcome<void> kill_cgroup(const std::string& directory, Millis timeout) {
  if (contains_this_process(directory)) return refuse(errc::enforce_own_group, directory);
  if (!write_character(directory + "/cgroup.kill", '1'))
    DAYMARK_CHECK(kill_each_process(directory));
  if (wait_for_event(directory, "populated 0", timeout)) return {};
  return refuse(errc::enforce_not_ended, directory);
}

}  // namespace daymark::os
