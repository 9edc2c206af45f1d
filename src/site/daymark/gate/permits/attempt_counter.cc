#include "daymark/gate/permits/attempt_counter.h"

#include <algorithm>
#include <array>

#include <pwd.h>

#include "daymark/gate/kernel/accelerator_devices.h"
#include "daymark/os/cgroup.h"

namespace daymark::permits {

namespace {

/// The number of entries that a GPU's ledger accepts per minute besides usage (node/refusals.h).
constexpr std::size_t groups_per_interval = 16;

UnixMillis interval_start(UnixMillis time, bool refused) {
  return {time.value - time.value % (refused ? minutes(1) : hours(1)).value};
}

std::string user_named(std::uint32_t user) {
  std::array<char, 4096> room{};
  passwd entry{};
  passwd* found = nullptr;
  const bool is_known =
      ::getpwuid_r(user, &entry, room.data(), room.size(), &found) == 0 && found != nullptr;
  return is_known ? found->pw_name : std::to_string(user);
}

}  // namespace

AttemptNames machine_names() {
  const auto group = [root = os::cgroup_mount()](kernel::GroupId id) -> std::string {
    const Outcome<std::string> directory = os::cgroup_directory(id.value);
    return directory && directory->starts_with(root) ? directory->substr(root.size()) : "";
  };
  return {group, user_named};
}

std::size_t AttemptCounter::count_like(const Key& key) const {
  return static_cast<std::size_t>(std::ranges::count_if(counted_, [&](const auto& one) {
    return one.first.begin == key.begin && one.first.refused == key.refused;
  }));
}

void AttemptCounter::add(const kernel::Attempt& attempt, UnixMillis now) {
  const UnixMillis begin = interval_start(now - attempt.ago, attempt.refused);
  Key key{attempt.refused, begin, attempt.device, 0, attempt.user};
  if (attempt.refused) {
    key.process = attempt.process;
  } else {
    key.program = attempt.name;
  }
  const bool has_own_group = counted_.contains(key) || count_like(key) < groups_per_interval;
  if (!has_own_group) key = {attempt.refused, begin};
  const auto [place, is_first] = counted_.try_emplace(key);
  CountedAttempt& counted = place->second;
  ++counted.what.times;
  if (!is_first) return;
  counted.device = attempt.device;
  counted.refused = attempt.refused;
  counted.what.device = kernel::to_text(attempt.device);
  counted.what.when = begin;
  if (!has_own_group) {
    counted.what.program = "others";
    return;
  }
  counted.what.process = key.process;
  counted.what.program = attempt.name;
  counted.what.group = names_.group(attempt.group);
  counted.what.user = names_.user(attempt.user);
}

std::vector<CountedAttempt> AttemptCounter::take(UnixMillis now, bool all) {
  std::vector<CountedAttempt> out;
  for (auto at = counted_.begin(); at != counted_.end();) {
    // Comparing for inequality also ends an interval if the clock is set back.
    const bool is_over = all || at->first.begin != interval_start(now, at->first.refused);
    if (is_over) out.push_back(std::move(at->second));
    at = is_over ? counted_.erase(at) : std::next(at);
  }
  return out;
}

}  // namespace daymark::permits
