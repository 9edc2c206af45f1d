#include <algorithm>
#include <ctime>
#include <limits>

#include "daymark/gate/kernel/permit_maps_internal.h"

namespace daymark::kernel {

namespace {

constexpr std::uint64_t nanos_per_milli = 1'000'000;

/// Returns the expiry time, saturating at the largest value.
std::uint64_t expiry_after(Millis life) {
  constexpr std::uint64_t most = std::numeric_limits<std::uint64_t>::max();
  const std::uint64_t now = nanos_since_boot();
  const auto millis = static_cast<std::uint64_t>(life.value);
  return millis > (most - now) / nanos_per_milli ? most : now + millis * nanos_per_milli;
}

/// A device keeps its bit for as long as the gate exists, so that no stored set changes its
/// meaning.
Outcome<DeviceSet> device_set_of(const GateObjects& gate, std::span<const DeviceNumber> devices) {
  DeviceSet out{};
  for (const DeviceNumber& device : devices) {
    std::uint32_t bit = 0;
    if (!bpf::get_value(gate.bits.get(), &device, &bit)) {
      bit = static_cast<std::uint32_t>(keys_of<DeviceNumber>(gate.bits.get()).size());
      DAYMARK_CHECK(bpf::put_value(gate.bits.get(), &device, &bit));
    }
    out.at(bit / 8) |= static_cast<std::uint8_t>(1U << (bit % 8));
  }
  return out;
}

std::vector<DeviceNumber> excluded_by(const GateObjects& gate, GroupId group) {
  DeviceSet set{};
  if (!bpf::get_value(gate.excluded.get(), &group, &set) || set == DeviceSet{}) return {};
  std::vector<DeviceNumber> out = keys_of<DeviceNumber>(gate.bits.get());
  std::erase_if(out, [&](const DeviceNumber& device) {
    std::uint32_t bit = 0;
    return !bpf::get_value(gate.bits.get(), &device, &bit) ||
           (set.at(bit / 8) & (1U << (bit % 8))) == 0;
  });
  std::ranges::sort(out);
  return out;
}

/// Releases up to 0.2.0 stored no set of devices with a permit. A job that started under one may be
/// using any GPU, and would lose it if the others were hidden now.
bool is_from_earlier_release(const GateObjects& gate, GroupId group) {
  DeviceSet set{};
  return !bpf::get_value(gate.excluded.get(), &group, &set) && permit_left(gate, group) > Millis{0};
}

/// The set is written first, so that the permit never applies without it.
Outcome<void> write_permit(const GateObjects& gate, GroupId group, Millis life,
                           const DeviceSet& excluded) {
  if (gate.excluded.is_open() && !is_from_earlier_release(gate, group))
    DAYMARK_CHECK(bpf::put_value(gate.excluded.get(), &group, &excluded));
  const std::uint64_t end = expiry_after(life);
  return bpf::put_value(gate.permits.get(), &group, &end);
}

Outcome<void> erase_permit(const GateObjects& gate, GroupId group) {
  DAYMARK_CHECK(bpf::remove_value(gate.permits.get(), &group));
  return gate.excluded.is_open() ? bpf::remove_value(gate.excluded.get(), &group) : Outcome<void>();
}

/// Expired permits occupy entries in the maps until they are removed.
void remove_expired(const GateObjects& gate) {
  for (const GroupId group : keys_of<GroupId>(gate.permits.get())) {
    // A failure is harmless, because an expired permit allows nothing.
    if (permit_left(gate, group) == Millis{0}) (void)erase_permit(gate, group);
  }
}

}  // namespace

std::uint64_t nanos_since_boot() {
  timespec now{};
  ::clock_gettime(CLOCK_BOOTTIME, &now);
  return static_cast<std::uint64_t>(now.tv_sec) * 1000 * nanos_per_milli +
         static_cast<std::uint64_t>(now.tv_nsec);
}

Millis to_millis(std::uint64_t nanos) {
  return {static_cast<std::int64_t>(nanos / nanos_per_milli)};
}

Millis permit_left(const GateObjects& gate, GroupId group) {
  const std::uint64_t now = nanos_since_boot();
  std::uint64_t end = 0;
  const bool is_valid = bpf::get_value(gate.permits.get(), &group, &end) && end > now;
  return is_valid ? to_millis(end - now) : Millis{};
}

std::vector<Permit> permits_of(const GateObjects& gate) {
  std::vector<Permit> out;
  for (const GroupId group : keys_of<GroupId>(gate.permits.get())) {
    if (const Millis left = permit_left(gate, group); left > Millis{0})
      out.push_back({group, left, excluded_by(gate, group)});
  }
  std::ranges::sort(out, {}, &Permit::group);
  return out;
}

Outcome<void> put_permit(const GateObjects& gate, GroupId group, Millis life,
                         std::span<const DeviceNumber> excluded) {
  if (life <= Millis{0}) return erase_permit(gate, group);
  DAYMARK_TRY(const DeviceSet set, device_set_of(gate, excluded));
  if (write_permit(gate, group, life, set)) return {};
  remove_expired(gate);
  return write_permit(gate, group, life, set);
}

}  // namespace daymark::kernel
