// The dated observations of each GPU from all files, and which of them decide what is true now
// (docs/reference/verdicts.md). No result depends on the order in which they are added.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "daymark/evidence/basis.h"

namespace daymark::evidence {

enum class DeviceClaim : std::uint8_t { identity, place, firmware };

struct DeviceObservation {
  DeviceClaim claim = DeviceClaim::identity;
  std::string file;
  Basis basis;
  UnixMillis time;
  bool is_date_proved = false;   ///< By a beacon or a nonce that the reader trusts.
  Digest device{};               ///< The key that signed, or zeros.
  unsigned key_kind = 0;         ///< A GPU can have one key of each kind.
  bool reports_new_key = false;  ///< True if `basis` differs because the key has changed.
  /// For an identity, the site on the list. For a place, that site if the measurement confirmed it.
  std::string site = {};         // NOLINT(readability-redundant-member-init)
  unsigned checks = 0;           ///< One bit for each optional check that was made.
  unsigned checks_to_clear = 0;  ///< If `basis` is adverse, those that a later one must have made.
};

class DeviceHistory {
 public:
  /// Observations from after `as_of` are ignored.
  explicit DeviceHistory(UnixMillis as_of) : as_of_(as_of) {}

  void add(const std::string& serial, DeviceObservation observation);

  /// True if another file decides this claim. The newest observation does, unless its date is only
  /// reported and the newest one with a proved date is worse. Only the same key can clear
  /// a place that speaks against a device, or replace its firmware. An adverse observation also
  /// stays until its `checks_to_clear` are repeated.
  [[nodiscard]] bool is_superseded(const std::string& serial, DeviceClaim claim,
                                   const std::string& file) const;

  /// True if this file measured the GPU at its listed site, and the newest list has it at another.
  /// The measurement then cannot contradict where the GPU is said to be now (PROTOCOL §13.10).
  [[nodiscard]] bool has_declared_move(const std::string& serial, const std::string& file) const;

  /// True if the key that signed for the serial in this file counts for another serial, which is
  /// the one that it signed for last.
  [[nodiscard]] bool is_relabelled(const std::string& serial, const std::string& file) const;

  /// The other serial that such a key counts for, or null.
  [[nodiscard]] const std::string* later_serial(const std::string& serial,
                                                const std::string& file) const;

  /// True if another key of the same kind signed for the serial the time before this file, and
  /// the file does not say so itself.
  [[nodiscard]] bool has_unreported_key(const std::string& serial, const std::string& file) const;

  /// Adds up the observations that decide this claim, so that each GPU counts once. A signed
  /// contradiction counts even if it is superseded.
  [[nodiscard]] Basis total(DeviceClaim claim) const;

  /// The serial that this key signed for last, or null.
  [[nodiscard]] const std::string* serial_of(const Digest& device) const;

  /// True if another key of the same kind signed for the serial the time before `next`, which need
  /// not have been added.
  [[nodiscard]] bool is_new_key(const std::string& serial, const DeviceObservation& next) const;

 private:
  /// The newest observation in this file, or null.
  [[nodiscard]] const DeviceObservation* find(const std::string& serial, DeviceClaim claim,
                                              const std::string& file) const;

  UnixMillis as_of_;
  std::map<std::string, std::vector<DeviceObservation>> by_serial_;
  std::map<Digest, std::pair<UnixMillis, std::string>> last_serial_;
};

}  // namespace daymark::evidence
