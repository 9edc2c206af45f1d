// The authority's records of a fleet's GPUs, as read from its HTTP API.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"

namespace daymark::census {

/// The geofence state in a GPU's latest attestation.
enum class Fence : std::uint8_t { none, inside, outside, stale };

struct EnrolledChip {
  std::string id;  ///< The chip ID, as 32 hexadecimal digits.
  std::string model;
  std::string serial;
  /// When the enrolment was logged. Not set if it was transferred from another fleet.
  std::optional<UnixMillis> enrolled;
  /// The earliest time that its latest attestation proves. Not set if it never attested or had no
  /// signed time.
  std::optional<UnixMillis> heard;
  bool attests = false;  ///< True if there is an attestation.
  Fence fence = Fence::none;
  /// True if no single location fits the beacons' measurements (location_check.h).
  bool is_torn = false;
};

/// An order or a finding about one GPU.
struct Cause {
  std::string kind;  ///< For example "transfer", "release", "suspend" or "finding".
  std::string hash;
  std::string reason;
  UnixMillis since;                 ///< When it takes effect or was logged.
  std::optional<UnixMillis> until;  ///< The end of a suspension.
  /// True if it explains why the GPU left the fleet. Other causes are only shown beside a silent
  /// GPU, because a suspended GPU may have been switched off.
  bool explains = false;
};

struct Custody {
  std::vector<EnrolledChip> chips;
  std::unordered_map<std::string, std::vector<Cause>> causes;  ///< By chip ID, in log order.
  std::unordered_map<std::string, UnixMillis> enrolments;      ///< By chip ID.

  /// Returns the causes that apply to a GPU at the given time, oldest first.
  [[nodiscard]] std::vector<Cause> causes_of(const std::string& chip, UnixMillis at) const;
};

// Each function parses one page of GET /orders, /findings or /chips (docs/reference/http-api.md).
// Orders must be read before chips. It returns the cursor of the next page, which is empty after
// the last one. Errors, about `subject`: errc::json_malformed, errc::time_malformed.
[[nodiscard]] Outcome<std::string> take_orders(std::string_view page, const std::string& subject,
                                               Custody& out);
[[nodiscard]] Outcome<std::string> take_findings(std::string_view page, const std::string& subject,
                                                 Custody& out);
[[nodiscard]] Outcome<std::string> take_chips(std::string_view page, const std::string& subject,
                                              Custody& out);

}  // namespace daymark::census
