#include "daymark/gate/kernel/holders.h"

#include <algorithm>
#include <map>
#include <optional>

#include <fcntl.h>
#include <linux/kcmp.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "daymark/base/text.h"
#include "daymark/net/descriptor.h"
#include "daymark/os/proc_fs.h"

namespace daymark::kernel {

namespace {

/// Returns cached file attributes. Querying the file system could hang, for example on NFS.
std::optional<struct statx> cached_stat(int directory, const char* name) {
  struct statx out{};
  const bool good = ::statx(directory, name, AT_STATX_DONT_SYNC | AT_NO_AUTOMOUNT,
                            STATX_TYPE | STATX_UID | STATX_NLINK, &out) == 0;
  return good ? std::optional(out) : std::nullopt;
}

class HolderSearch {
 public:
  HolderSearch(std::span<const DeviceNumber> devices, std::string proc)
      : wanted_(devices), proc_(std::move(proc)) {}

  Holders find() {
    for (const pid_t pid : proc_.pids())
      inspect(pid);
    return std::move(out_);
  }

 private:
  void inspect(pid_t pid) {
    found_.clear();
    if (!add_files(proc_.path(pid, "fd"))) {
      out_.unseen += ::access(proc_.path(pid).c_str(), F_OK) == 0 ? 1U : 0U;
      return;
    }
    add_threads(pid);
    add_mapped(pid);
    if (!found_.empty()) add_holder(pid);
  }

  /// Returns false if the directory of file descriptors cannot be read.
  bool add_files(const std::string& directory) {
    const auto files = os::numbered_entries(directory);
    if (!files) return false;
    const net::Descriptor opened(::open(directory.c_str(), O_PATH | O_CLOEXEC));
    for (const int file : *files)
      add(device_at(opened.get(), std::to_string(file).c_str()));
    return true;
  }

  /// A thread can have its own file descriptor table.
  void add_threads(pid_t pid) {
    constexpr std::uint32_t links_with_one_thread = 3;
    const std::string threads = proc_.path(pid, "task");
    const auto info = cached_stat(AT_FDCWD, threads.c_str());
    if (!info || info->stx_nlink <= links_with_one_thread) return;
    for (const int thread : os::numbered_entries(threads).value_or(std::vector<int>())) {
      const bool has_own_table = ::syscall(SYS_kcmp, pid, thread, KCMP_FILES, 0, 0) > 0;
      if (has_own_table) add_files(threads + "/" + std::to_string(thread) + "/fd");
    }
  }

  /// A memory mapping keeps a device in use after its file descriptor has been closed.
  void add_mapped(pid_t pid) {
    const std::string directory = proc_.path(pid);
    const std::string maps = proc_.read(pid, "maps").value_or("");
    std::string_view rest = maps;
    while (!rest.empty()) {
      const std::string_view line = rest.substr(0, rest.find('\n'));
      rest.remove_prefix(std::min(line.size() + 1, rest.size()));
      const std::size_t path = line.find('/');
      if (path != std::string_view::npos) add(device_mapped(directory, line.substr(0, path)));
    }
  }

  /// `line` is "from-to permissions offset device inode". Many processes map the same file, so
  /// results are cached by device and inode.
  std::optional<DeviceNumber> device_mapped(const std::string& directory, std::string_view line) {
    const std::string_view range = line.substr(0, line.find(' '));
    std::size_t at = range.size();
    for (int word = 0; word < 2 && at != std::string_view::npos; ++word)
      at = line.find(' ', at + 1);
    if (at == std::string_view::npos) return std::nullopt;
    const auto [known, is_new] = files_.try_emplace(std::string(line.substr(at)));
    if (is_new) {
      const std::string file = directory + "/map_files/" + std::string(range);
      known->second = device_at(AT_FDCWD, file.c_str());
    }
    return known->second;
  }

  /// Returns the file's device number if it is one of the wanted devices.
  [[nodiscard]] std::optional<DeviceNumber> device_at(int directory, const char* name) const {
    const auto info = cached_stat(directory, name);
    if (!info || !S_ISCHR(info->stx_mode)) return std::nullopt;
    const DeviceNumber out{info->stx_rdev_major, info->stx_rdev_minor};
    const bool is_wanted = std::ranges::any_of(wanted_, [&](DeviceNumber one) {
      return one.major == out.major && (one.minor == out.minor || one.minor == any_minor);
    });
    return is_wanted ? std::optional(out) : std::nullopt;
  }

  void add(std::optional<DeviceNumber> device) {
    if (!device) return;
    const auto at = std::ranges::lower_bound(found_, *device);
    if (at == found_.end() || *at != *device) found_.insert(at, *device);
  }

  void add_holder(pid_t pid) {
    Holder holder;
    holder.process = static_cast<std::uint32_t>(pid);
    if (const auto info = cached_stat(AT_FDCWD, proc_.path(pid).c_str())) {
      holder.user = info->stx_uid;
    }
    holder.name = sanitise(proc_.name(pid));
    holder.group = proc_.cgroup(pid);
    holder.devices = found_;
    out_.list.push_back(std::move(holder));
  }

  std::span<const DeviceNumber> wanted_;
  os::ProcFs proc_;
  std::vector<DeviceNumber> found_;  ///< The devices of the current process.
  std::map<std::string, std::optional<DeviceNumber>, std::less<>> files_;
  Holders out_;
};

}  // namespace

Holders find_holders(std::span<const DeviceNumber> devices, const std::string& proc) {
  return HolderSearch(devices, proc).find();
}

}  // namespace daymark::kernel
