#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstring>
#include <thread>

#include <fmt/format.h>
#include <poll.h>
#include <sys/auxv.h>
#include <sys/socket.h>

#include "daymark/base/file.h"
#include "daymark/base/time.h"
#include "daymark/device/isolation/channel_internal.h"
#include "daymark/device/isolation/driver_process.h"

namespace daymark::device::wire {

namespace {

/// A message of one byte with room for one descriptor.
struct DescriptorMessage {
  DescriptorMessage() {
    header.msg_iov = &data;
    header.msg_iovlen = 1;
    header.msg_control = control.data();
    header.msg_controllen = control.size();
  }

  char byte = 0;
  iovec data{&byte, 1};
  alignas(cmsghdr) std::array<char, CMSG_SPACE(sizeof(int))> control{};
  msghdr header{};
};

bool becomes_readable(int socket, Millis deadline) {
  using std::chrono::milliseconds;
  using std::chrono::steady_clock;
  const auto end = steady_clock::now() + milliseconds(deadline.value);
  pollfd watched{socket, POLLIN, 0};
  while (true) {
    const auto left = std::chrono::ceil<milliseconds>(end - steady_clock::now()).count();
    const int ready = ::poll(&watched, 1, left > 0 ? static_cast<int>(left) : 0);
    if (ready >= 0 || errno != EINTR) return ready > 0;
  }
}

}  // namespace

SocketPair::SocketPair() {
  std::array<int, 2> ends{};
  if (::socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends.data()) != 0) return;
  ours.reset(ends[0]);
  theirs.reset(ends[1]);
}

bool send_message(int socket, std::string_view message) {
  return ::send(socket, message.data(), message.size(), MSG_NOSIGNAL | MSG_DONTWAIT) >= 0;
}

bool send_descriptor(int socket, int descriptor) {
  DescriptorMessage message;
  cmsghdr* const rights = CMSG_FIRSTHDR(&message.header);
  rights->cmsg_level = SOL_SOCKET;
  rights->cmsg_type = SCM_RIGHTS;
  rights->cmsg_len = CMSG_LEN(sizeof descriptor);
  std::memcpy(CMSG_DATA(rights), &descriptor, sizeof descriptor);
  return ::sendmsg(socket, &message.header, MSG_NOSIGNAL | MSG_DONTWAIT) >= 0;
}

net::Descriptor receive_descriptor(int socket) {
  DescriptorMessage message;
  ssize_t size = 0;
  do {
    size = ::recvmsg(socket, &message.header, MSG_CMSG_CLOEXEC);
  } while (size < 0 && errno == EINTR);
  const cmsghdr* const rights = size > 0 ? CMSG_FIRSTHDR(&message.header) : nullptr;
  if (rights == nullptr || rights->cmsg_type != SCM_RIGHTS) return {};
  int descriptor = -1;
  std::memcpy(&descriptor, CMSG_DATA(rights), sizeof descriptor);
  return net::Descriptor(descriptor);
}

Channel::Channel(net::Descriptor socket, std::string subject, Millis deadline)
    : socket_(std::move(socket)), subject_(std::move(subject)), deadline_(deadline) {}

void Channel::shut_down() const {
  ::shutdown(socket_.get(), SHUT_RDWR);
}

Outcome<std::string_view> Channel::exchange(const Request& request) {
  // A late reply is discarded, because nobody knows when its values were read.
  if (is_overdue_) DAYMARK_CHECK(receive(Millis{}));
  request_.clear();
  put(request, request_);
  if (!send_message(socket_.get(), request_)) return refuse(errc::device_process_failed, {});
  return receive(deadline_);
}

Outcome<std::string_view> Channel::receive(Millis deadline) {
  is_overdue_ = !becomes_readable(socket_.get(), deadline);
  if (is_overdue_) {
    return refuse(errc::device_hanging, subject_,
                  fmt::format("no reply within {}", to_words(deadline_)));
  }
  const ssize_t size = ::recv(socket_.get(), reply_->data(), reply_->size(), MSG_DONTWAIT);
  // A call for any GPU may have ended the process, so this error does not name this one.
  if (size <= 0) return refuse(errc::device_process_failed, {});
  if (static_cast<std::size_t>(size) > message_size_max)
    return refuse(errc::device_process_failed, subject_, "its reply is too long");
  return std::string_view(reply_->data(), static_cast<std::size_t>(size));
}

