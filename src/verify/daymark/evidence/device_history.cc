#include "daymark/evidence/device_history.h"

#include <algorithm>
#include <optional>

namespace daymark::evidence {

namespace {

bool can_replace(const DeviceObservation& next, const DeviceObservation& old) {
  const bool is_adverse_place = old.claim == DeviceClaim::place && old.basis.is_adverse();
  const bool needs_key =
      old.device != Digest{} && (is_adverse_place || old.claim == DeviceClaim::firmware);
  if (next.claim != old.claim || (needs_key && next.device != old.device)) return false;
  const unsigned needed = old.basis.is_adverse() ? old.checks_to_clear : 0;
  if ((next.checks & needed) != needed) return false;
  // Otherwise a host could clear a finding by answering slowly, or not at all.
  const bool shows_nothing = next.basis.shown() == 0 && !next.basis.is_adverse();
  return !shows_nothing || (!is_adverse_place && needed == 0);
}

/// Of two observations with the same time, the better one is taken, as for a repeated answer.
void keep_newer(const DeviceObservation*& kept, const DeviceObservation& next) {
  if (kept == nullptr || next.time > kept->time ||
      (next.time == kept->time && is_worse(kept->basis, next.basis)))
    kept = &next;
}

}  // namespace

void DeviceHistory::add(const std::string& serial, DeviceObservation observation) {
  if (observation.time > as_of_) return;
  if (observation.claim == DeviceClaim::identity && observation.device != Digest{}) {
    auto& last = last_serial_[observation.device];
    last = std::max(last, std::pair(observation.time, serial));
  }
  by_serial_[serial].push_back(std::move(observation));
}

const DeviceObservation* DeviceHistory::find(const std::string& serial, DeviceClaim claim,
                                             const std::string& file) const {
  const auto found = by_serial_.find(serial);
  if (found == by_serial_.end()) return nullptr;
  const DeviceObservation* out = nullptr;
  for (const DeviceObservation& one : found->second)
    if (one.claim == claim && one.file == file) keep_newer(out, one);
  return out;
}

bool DeviceHistory::has_unreported_key(const std::string& serial, const std::string& file) const {
  const DeviceObservation* const own = find(serial, DeviceClaim::identity, file);
  return own != nullptr && !own->reports_new_key && is_new_key(serial, *own);
}

const std::string* DeviceHistory::serial_of(const Digest& device) const {
  const auto found = last_serial_.find(device);
  return found == last_serial_.end() ? nullptr : &found->second.second;
}

bool DeviceHistory::is_new_key(const std::string& serial, const DeviceObservation& next) const {
  const auto found = by_serial_.find(serial);
  if (found == by_serial_.end() || next.device == Digest{}) return false;
  // Two GPUs on one board have one serial, so one time can have several keys.
  std::pair<UnixMillis, bool> last_time_and_match{{}, true};
  for (const DeviceObservation& one : found->second) {
    if (one.claim == next.claim && one.device != Digest{} && one.key_kind == next.key_kind &&
        one.time < next.time) {
      last_time_and_match =
          std::max(last_time_and_match, std::pair(one.time, one.device == next.device));
    }
  }
  return !last_time_and_match.second;
}

bool DeviceHistory::is_superseded(const std::string& serial, DeviceClaim claim,
                                  const std::string& file) const {
  const DeviceObservation* const own = find(serial, claim, file);
  if (own == nullptr) return false;
  const DeviceObservation* newest = own;
  const DeviceObservation* dated = nullptr;
  for (const DeviceObservation& one : by_serial_.at(serial)) {
    if (!can_replace(one, *own)) continue;
    keep_newer(newest, one);
    if (one.is_date_proved) keep_newer(dated, one);
  }
  if (dated != nullptr && is_worse(dated->basis, newest->basis))
    return !own->is_date_proved || own->time != dated->time;
  return own->time != newest->time;
}

bool DeviceHistory::has_declared_move(const std::string& serial, const std::string& file) const {
  const DeviceObservation* const own = find(serial, DeviceClaim::place, file);
  if (own == nullptr || own->site.empty()) return false;
  std::pair last_time_and_match(own->time, true);
  for (const DeviceObservation& one : by_serial_.at(serial)) {
    if (one.claim != DeviceClaim::identity || one.site.empty()) continue;
    last_time_and_match = std::max(last_time_and_match, std::pair(one.time, one.site == own->site));
  }
  return !last_time_and_match.second;
}

Basis DeviceHistory::total(DeviceClaim claim) const {
  Basis out;
  for (const auto& [serial, observations] : by_serial_) {
    std::optional<Basis> current;
    for (const DeviceObservation& one : observations) {
      if (one.claim != claim) continue;
      if (one.basis.strength() == Strength::contradicted || !is_superseded(serial, claim, one.file))
        current = current ? current->or_else(one.basis) : one.basis;
    }
    if (current) out += *current;
  }
  return out;
}

bool DeviceHistory::is_relabelled(const std::string& serial, const std::string& file) const {
  return later_serial(serial, file) != nullptr;
}

const std::string* DeviceHistory::later_serial(const std::string& serial,
                                               const std::string& file) const {
  const auto found = by_serial_.find(serial);
  if (found == by_serial_.end()) return nullptr;
  for (const DeviceObservation& one : found->second) {
    if (one.claim != DeviceClaim::identity || one.file != file || one.device == Digest{}) continue;
    if (const std::string* const last = serial_of(one.device); *last != serial) return last;
  }
  return nullptr;
}

}  // namespace daymark::evidence
