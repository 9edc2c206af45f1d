#include "daymark/gate/kernel/holders.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <memory>
#include <optional>

#include <dirent.h>
#include <fcntl.h>
#include <linux/kcmp.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "daymark/audit/egress/shown_name.h"
#include "daymark/base/file.h"

namespace daymark::kernel {

namespace {

constexpr std::size_t comm_size_max = 64;
constexpr std::size_t maps_size_max = std::size_t{64} << 20U;

/// An open directory in /proc, whose entries can disappear at any time.
class ProcFolder {
 public:
  explicit ProcFolder(const std::string& path) : folder_(::opendir(path.c_str())) {}

  [[nodiscard]] bool is_open() const { return folder_ != nullptr; }

  [[nodiscard]] int get() const { return ::dirfd(folder_.get()); }

  /// Calls `each` for every numeric entry.
  template <class Each>
  void for_numbers(Each each) const {
    // NOLINTNEXTLINE(concurrency-mt-unsafe): the folder is this object's own.
    while (const dirent* const entry = is_open() ? ::readdir(folder_.get()) : nullptr) {
      const char* const name = &entry->d_name[0];
      if (*name >= '0' && *name <= '9') each(name);
    }
  }

 private:
  struct Close {
    void operator()(DIR* folder) const { ::closedir(folder); }
  };

  std::unique_ptr<DIR, Close> folder_;
};

/// Returns cached file attributes. Querying the file system could hang, for example on NFS.
std::optional<struct statx> facts_at(int folder, const char* name) {
  struct statx out{};
  const bool good = ::statx(folder, name, AT_STATX_DONT_SYNC | AT_NO_AUTOMOUNT,
                            STATX_TYPE | STATX_UID | STATX_NLINK, &out) == 0;
  return good ? std::optional(out) : std::nullopt;
}

std::uint32_t number_of(const std::string& digits) {
  std::uint32_t out = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), out);
  return out;
}

/// The control group of version 2: the line that begins with "0::".
std::string group_in(const std::string& groups) {
  const std::size_t at = groups.starts_with("0::") ? 0 : groups.find("\n0::") + 1;
  const bool is_there = at != 0 || groups.starts_with("0::");
  return is_there ? groups.substr(at + 3, groups.find('\n', at) - at - 3) : "";
}

class HolderSearch {
 public:
  HolderSearch(std::span<const DeviceNumber> devices, std::string proc)
      : wanted_(devices), proc_(std::move(proc)) {}

  Holders find() {
    ProcFolder(proc_).for_numbers([&](const char* process) { look_at(process); });
    std::ranges::sort(out_.list, {}, &Holder::process);
    return std::move(out_);
  }

 private:
  void look_at(const std::string& process) {
    const std::string folder = proc_ + "/" + process;
    const ProcFolder files(folder + "/fd");
    if (!files.is_open()) {
      out_.unseen += ::access(folder.c_str(), F_OK) == 0 ? 1U : 0U;
      return;
    }
    found_.clear();
    add_files(files);
    add_threads(process, folder);
    add_mapped(folder);
    if (!found_.empty()) add_holder(process, folder);
  }

  void add_files(const ProcFolder& files) {
    files.for_numbers([&](const char* name) { add(device_at(files.get(), name)); });
  }

  /// A thread can have its own file descriptor table.
  void add_threads(const std::string& process, const std::string& folder) {
    constexpr std::uint32_t links_of_one_thread = 3;
    const std::string threads = folder + "/task";
    const auto about = facts_at(AT_FDCWD, threads.c_str());
    if (!about || about->stx_nlink <= links_of_one_thread) return;
    ProcFolder(threads).for_numbers([&](const std::string& thread) {
      const long same =
          ::syscall(SYS_kcmp, number_of(process), number_of(thread), KCMP_FILES, 0, 0);
      if (same > 0) add_files(ProcFolder(threads + "/" + thread + "/fd"));
    });
  }

  /// A memory mapping keeps a device in use after its file descriptor has been closed.
  void add_mapped(const std::string& folder) {
    const auto maps = read_text(folder + "/maps", maps_size_max);
    if (!maps) return;
    std::string_view rest = *maps;
    while (!rest.empty()) {
      const std::string_view line = rest.substr(0, rest.find('\n'));
      rest.remove_prefix(std::min(line.size() + 1, rest.size()));
      if (const std::size_t path = line.find('/'); path != std::string_view::npos)
        add(device_mapped(folder, line.substr(0, path)));
    }
  }

  /// `line` is "from-to permissions offset device inode". Many processes map the same file, so
  /// results are cached by device and inode.
  std::optional<DeviceNumber> device_mapped(const std::string& folder, std::string_view line) {
    const std::string_view range = line.substr(0, line.find(' '));
    std::size_t at = range.size();
    for (int word = 0; word < 2 && at != std::string_view::npos; ++word)
      at = line.find(' ', at + 1);
    if (at == std::string_view::npos) return std::nullopt;
    const auto [known, is_new] = files_.try_emplace(std::string(line.substr(at)));
    if (is_new) {
      const std::string file = folder + "/map_files/" + std::string(range);
      known->second = device_at(AT_FDCWD, file.c_str());
    }
    return known->second;
  }

  /// Returns the file's device number if it is one of the wanted devices.
  [[nodiscard]] std::optional<DeviceNumber> device_at(int folder, const char* name) const {
    const auto about = facts_at(folder, name);
    if (!about || !S_ISCHR(about->stx_mode)) return std::nullopt;
    const DeviceNumber out{about->stx_rdev_major, about->stx_rdev_minor};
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

  void add_holder(const std::string& process, const std::string& folder) {
    Holder holder;
    holder.process = number_of(process);
    if (const auto about = facts_at(AT_FDCWD, folder.c_str())) holder.user = about->stx_uid;
    std::string name = read_text(folder + "/comm", comm_size_max).value_or("");
    name.resize(std::min(name.find('\n'), name.size()));
    holder.name = egress::shown_name(name, comm_size_max);
    holder.group = group_in(read_text(folder + "/cgroup", maps_size_max).value_or(""));
    holder.devices = found_;
    out_.list.push_back(std::move(holder));
  }

  std::span<const DeviceNumber> wanted_;
  std::string proc_;
  std::vector<DeviceNumber> found_;  ///< The devices of the current process.
  std::map<std::string, std::optional<DeviceNumber>, std::less<>> files_;
  Holders out_;
};

}  // namespace

Holders find_holders(std::span<const DeviceNumber> devices, const std::string& proc) {
  return HolderSearch(devices, proc).find();
}

}  // namespace daymark::kernel
