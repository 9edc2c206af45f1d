#include "daymark/gate/cluster/rank_listener.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstring>
#include <list>
#include <map>
#include <optional>

#include <fmt/format.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/file.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>

#include "daymark/base/error_table.h"
#include "daymark/base/time.h"
#include "daymark/cluster/errors.h"
#include "daymark/cluster/log_entry.h"
#include "daymark/gate/levels.h"
#include "daymark/net/descriptor.h"
#include "daymark/net/errors.h"

namespace daymark::cluster {

namespace {

constexpr std::size_t message_max = 512;
constexpr unsigned socket_mode = 0666;

/// A connected process that has a communicator.
struct RankProcess {
  net::Descriptor socket;
  std::string job;  ///< The job according to its cgroup. May be empty.
  RankMessage message;
  bool gone = false;
};

/// Locks `path`.lock, so that no other process replaces the socket. The kernel releases the lock
/// when we exit.
Outcome<net::Descriptor> lock_socket_path(const std::string& path) {
  const std::string lock = path + ".lock";
  net::Descriptor out(::open(lock.c_str(), O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600));
  if (!out.is_open()) return refuse(errc::net_not_listening, lock, net::os_error_text());
  if (::flock(out.get(), LOCK_EX | LOCK_NB) != 0) return refuse(errc::net_address_in_use, path);
  return out;
}

Outcome<net::Descriptor> listen_at(const std::string& path) {
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  if (path.empty() || path.size() >= sizeof address.sun_path) {
    return refuse(errc::net_path_too_long, path);
  }
  std::memcpy(&address.sun_path, path.data(), path.size());
  ::unlink(path.c_str());
  net::Descriptor out(::socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
  const bool listening =
      out.is_open() &&
      ::bind(out.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0 &&
      ::chmod(path.c_str(), socket_mode) == 0 && ::listen(out.get(), 512) == 0;
  if (!listening) return refuse(errc::net_not_listening, path, net::os_error_text());
  return out;
}

/// The PID of the peer, or 0 if it is not visible in our PID namespace.
int peer_of(const net::Descriptor& socket) {
  ucred peer{};
  socklen_t size = sizeof peer;
  return ::getsockopt(socket.get(), SOL_SOCKET, SO_PEERCRED, &peer, &size) == 0 ? peer.pid : 0;
}

/// Consumes a number and the space after it.
std::optional<std::uint32_t> consume_number(std::string_view& text) {
  std::uint32_t out = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), out);
  const auto length = static_cast<std::size_t>(end - text.data());
  if (error != std::errc{} || length >= text.size() || *end != ' ') return {};
  text.remove_prefix(length + 1);
  return out;
}

}  // namespace

Result<RankMessage> parse_rank_message(std::string_view text) {
  const std::optional<std::uint32_t> version = consume_number(text);
  const std::optional<std::uint32_t> ranks = consume_number(text);
  const std::optional<std::uint32_t> here = consume_number(text);
  const bool good = version == 1U && ranks && here && *ranks <= cluster::chips_max && *here > 0 &&
                    *here <= *ranks && cluster::is_job_name(text);
  if (!good) return fail(errc::pod_form);
  return RankMessage{std::string(text), {*here, *ranks}};
}

struct RankListener::Core {
  RankListenerOptions options;
  RankHandler take;
  net::Descriptor lock;
  net::Descriptor listener;
  net::Descriptor stop_event;
  std::list<RankProcess> processes;
  std::map<std::string, HostRanks> accepted;  ///< The last accepted count of each job.
  SystemClock clock;
  TickMillis settle_at{};
  TickMillis repeat_at{};
  bool stopping = false;

  Core() = default;
  Core(const Core&) = delete;
  Core& operator=(const Core&) = delete;
  Core(Core&&) = delete;
  Core& operator=(Core&&) = delete;

  ~Core() {
    if (listener.is_open()) ::unlink(options.path.c_str());
  }

