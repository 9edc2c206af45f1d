// The sockets between a program and its driver process.
//
// The process's standard input is a control socket, over which it receives one channel for each
// GPU. It serves each channel on its own thread, so a call that hangs blocks only one GPU.
#pragma once

#include <array>
#include <atomic>
#include <cmath>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <vector>

#include "daymark/base/mutex.h"
#include "daymark/base/units.h"
#include "daymark/device/driver.h"
#include "daymark/device/errors.h"
#include "daymark/device/isolation/isolated_driver.h"
#include "daymark/net/descriptor.h"
#include "daymark/os/process.h"

namespace daymark::device::wire {

// The messages between a program and its driver process.
//
// Both ends run the same executable, so numbers have the machine's byte order and there is no
// version. A vendor's library can corrupt the driver process, so the reader checks every length.

inline constexpr std::size_t message_size_max = std::size_t{64} << 10U;
inline constexpr unsigned chips_max = 256;

enum class Operation : std::uint8_t {
  ping,  ///< The reply is `true`, once the process holds its lock (driver_release.h).
  open,  ///< The reply is the number of GPUs.
  identify,
  sample,
  condition,
  inventory,
  processes,
  attest,
  sample_and_processes,
  mig_instances,
};

struct Request {
  Operation operation = Operation::ping;
  unsigned chip = 0;
  ByteArray<32> nonce = {};
};

struct SampleAndProcesses {
  usage::Sample sample;
  std::optional<std::vector<int>> processes;  ///< Empty if the driver did not list them.
};

template <class T, class... Types>
inline constexpr bool is_one_of = (std::is_same_v<T, Types> || ...);

/// All members of a struct. A structured binding stops compiling when a member is added, so none
/// can be forgotten here.
template <class T>
auto members_of(T& value) {
  using Plain = std::remove_const_t<T>;
  if constexpr (is_one_of<Plain, Millis>) {
    return std::tie(value.value);
  } else if constexpr (is_one_of<Plain, SampleAndProcesses, Firmware, LinkDomain>) {
    auto& [a, b] = value;
    return std::tie(a, b);
  } else if constexpr (is_one_of<Plain, Request, Error, Failure, Part, Link, Attestation,
                                 MigInstance>) {
    auto& [a, b, c] = value;
    return std::tie(a, b, c);
  } else if constexpr (is_one_of<Plain, Protection>) {
    auto& [a, b, c, d] = value;
    return std::tie(a, b, c, d);
  } else if constexpr (is_one_of<Plain, Place>) {
    auto& [a, b, c, d, e] = value;
    return std::tie(a, b, c, d, e);
  } else if constexpr (is_one_of<Plain, usage::Sample, Inventory>) {
    auto& [a, b, c, d, e, f, g, h] = value;
    return std::tie(a, b, c, d, e, f, g, h);
  } else if constexpr (is_one_of<Plain, Identity>) {
    auto& [a, b, c, d, e, f, g, h, i, j] = value;
    return std::tie(a, b, c, d, e, f, g, h, i, j);
  } else {
    static_assert(is_one_of<Plain, Condition>);
    auto& [a, b, c, d, e, f, g, h, i, j, k, l] = value;
    return std::tie(a, b, c, d, e, f, g, h, i, j, k, l);
  }
}

template <class T>
inline constexpr bool is_plain_bytes =
    std::is_arithmetic_v<T> || std::is_enum_v<T> || std::is_same_v<T, ByteArray<32>>;

template <class T>
concept Sequence = requires(T& value) { value.resize(0); };

template <class T>
concept Optional = requires(T& value) { value.reset(); };

/// Appends `value` to `out`.
template <class T>
void put(const T& value, std::string& out) {
  if constexpr (is_plain_bytes<T>) {
    out.append(reinterpret_cast<const char*>(&value), sizeof value);
  } else if constexpr (Sequence<T>) {
    put(static_cast<std::uint32_t>(value.size()), out);
    for (const auto& item : value)
      put(item, out);
  } else if constexpr (Optional<T>) {
    put(value.has_value(), out);
    if (value) put(*value, out);
  } else {
    std::apply([&](const auto&... members) { (put(members, out), ...); }, members_of(value));
  }
}

template <class T>
[[nodiscard]] bool take_bytes(std::string_view& in, T& value) {
  if (in.size() < sizeof value) return false;
  if (std::is_same_v<T, bool> && in[0] != 0 && in[0] != 1) return false;
  in.remove_prefix(in.copy(reinterpret_cast<char*>(&value), sizeof value));
  return true;
}

/// Removes one value from the front of `in`. Returns false if `in` does not start with one.
template <class T>
[[nodiscard]] bool take(std::string_view& in, T& value) {
  if constexpr (is_plain_bytes<T>) {
    return take_bytes(in, value);
  } else if constexpr (Sequence<T>) {
    std::uint32_t size = 0;
    bool is_valid = take(in, size);
    // Items are added as they are read, so a false size allocates nothing.
    for (std::uint32_t i = 0; is_valid && i < size; ++i) {
      value.push_back({});
      is_valid = take(in, value.back());
    }
    return is_valid;
  } else if constexpr (Optional<T>) {
    bool is_present = false;
    if (!take(in, is_present) || (is_present && !take(in, value.emplace()))) return false;
    if constexpr (std::is_same_v<T, std::optional<double>>) {
      if (!std::isfinite(value.value_or(0))) value.reset();
    }
    return true;
  } else {
    return std::apply([&](auto&... members) { return (take(in, members) && ...); },
                      members_of(value));
  }
}

template <class T>
void put_reply(const Outcome<T>& reply, std::string& out) {
  put(reply.has_value(), out);
  if (reply) {
    put(*reply, out);
  } else {
    put(reply.error(), out);
  }
}

/// Returns nothing unless `message` is exactly one reply.
template <class T>
[[nodiscard]] std::optional<Outcome<T>> parse_reply(std::string_view message) {
  bool has_value = false;
  if (!take(message, has_value)) return std::nullopt;
  Outcome<T> out = has_value ? Outcome<T>() : std::unexpected(Failure(Error{}));
  const bool is_read = has_value ? take(message, *out) : take(message, out.error());
  if (!is_read || !message.empty()) return std::nullopt;
  return out;
}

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

// Starts and ends a driver process (driver_process.h).

/// The entries of `environment` that the loader and the vendors' libraries read. All others are
/// withheld from a driver process, because they can contain passwords.
[[nodiscard]] std::vector<std::string> driver_environment(const char* const* environment);

/// The words of a NUL-separated command line up to and including `program`. For a program that was
/// started through a loader or an emulator, they start it again. Empty if `program` is not there.
[[nodiscard]] std::vector<std::string> launcher_words(std::string_view command_line,
                                                      std::string_view program);

/// A running driver process. Not thread-safe.
class Child {
 public:
  /// Errors: errc::device_process_failed; errc::device_hanging if too many earlier processes are
  /// stuck.
  [[nodiscard]] static Outcome<std::unique_ptr<Child>> start(std::string_view vendor,
                                                             const Isolation& isolation);

  Child(os::Process process, net::Descriptor control, std::shared_ptr<std::atomic<int>> stuck)
      : process_(std::move(process)), control_(std::move(control)), stuck_(std::move(stuck)) {}

  Child(const Child&) = delete;
  Child& operator=(const Child&) = delete;
  Child(Child&&) = delete;
  Child& operator=(Child&&) = delete;
  /// Ends the process, and waits for at most two seconds. A process in uninterruptible sleep
  /// survives that, and is left to a background thread.
  ~Child();

  /// Errors: errc::device_process_failed.
  [[nodiscard]] Outcome<std::unique_ptr<Channel>> open_channel(const std::string& subject,
                                                               Millis deadline) const;

  /// Adds the exit status to errc::device_process_failed.
  [[nodiscard]] Failure explain(Failure failure);

 private:
  [[nodiscard]] bool exits_within(Millis deadline);

  os::Process process_;
  net::Descriptor control_;
  std::shared_ptr<std::atomic<int>> stuck_;
};

}  // namespace daymark::device::wire
