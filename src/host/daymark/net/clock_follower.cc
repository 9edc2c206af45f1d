#include "daymark/net/clock_follower.h"

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <filesystem>
#include <set>
#include <sstream>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>
#include <sys/stat.h>

#include "daymark/base/error_table.h"
#include "daymark/base/errors.h"
#include "daymark/base/log.h"
#include "daymark/net/unix_address_internal.h"

namespace daymark::net {

namespace {

/// Another user's socket is not abandoned, so the caller gets to report that it cannot connect.
bool is_abandoned(const std::string& socket) {
  const Outcome<sockaddr_un> address = unix_address(socket);
  return address && !connect_unix(*address).is_open() && (errno == ECONNREFUSED || errno == ENOENT);
}

}  // namespace

Outcome<ClockDirectory> ClockDirectory::open(const std::string& clock_file) {
  std::error_code error;
  const std::string resolved = std::filesystem::canonical(clock_file, error).string();
  const std::string path = (error ? clock_file : resolved) + ".services";
  if (::mkdir(path.c_str(), 0755) != 0 && errno != EEXIST)
    return refuse(errc::file_not_opened, path, os_error_text());
  Descriptor directory(::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (!directory.is_open()) return refuse(errc::file_not_opened, path, os_error_text());
  return ClockDirectory(std::move(directory));
}

/// The real path could be too long for the address of a socket.
std::string ClockDirectory::path() const {
  return fmt::format("/proc/self/fd/{}/", directory_.get());
}

std::vector<ClockDirectory::Socket> ClockDirectory::sockets() const {
  std::set<std::string> names;
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator(path(), ignored))
    if (entry.is_socket(ignored)) names.insert(entry.path().filename().string());
  std::vector<Socket> out;
  for (const std::string_view service : clock_services) {
    for (const std::string& name : names) {
      Socket socket{{}, {}, {}, path() + name};
      std::istringstream fields(name);
      for (std::string* field : {&socket.service, &socket.process, &socket.parent})
        std::getline(fields, *field, '-');
      if (socket.service == service && !is_abandoned(socket.path)) out.push_back(std::move(socket));
    }
  }
  return out;
}

/// The time distinguishes processes that have the same ID in different containers.
std::string ClockDirectory::new_socket_path(std::string_view service) const {
  return fmt::format("{}{}-{}-{}-{}", path(), service, ::getpid(), ::getppid(),
                     std::chrono::steady_clock::now().time_since_epoch().count());
}

bool ClockDirectory::try_lock() const {
  return ::flock(directory_.get(), LOCK_EX | LOCK_NB) == 0;
}

bool ClockDirectory::is_locked() const {
  const Descriptor probe(::open(path().c_str(), O_RDONLY | O_CLOEXEC));
  return ::flock(probe.get(), LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK;
}

ClockFollower::ClockFollower(const std::string& clock_file, std::string_view service,
                             CatchUp catch_up) {
  if (clock_file.empty()) return;
  if (const Outcome<void> done = listen(clock_file, service, std::move(catch_up)); !done) {
    write_log(
        LogLevel::warning, service,
        "`daymark simulate clock advance` cannot wait for this service: " + describe(done.error()));
  }
}

ClockFollower::ClockFollower(const std::string& clock_file, std::string_view service,
                             LoopPacer& loop)
    : ClockFollower(clock_file, service,
                    [&loop](const std::stop_token& stop) { return loop.run_pass(stop); }) {}

Outcome<void> ClockFollower::listen(const std::string& clock_file, std::string_view service,
                                    CatchUp catch_up) {
  DAYMARK_TRY(directory_, ClockDirectory::open(clock_file));
  FrameServerOptions options;
  options.path = path_ = directory_->new_socket_path(service);
  auto answer = [catch_up = std::move(catch_up), stop = stop_.get_token()](ByteView request) {
    if (text_of(request) == clock_ping) return std::vector<Byte>(request.begin(), request.end());
    // The state of many GPUs would not fit into a frame.
    const std::string hash = std::to_string(std::hash<std::string>()(catch_up(stop)));
    return std::vector<Byte>(hash.begin(), hash.end());
  };
  DAYMARK_TRY(server_, FrameServer::listen(std::move(options), std::move(answer)));
  thread_ = std::thread([this] { server_->run(); });
  return {};
}

ClockFollower::~ClockFollower() {
  if (!server_) return;
  server_->stop();
  stop_.request_stop();
  thread_.join();
  ::unlink((path_ + ".lock").c_str());
}

bool is_clock_advancing(const std::string& clock_file) {
  if (clock_file.empty()) return false;
  const Outcome<ClockDirectory> directory = ClockDirectory::open(clock_file);
  return directory && directory->is_locked();
}

bool are_children_following(const std::string& clock_file,
                            const std::vector<std::string>& services) {
  const Outcome<ClockDirectory> directory = ClockDirectory::open(clock_file);
  if (!directory) return false;
  std::set<std::string> missing;
  for (const std::string& service : services)
    if (std::ranges::count(clock_services, service) != 0) missing.insert(service);
  for (const ClockDirectory::Socket& socket : directory->sockets())
    if (socket.parent == std::to_string(::getpid())) missing.erase(socket.service);
  return missing.empty();
}

}  // namespace daymark::net
