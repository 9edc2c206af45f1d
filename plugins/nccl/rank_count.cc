#include "rank_count.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>

#include <poll.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

namespace daymark::nccl {

namespace {

constexpr int timeout_ms = 3000;
constexpr const char* default_socket = "/run/daymark-ranks/socket";

std::string setting(const char* name) {
  const char* const value = std::getenv(name);  // NOLINT(concurrency-mt-unsafe): nobody sets it
  return value == nullptr ? "" : value;
}

/// The job's name, in the form that schedulers and gates use.
std::string job_name() {
  std::string job = setting("DAYMARK_JOB");
  const std::string slurm = setting("SLURM_JOB_ID");
  if (job.empty() && !slurm.empty()) job = "slurm:" + slurm;
  return job.empty() ? "user:" + std::to_string(::getuid()) : job;
}

}  // namespace

RankCount::~RankCount() {
  close();
}

void RankCount::close() {
  if (socket_ >= 0) ::close(socket_);
  socket_ = -1;
}

bool RankCount::connect() {
  if (socket_ >= 0) return true;
  const std::string named = setting("DAYMARK_RANKS");
  const std::string path = named.empty() ? default_socket : named;
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  if (path.size() >= sizeof address.sun_path) return false;
  std::memcpy(&address.sun_path, path.data(), path.size());
  socket_ = ::socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0);
  // A listener with a full backlog must not block the process.
  const timeval timeout{timeout_ms / 1000, 0};
  (void)::setsockopt(socket_, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof timeout);
  const bool open = socket_ >= 0 && ::connect(socket_, reinterpret_cast<const sockaddr*>(&address),
                                              sizeof address) == 0;
  if (!open) close();
  return open;
}

RankAnswer RankCount::join(std::uint64_t communicator, std::size_t ranks) {
  const std::lock_guard lock(mutex_);
  Joined& joined = joined_[communicator];
  joined.ranks = std::max(joined.ranks, ranks);
  ++joined.here;
  const std::size_t here = std::max(counted_here_, joined.here);
  const std::size_t most = std::max(counted_ranks_, ranks);
  const bool is_more = here > counted_here_ || most > counted_ranks_;
  if (!is_more && socket_ >= 0) return {};
  RankAnswer answer = report(most, here);
  if (answer.kind == RankAnswer::Kind::counted) {
    counted_ranks_ = most;
    counted_here_ = here;
  } else if (answer.kind == RankAnswer::Kind::refused && --joined.here == 0) {
    joined_.erase(communicator);
  }
  return answer;
}

void RankCount::leave(std::uint64_t communicator) {
  const std::lock_guard lock(mutex_);
  const auto found = joined_.find(communicator);
  if (found != joined_.end() && --found->second.here == 0) joined_.erase(found);
}

RankAnswer RankCount::report(std::size_t ranks, std::size_t here) {
  using Kind = RankAnswer::Kind;
  if (!connect())
    return {Kind::unreachable, "the rank counter (daymark allocation ranks) is not running"};
  const std::string request =
      "1 " + std::to_string(ranks) + " " + std::to_string(here) + " " + job_name();
  std::array<char, 2048> answer{};
  pollfd watched{socket_, POLLIN, 0};
  const bool answered = ::send(socket_, request.data(), request.size(), MSG_NOSIGNAL) >= 0 &&
                        ::poll(&watched, 1, timeout_ms) == 1;
  const ssize_t size = answered ? ::recv(socket_, answer.data(), answer.size(), 0) : -1;
  if (size <= 0) {
    close();
    return {Kind::unreachable, "the rank counter (daymark allocation ranks) is not responding"};
  }
  const std::string text(answer.data(), static_cast<std::size_t>(size));
  if (text == "ok") return {};
  return {Kind::refused, text.size() > 3 ? text.substr(3) : text};
}

}  // namespace daymark::nccl
