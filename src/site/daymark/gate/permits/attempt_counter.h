// Counts attempts to open a GPU without a permit, for the ledger and the log. Denied attempts are
// grouped by process, device and minute. Attempts that an open gate allowed are grouped by program,
// device and hour.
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
  bool refused = true;  ///< False if the gate was open to all and allowed the attempt.
  usage::RefusedAttempt what;
};

/// Resolves cgroup and user IDs. The name of a cgroup that no longer exists is empty.
struct AttemptNames {
  std::function<std::string(kernel::GroupId)> group;
  std::function<std::string(std::uint32_t)> user;
};

/// Resolves IDs on this machine. A user without a name is shown by number.
[[nodiscard]] AttemptNames machine_names();

/// Not thread-safe.
class AttemptCounter {
 public:
  explicit AttemptCounter(AttemptNames names) : names_(std::move(names)) {}

  /// Keeps up to 16 groups per interval. Further attempts are counted together, without a process
  /// or user.
  void add(const kernel::Attempt& attempt, UnixMillis now);

  /// Removes and returns the groups whose interval has ended, or all groups if `all` is set.
  [[nodiscard]] std::vector<CountedAttempt> take(UnixMillis now, bool all = false);

 private:
  struct Key {
    bool refused = true;
    UnixMillis begin;  ///< The start of the minute or hour.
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
