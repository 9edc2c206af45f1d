// Temporary cgroups for tests, and processes in them that open files on request. These need root,
// and clean up in their destructors.
#pragma once

#include <array>
#include <cerrno>
#include <cstring>
#include <memory>
#include <string>

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include "daymark/gate/kernel/errors.h"
#include "daymark/net/descriptor.h"
#include "daymark/os/cgroup.h"
#include "daymark/os/process.h"

namespace daymark::kernel {

/// A temporary cgroup. The destructor removes it once it is empty.
class ScratchGroup {
 public:
  explicit ScratchGroup(std::string directory) : directory_(std::move(directory)) {
    is_made_ = ::mkdir(directory_.c_str(), 0755) == 0;
  }

  /// Creates a cgroup directly under the cgroup root.
  static std::unique_ptr<ScratchGroup> at_root(const std::string& name) {
    return std::make_unique<ScratchGroup>(os::cgroup_mount() + "/" + name +
                                          std::to_string(::getpid()));
  }

  ScratchGroup(const ScratchGroup&) = delete;
  ScratchGroup& operator=(const ScratchGroup&) = delete;
  ScratchGroup(ScratchGroup&&) = delete;
  ScratchGroup& operator=(ScratchGroup&&) = delete;

  ~ScratchGroup() {
    if (is_made_) os::remove_cgroup(directory_);
  }

  [[nodiscard]] bool is_made() const { return is_made_; }

  [[nodiscard]] const std::string& directory() const { return directory_; }

 private:
  std::string directory_;
  bool is_made_ = false;
};

/// A child process in a cgroup.
class GroupProcess {
 public:
  enum class Work : unsigned char { open, hold, map, make_node };

  explicit GroupProcess(const std::string& group, uid_t user = 0) {
    std::array<int, 2> ends{};
    if (::socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends.data()) != 0) return;
    const net::Descriptor theirs(ends[1]);
    ours_.reset(ends[0]);
    const auto body = [&] {
      ours_.reset();
      if (!os::join_cgroup(group) || (user != 0 && ::setresuid(user, user, user) != 0)) return 1;
      serve(theirs.get());
      return 0;
    };
    if (auto child = os::Process::fork(body, errc::enforce_group, group)) {
      process_ = *std::move(child);
    }
  }

  [[nodiscard]] pid_t id() const { return process_ ? process_->pid() : -1; }

  [[nodiscard]] os::Process& process() { return process_.value(); }

  /// Performs an operation in the child and returns its errno, or 0 on success. `number` is the
  /// flags for open, or the device number for mknod.
  int ask(Work work, const std::string& file, std::uint64_t number = O_RDONLY) {
    Request request{work, number, {}};
    file.copy(request.file.data(), request.file.size() - 1);
    int out = -1;
    if (::send(ours_.get(), &request, sizeof request, 0) < 0) return -1;
    return ::recv(ours_.get(), &out, sizeof out, 0) == sizeof out ? out : -1;
  }

 private:
  struct Request {
    Work work{};
    std::uint64_t number = 0;
    std::array<char, 200> file{};
  };

  static void serve(int peer) {
    Request request;
    while (::recv(peer, &request, sizeof request, 0) == sizeof request) {
      const int out = perform(request) ? 0 : errno;
      if (::send(peer, &out, sizeof out, 0) < 0) return;
    }
  }

  static bool perform(const Request& request) {
    if (request.work == Work::make_node)
      return ::mknod(request.file.data(), S_IFCHR | 0666, request.number) == 0;
    const int file = ::open(request.file.data(), static_cast<int>(request.number) | O_CLOEXEC);
    if (file < 0) return false;
    if (request.work == Work::map &&
        ::mmap(nullptr, 4096, PROT_READ, MAP_PRIVATE, file, 0) == MAP_FAILED)
      return false;
    return request.work == Work::hold || ::close(file) == 0;
  }

  std::optional<os::Process> process_;
  net::Descriptor ours_;
};

}  // namespace daymark::kernel
