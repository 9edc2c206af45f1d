#include "daymark/net/clock_advance.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <map>
#include <thread>

#include <fmt/format.h>

#include "daymark/base/clock_offset.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"
#include "daymark/net/clock_follower.h"
#include "daymark/net/errors.h"

namespace daymark::net {

namespace {

constexpr std::chrono::milliseconds clock_retry_pause(20);

/// Asks the services to catch up until none of them makes progress.
class CatchUpRounds {
 public:
  CatchUpRounds(const ClockDirectory& directory, Millis timeout, Clock& real_time)
      : directory_(directory), timeout_(timeout), real_time_(real_time) {}

  /// Returns the names of the services. It takes at least two rounds, because a service may need
  /// one to act on what a later one derives from the time.
  Outcome<std::vector<std::string>> run() {
    deadline_ = real_time_.tick() + timeout_;
    std::map<std::string, std::string> previous;
    while (true) {
      std::map<std::string, std::string> states;
      std::vector<std::string> services;
      for (const ClockDirectory::Socket& socket : directory_.sockets()) {
        DAYMARK_TRY(states[socket.path], state_of(socket));
        services.push_back(socket.service);
        const auto known = previous.find(socket.path);
        if (known != previous.end() && known->second != states[socket.path])
          busy_ = label_of(socket);
      }
      if (states == previous) return services;
      if (real_time_.tick() >= deadline_)
        return refuse(errc::clock_not_caught_up, busy_, problem_ + " after " + to_words(timeout_));
      previous = std::move(states);
    }
  }

 private:
  static std::string label_of(const ClockDirectory::Socket& socket) {
    return fmt::format("{} (process {})", socket.service, socket.process);
  }

  /// The late service may only be waiting for another one that hangs.
  [[nodiscard]] std::string unresponsive_with(const ClockDirectory::Socket& late) const {
    std::string out;
    for (const ClockDirectory::Socket& other : directory_.sockets()) {
      if (other.path != late.path &&
          !FrameClient(other.path).call(bytes_of(clock_ping), seconds(1)))
        out += label_of(other) + ", ";
    }
    return out + label_of(late);
  }

  /// A service that is exiting fails in this round and is missing from the next. So a failure
  /// counts as progress, and becomes an error only if it lasts.
  Outcome<std::string> state_of(const ClockDirectory::Socket& socket) {
    const auto reply = FrameClient(socket.path).call(bytes_of("catch up"), timeout_);
    if (reply) return std::string(text_of(*reply));
    if (reply.error().error.code == errc::net_timeout) {
      return refuse(errc::clock_not_caught_up, unresponsive_with(socket),
                    "no reply within " + to_words(timeout_));
    }
    if (!reply.error().detail.empty()) problem_ = reply.error().detail;
    std::this_thread::sleep_for(clock_retry_pause);
    return fmt::format("failure {}", ++failures_);
  }

  const ClockDirectory& directory_;
  Millis timeout_;
  Clock& real_time_;
  TickMillis deadline_;
  std::string busy_;
  std::string problem_ = "still busy";
  unsigned failures_ = 0;
};

Outcome<Millis> read_clock_offset(const std::string& file) {
  DAYMARK_TRY(const std::string text, read_text(file, clock_file_bytes_max));
  const std::optional<Millis> offset = parse_clock_offset(text);
  if (!offset) return refuse(errc::clock_file_malformed, file);
  return *offset;
}

Outcome<ClockDirectory> lock_clock(const ClockAdvance& request, Clock& real_time) {
  // Services may run before the file exists. If neither exists, the name is probably mistyped.
  if (path_exists(request.clock_file + ".services") && !path_exists(request.clock_file))
    (void)write_new_file(request.clock_file, bytes_of("0\n"));
  DAYMARK_CHECK(read_clock_offset(request.clock_file));
  DAYMARK_TRY(ClockDirectory directory, ClockDirectory::open(request.clock_file));
  const TickMillis deadline = real_time.tick() + request.timeout;
  while (!directory.try_lock()) {
    if (real_time.tick() >= deadline) {
      return refuse(errc::clock_not_caught_up, request.clock_file,
                    "another `daymark simulate clock advance` is still running");
    }
    std::this_thread::sleep_for(clock_retry_pause);
  }
  return directory;
}

}  // namespace

Outcome<AdvancedClock> advance_clock(const ClockAdvance& request, Clock& real_time) {
  DAYMARK_TRY(const ClockDirectory directory, lock_clock(request, real_time));
  DAYMARK_TRY(const Millis start, read_clock_offset(request.clock_file));
  if (request.span > clock_offset_max - start) {
    return refuse(errc::usage_wrong, request.clock_file,
                  "The clock can be at most 1,000 years ahead.");
  }
  std::error_code ignored;
  const std::string file = std::filesystem::canonical(request.clock_file, ignored).string();
  const Millis step = request.step.value > 0 ? std::min(request.step, request.span) : request.span;
  for (Millis moved{};;) {
    auto services = CatchUpRounds(directory, request.timeout, real_time).run();
    if (!services) {
      services.error().detail += moved.value == 0 ? "; the clock has not moved"
                                                  : "; the clock has moved by " + to_words(moved);
      return std::unexpected(services.error());
    }
    if (moved >= request.span) return AdvancedClock{start + moved, *std::move(services)};
    moved = std::min(moved + step, request.span);
    DAYMARK_CHECK(write_text(file, fmt::format("{}\n", (start + moved).value)));
  }
}

}  // namespace daymark::net