  void poll_once();
  void accept();
  void receive(RankProcess& process);
  [[nodiscard]] std::string handle(RankProcess& process, std::string_view text);
  [[nodiscard]] HostRanks ranks_of(const std::string& job) const;
  void settle();
  void report_job(const std::string& job, bool again);
};

void RankListener::Core::poll_once() {
  const bool room = processes.size() < options.processes_max;
  std::vector<pollfd> watched{{stop_event.get(), POLLIN, 0},
                              {listener.get(), static_cast<short>(room ? POLLIN : 0), 0}};
  for (const RankProcess& process : processes)
    watched.push_back({process.socket.get(), POLLIN, 0});
  const std::int64_t wait = std::clamp<std::int64_t>((settle_at - clock.tick()).value, 0, 60'000);
  if (::poll(watched.data(), watched.size(), static_cast<int>(wait)) < 0) return;
  stopping = watched[0].revents != 0;
  if (stopping) return;
  std::size_t i = 2;
  for (RankProcess& process : processes) {
    if (watched[i++].revents != 0) receive(process);
  }
  std::erase_if(processes, [](const RankProcess& process) { return process.gone; });
  if (watched[1].revents != 0) accept();
  if (clock.tick() >= settle_at) settle();
}

void RankListener::Core::accept() {
  net::Descriptor socket(::accept4(listener.get(), nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK));
  if (!socket.is_open()) return;
  std::string job = options.job_of ? options.job_of(peer_of(socket)) : "";
  processes.push_back({std::move(socket), std::move(job), {}, false});
}

void RankListener::Core::receive(RankProcess& process) {
  std::array<char, message_max> text{};
  const ssize_t got = ::recv(process.socket.get(), text.data(), text.size(), 0);
  if (got < 0 && (errno == EAGAIN || errno == EINTR)) return;
  process.gone = got <= 0;
  if (process.gone) return;
  const std::string answer = handle(process, {text.data(), static_cast<std::size_t>(got)});
  process.gone = ::send(process.socket.get(), answer.data(), answer.size(), MSG_NOSIGNAL) < 0;
}

std::string RankListener::Core::handle(RankProcess& process, std::string_view text) {
  Result<RankMessage> message = parse_rank_message(text);
  if (!message) return "no " + std::string(sentence(message.error().code));
  if (!process.job.empty()) message->job = process.job;
  std::swap(process.message, *message);
  const std::string& job = process.message.job;
  const HostRanks ranks = ranks_of(job);
  const auto before = accepted.find(job);
  if (before != accepted.end() && before->second == ranks) return "ok";
  const Outcome<void> taken = take(job, ranks);
  if (taken) {
    accepted[job] = ranks;
    return "ok";
  }
  std::swap(process.message, *message);
  return fmt::format("no {} {}", describe(taken.error()), gate::level_note(gate::GateKind::nccl));
}

HostRanks RankListener::Core::ranks_of(const std::string& job) const {
  HostRanks out;
  for (const RankProcess& process : processes) {
    if (process.gone || process.message.job != job) continue;
    out.here += process.message.ranks.here;
    out.largest = std::max(out.largest, process.message.ranks.largest);
  }
  return out;
}

void RankListener::Core::settle() {
  const TickMillis now = clock.tick();
  const bool again = now >= repeat_at;
  settle_at = now + options.settle;
  if (again) repeat_at = now + options.repeat;
  std::vector<std::string> jobs;
  jobs.reserve(accepted.size());
  for (const auto& [job, ranks] : accepted)
    jobs.push_back(job);
  for (const std::string& job : jobs)
    report_job(job, again);
}

void RankListener::Core::report_job(const std::string& job, bool again) {
  const HostRanks ranks = ranks_of(job);
  if (ranks == accepted[job] && !again) return;
  // A count that is not accepted is sent again next time.
  if (!take(job, ranks)) return;
  if (ranks == HostRanks{}) {
    accepted.erase(job);
  } else {
    accepted[job] = ranks;
  }
}

RankListener::RankListener(std::unique_ptr<Core> core) : core_(std::move(core)) {}

RankListener::RankListener(RankListener&&) noexcept = default;
RankListener& RankListener::operator=(RankListener&&) noexcept = default;
RankListener::~RankListener() = default;

Outcome<RankListener> RankListener::listen(RankListenerOptions options, RankHandler take) {
  auto core = std::make_unique<Core>();
  DAYMARK_TRY(core->lock, lock_socket_path(options.path));
  DAYMARK_TRY(core->listener, listen_at(options.path));
  core->options = std::move(options);
  core->take = std::move(take);
  core->stop_event.reset(::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK));
  if (core->stop_event.is_open()) return RankListener(std::move(core));
  return refuse(errc::net_io, core->options.path, net::os_error_text());
}

void RankListener::run() {
  core_->settle_at = core_->clock.tick() + core_->options.settle;
  core_->repeat_at = core_->clock.tick() + core_->options.repeat;
  while (!core_->stopping)
    core_->poll_once();
}

void RankListener::stop() {
  const std::uint64_t one = 1;
  [[maybe_unused]] const ssize_t put = ::write(core_->stop_event.get(), &one, sizeof one);
}

}  // namespace daymark::cluster