namespace {

/// Each attempt to reopen a hanging library can leave a process that cannot be killed.
constexpr int stuck_processes_max = 4;

constexpr auto driver_variables = std::to_array<std::string_view>(
    {"PATH=",   "HOME=",  "TMPDIR=",       "LD_",        "GLIBC_", "MALLOC_", "QEMU_", "ASAN_",
     "TSAN_",   "UBSAN_", "DAYMARK_FAKE_", "MOCK_NVML_", "CUDA_",  "NVIDIA_", "NVML_", "__NVML_",
     "AMDSMI_", "AMD_",   "RSMI_",         "ROCM_",      "ROCR_",  "HSA_",    "HIP_",  "ASCEND_"});

const std::vector<std::string>& libraries_of(std::string_view vendor, const VendorLibraries& all) {
  if (vendor == "nvidia") return all.nvidia;
  return vendor == "amd" ? all.amd : all.ascend;
}

Outcome<os::Process> start_program(os::ProcessOptions options, const std::string& program,
                                   const std::vector<std::string>& first_words) {
  options.program = program;
  options.arguments.insert(options.arguments.begin(), first_words.begin(), first_words.end());
  return os::Process::start(options, errc::device_process_failed);
}

/// /proc/self/exe remains the running version after a package upgrade has replaced the file.
Outcome<os::Process> start_this_program(const os::ProcessOptions& options) {
  // AT_BASE is 0 if the kernel executed the loader itself, as in `ld.so daymark`.
  if (::getauxval(AT_BASE) != 0) {
    Outcome<os::Process> started = start_program(options, "/proc/self/exe", {"daymark"});
    if (started) return started;
  }
  // qemu-user emulates /proc/self, but /proc/thread-self shows the emulator itself.
  const std::vector<std::string> launcher =
      launcher_words(read_text("/proc/thread-self/cmdline").value_or(""), program_invocation_name);
  return start_program(options, "/proc/thread-self/exe",
                       launcher.empty() ? std::vector<std::string>{"daymark"} : launcher);
}

}  // namespace

std::vector<std::string> driver_environment(const char* const* environment) {
  std::vector<std::string> out;
  for (; *environment != nullptr; ++environment) {
    const std::string_view entry(*environment);
    const auto matches = [&](std::string_view prefix) { return entry.starts_with(prefix); };
    if (std::ranges::any_of(driver_variables, matches)) out.emplace_back(entry);
  }
  return out;
}

std::vector<std::string> launcher_words(std::string_view command_line, std::string_view program) {
  std::vector<std::string> out;
  for (std::size_t end = 0; (end = command_line.find('\0')) != std::string_view::npos;) {
    if (out.emplace_back(command_line.substr(0, end)) == program) return out;
    command_line.remove_prefix(end + 1);
  }
  return {};
}

Outcome<std::unique_ptr<Child>> Child::start(std::string_view vendor, const Isolation& isolation) {
  const std::string name(vendor);
  if (*isolation.stuck >= stuck_processes_max) {
    return refuse(errc::device_hanging, name, "several driver processes are stuck in the kernel");
  }
  SocketPair control;
  if (!control.ours.is_open())
    return refuse(errc::device_process_failed, name, net::os_error_text());
  os::ProcessOptions options;
  options.arguments = {std::string(driver_process_command), name, isolation.directory};
  const std::vector<std::string>& libraries = libraries_of(vendor, isolation.libraries);
  options.arguments.insert(options.arguments.end(), libraries.begin(), libraries.end());
  options.environment = driver_environment(environ);
  options.input = control.theirs.get();
  options.output = options.errors = os::null_stream;
  options.group = os::ProcessGroup::own;
  options.reports_exec_error = true;
  DAYMARK_TRY(os::Process process,
              isolation.program.empty()
                  ? start_this_program(options)
                  : start_program(options, isolation.program, {isolation.program}));
  return std::make_unique<Child>(std::move(process), std::move(control.ours), isolation.stuck);
}

Child::~Child() {
  ::shutdown(control_.get(), SHUT_RDWR);
  if (exits_within(seconds(1))) return;
  process_.signal(SIGKILL);
  if (exits_within(seconds(1))) return;
  ++*stuck_;
  std::thread([process = std::move(process_), stuck = stuck_]() mutable {
    process.wait();
    --*stuck;
  }).detach();
}

bool Child::exits_within(Millis deadline) {
  const auto end = std::chrono::steady_clock::now() + std::chrono::milliseconds(deadline.value);
  while (!process_.poll()) {
    if (std::chrono::steady_clock::now() >= end) return false;
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
  return true;
}

Outcome<std::unique_ptr<Channel>> Child::open_channel(const std::string& subject,
                                                      Millis deadline) const {
  SocketPair sockets;
  if (!sockets.ours.is_open() || !send_descriptor(control_.get(), sockets.theirs.get()))
    return refuse(errc::device_process_failed, subject, net::os_error_text());
  return std::make_unique<Channel>(std::move(sockets.ours), subject, deadline);
}

Failure Child::explain(Failure failure) {
  if (failure.error.code != errc::device_process_failed || !exits_within(seconds(1)))
    return failure;
  constexpr int first_signal_status = 128;
  const int status = process_.wait();
  failure.detail = process_.was_killed_by_signal()
                       ? fmt::format("killed by signal {}", status - first_signal_status)
                       : fmt::format("exit status {}", status);
  return failure;
}

}  // namespace daymark::device::wire
