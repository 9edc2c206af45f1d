// Lets `daymark simulate clock advance` wait for a service that runs on a simulated clock.
//
// Each such service listens on a socket in the directory CLOCK_FILE.services. On every request it
// does its periodic work once and replies with a summary of its state. The services have caught up
// when all of them repeat their previous reply (clock_advance.h).
#pragma once

#include <array>
#include <functional>
#include <optional>
#include <stop_token>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "daymark/base/loop_pacer.h"
#include "daymark/net/unix_socket.h"

namespace daymark::net {

/// The services that follow the clock, in the order in which they are asked. Hosts precede the
/// authority, so that one batch of licences answers all of them.
inline constexpr auto clock_services = std::to_array<std::string_view>(
    {"up", "host", "agent", "authority", "signer", "gate", "monitor"});

/// This request gets a reply at once, and only shows that the process is running.
inline constexpr std::string_view clock_ping = "ping";

/// The directory with the sockets of one clock's services.
class ClockDirectory {
 public:
  struct Socket {
    std::string service;
    std::string process;  ///< The ID of the service's process.
    std::string parent;   ///< The ID of that process's parent.
    std::string path;     ///< Valid while the ClockDirectory exists.
  };

  /// Creates the directory if necessary. Errors: errc::file_not_opened.
  [[nodiscard]] static Outcome<ClockDirectory> open(const std::string& clock_file);

  /// The sockets in the order of clock_services, without those that killed processes left behind.
  [[nodiscard]] std::vector<Socket> sockets() const;
  [[nodiscard]] std::string new_socket_path(std::string_view service) const;

  /// Marks the clock as being advanced for as long as this object exists. Returns false if another
  /// object has done so.
  [[nodiscard]] bool try_lock() const;
  [[nodiscard]] bool is_locked() const;

 private:
  explicit ClockDirectory(Descriptor directory) : directory_(std::move(directory)) {}

  [[nodiscard]] std::string path() const;

  Descriptor directory_;
};

/// Serves one service's socket on a thread of its own, so set up signal handling first.
class ClockFollower {
 public:
  /// Does the service's periodic work. The result must differ from the previous one if the service
  /// has made progress since then, and must not change with time alone.
  using CatchUp = std::function<std::string(const std::stop_token& stop)>;

  /// `service` is one of clock_services. Nothing happens if `clock_file` is empty. If the socket
  /// cannot be created, as in a read-only directory, that is only logged.
  ClockFollower(const std::string& clock_file, std::string_view service, CatchUp catch_up);
  /// For a service that is one loop. The pacer must outlive the follower.
  ClockFollower(const std::string& clock_file, std::string_view service, LoopPacer& loop);
  ClockFollower(const ClockFollower&) = delete;
  ClockFollower& operator=(const ClockFollower&) = delete;
  ClockFollower(ClockFollower&&) = delete;
  ClockFollower& operator=(ClockFollower&&) = delete;
  ~ClockFollower();

 private:
  Outcome<void> listen(const std::string& clock_file, std::string_view service, CatchUp catch_up);

  std::optional<ClockDirectory> directory_;
  std::string path_;
  std::stop_source stop_;
  std::optional<FrameServer> server_;
  std::thread thread_;
};

/// Whether `daymark simulate clock advance` is running for this file. It is false for an empty
/// name.
[[nodiscard]] bool is_clock_advancing(const std::string& clock_file);

/// Whether each of these children of the calling process is listening, or follows no clock.
[[nodiscard]] bool are_children_following(const std::string& clock_file,
                                          const std::vector<std::string>& services);

}  // namespace daymark::net
