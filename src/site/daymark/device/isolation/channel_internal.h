// The sockets between a program and its driver process.
//
// The process's standard input is a control socket, over which it receives one channel for each
// GPU. It serves each channel on its own thread, so a call that hangs blocks only one GPU.
#pragma once

#include <array>
#include <memory>
#include <string>
#include <string_view>

#include "daymark/base/mutex.h"
#include "daymark/base/units.h"
#include "daymark/device/errors.h"
#include "daymark/device/isolation/wire_internal.h"
#include "daymark/net/descriptor.h"

namespace daymark::device::wire {

/// Connected sockets that keep message boundaries. Neither is open if they could not be created.
struct SocketPair {
  SocketPair();

  net::Descriptor ours;
  net::Descriptor theirs;
};

/// Never blocks. Returns false if the message was not sent.
[[nodiscard]] bool send_message(int socket, std::string_view message);
[[nodiscard]] bool send_descriptor(int socket, int descriptor);

/// Blocks until a descriptor arrives. The result is not open once the other end has closed.
[[nodiscard]] net::Descriptor receive_descriptor(int socket);

/// The calling end of a channel. It is thread-safe, and makes one call at a time.
class Channel {
 public:
  /// `subject` names the library or the GPU in errors.
  Channel(net::Descriptor socket, std::string subject, Millis deadline);

  /// Errors: those of the call itself; errc::device_hanging after the deadline, and then at once
  /// until the late reply has arrived; errc::device_process_failed.
  template <class T>
  [[nodiscard]] Outcome<T> call(const Request& request) {
    const MutexLock guard(mutex_);
    DAYMARK_TRY(const std::string_view message, exchange(request));
    std::optional<Outcome<T>> reply = parse_reply<T>(message);
    if (!reply) return refuse(errc::device_process_failed, subject_, "it sent a malformed reply");
    return *std::move(reply);
  }

  /// Makes the current call and all later ones fail.
  void shut_down() const;

 private:
  using Buffer = std::array<char, message_size_max + 1>;

  [[nodiscard]] Outcome<std::string_view> exchange(const Request& request) DAYMARK_REQUIRES(mutex_);
  [[nodiscard]] Outcome<std::string_view> receive(Millis deadline) DAYMARK_REQUIRES(mutex_);

  net::Descriptor socket_;
  std::string subject_;
  Millis deadline_;
  Mutex mutex_;
  std::string request_ DAYMARK_GUARDED_BY(mutex_);
  /// It is not initialised, so only the pages that replies reach use memory.
  std::unique_ptr<Buffer> reply_ DAYMARK_GUARDED_BY(mutex_) =
      std::make_unique_for_overwrite<Buffer>();
  bool is_overdue_ DAYMARK_GUARDED_BY(mutex_) = false;
};

}  // namespace daymark::device::wire
