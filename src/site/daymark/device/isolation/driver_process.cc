#include "daymark/device/isolation/driver_process.h"

#include <array>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <thread>

#include <fmt/format.h>
#include <sys/prctl.h>
#include <sys/socket.h>

#include "daymark/base/mutex.h"
#include "daymark/device/isolation/channel_internal.h"
#include "daymark/device/isolation/driver_release.h"
#include "daymark/device/vendors.h"

namespace daymark::device {

namespace {

using wire::Operation;

/// Answers requests. The parent sends `open` before it creates the channels of the GPUs, and it
/// makes one call at a time for each GPU.
class DriverServer {
 public:
  DriverServer(std::string vendor, std::span<const std::string> libraries)
      : vendor_(std::move(vendor)), libraries_(libraries.begin(), libraries.end()) {}

  /// Returns when the parent closes the channel.
  void serve(const net::Descriptor& channel) {
    std::array<char, sizeof(wire::Request)> received{};
    std::string reply;
    while (true) {
      const ssize_t size = ::recv(channel.get(), received.data(), received.size(), 0);
      if (size < 0 && errno == EINTR) continue;
      std::string_view message(received.data(), size > 0 ? static_cast<std::size_t>(size) : 0);
      wire::Request request;
      if (!wire::take(message, request)) return;
      reply.clear();
      answer(request, reply);
      if (!wire::send_message(channel.get(), reply)) return;
    }
  }

  void close() {
    const MutexLock lock(mutex_);
    driver_.reset();
  }

 private:
  /// One thread opens the driver, and the mutex makes it visible to the others. Calls run without
  /// the mutex, so that a GPU that hangs does not block the other GPUs.
  [[nodiscard]] Driver& driver() {
    const MutexLock lock(mutex_);
    return *driver_;
  }

  void answer(const wire::Request& request, std::string& out) {
    const unsigned chip = request.chip;
    switch (request.operation) {
      case Operation::ping: return wire::put_reply(Outcome<bool>(true), out);
      case Operation::open: return wire::put_reply(open(), out);
      case Operation::identify: return wire::put_reply(driver().identify(chip), out);
      case Operation::sample: return wire::put_reply(driver().sample(chip), out);
      case Operation::condition: return wire::put_reply(driver().condition(chip), out);
      case Operation::inventory: return wire::put_reply(driver().inventory(chip), out);
      case Operation::processes: return wire::put_reply(driver().processes(chip), out);
      case Operation::mig_instances: return wire::put_reply(driver().mig_instances(chip), out);
      case Operation::attest: return wire::put_reply(driver().attest(chip, request.nonce), out);
      case Operation::sample_and_processes: return wire::put_reply(sample_and_processes(chip), out);
    }
  }

  [[nodiscard]] Outcome<unsigned> open() {
    const MutexLock lock(mutex_);
    DAYMARK_TRY(driver_, open_vendor(vendor_, clock_, {libraries_, libraries_, libraries_}).driver);
    return driver_->chips();
  }

  [[nodiscard]] Outcome<wire::SampleAndProcesses> sample_and_processes(unsigned chip) {
    wire::SampleAndProcesses out;
    DAYMARK_TRY(out.sample, driver().sample(chip));
    if (auto processes = driver().processes(chip)) out.processes = *std::move(processes);
    return out;
  }

  std::string vendor_;
  std::vector<std::string> libraries_;
  SystemClock clock_;
  Mutex mutex_;
  std::unique_ptr<Driver> driver_ DAYMARK_GUARDED_BY(mutex_);
};

bool is_control_socket(int descriptor) {
  int type = 0;
  socklen_t size = sizeof type;
  return ::getsockopt(descriptor, SOL_SOCKET, SO_TYPE, &type, &size) == 0 && type == SOCK_SEQPACKET;
}

/// Not every library that the parent uses opens its files with O_CLOEXEC.
void close_inherited_descriptors() {
  std::vector<int> found;
  std::error_code failed;
  for (std::filesystem::directory_iterator at("/proc/self/fd", failed), end; !failed && at != end;
       at.increment(failed)) {
    found.push_back(static_cast<int>(std::strtol(at->path().filename().c_str(), nullptr, 10)));
  }
  for (const int descriptor : found)
    if (descriptor > STDERR_FILENO) ::close(descriptor);
}

/// Ends the process after a second, whatever its threads are doing.
void set_exit_deadline() {
  sigset_t none{};
  ::sigemptyset(&none);
  ::pthread_sigmask(SIG_SETMASK, &none, nullptr);
  (void)std::signal(SIGALRM, SIG_DFL);
  ::alarm(1);
}

}  // namespace

int run_driver_process(std::span<const std::string> arguments) {
  if (arguments.size() < 2 || !is_control_socket(STDIN_FILENO)) {
    fmt::print(
        stderr,
        "daymark: `{}` is an internal command. To list the GPUs, run `daymark gpu readings`.\n",
        driver_process_command);
    return 2;
  }
  ::prctl(PR_SET_NAME, "daymark-driver");
  close_inherited_descriptors();
  const net::Descriptor lock = mark_driver_holder(arguments[1]);
  DriverServer server(arguments[0], arguments.subspan(2));
  std::vector<std::jthread> threads;
  for (net::Descriptor channel; (channel = wire::receive_descriptor(STDIN_FILENO)).is_open();)
    threads.emplace_back([&server, own = std::move(channel)] { server.serve(own); });
  set_exit_deadline();
  threads.clear();
  server.close();
  // The lock must last until the process is gone, and a library's exit handlers can hang.
  ::_exit(0);
}

}  // namespace daymark::device
