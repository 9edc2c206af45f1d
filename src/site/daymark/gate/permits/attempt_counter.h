// Attempts to open an accelerator without a permit, as the ledger and the log take them: those of
// one process at one device within a minute together. Where the gate was open, and nobody was
// refused, those of a program within an hour.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "daymark/gate/kernel/device_gate.h"
#include "daymark/usage/refused_attempt.h"

namespace daymark::permits {

struct CountedAttempt {
  kernel::DeviceNumber device;
  bool refused = true;  ///< false: let through, since the gate was open to all
  usage::RefusedAttempt what;
};

/// Names that others know, empty where they are gone.
struct AttemptNames {
  std::function<std::string(kernel::GroupId)> group;
  std::function<std::string(std::uint32_t)> user;
};

/// Those of this machine: a user without a name has its number.
[[nodiscard]] AttemptNames machine_names();

/// Not thread-safe.
class AttemptCounter {
 public:
  explicit AttemptCounter(AttemptNames names) : names_(std::move(names)) {}

  /// Of one span it tells a few apart; all others make one, without process and user.
  void add(const kernel::Attempt& attempt, UnixMillis now);

  /// Takes those whose span is over; with `all`, the others too.
  [[nodiscard]] std::vector<CountedAttempt> take(UnixMillis now, bool all = false);

 private:
  struct Key {
    bool refused = true;
    UnixMillis begin;  ///< of the minute, or hour
    kernel::DeviceNumber device = {};
    std::uint32_t process = 0;
    std::uint32_t user = 0;
    std::string program = {};  // NOLINT(readability-redundant-member-init)

    friend auto operator<=>(const Key&, const Key&) = default;
  };

  [[nodiscard]] std::size_t count_like(const Key& key) const;

  AttemptNames names_;
  std::map<Key, CountedAttempt> counted_;
};

}  // namespace daymark::permits
