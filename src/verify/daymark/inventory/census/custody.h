// What the law knows of a fleet's chips: the authority's records as they are asked for by HTTP.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"

namespace daymark::census {

/// What a chip's newest attestation says of its fence.
enum class Fence : std::uint8_t { none, inside, outside, stale };

struct EnrolledChip {
  std::string id;  ///< 32 hexadecimal digits
  std::string model;
  std::string serial;
  std::optional<UnixMillis> enrolled;  ///< when the log had it; none: taken in from another fleet
  /// The least time that its newest attestation proves; none where it never attested, or had no
  /// signed time.
  std::optional<UnixMillis> heard;
  bool attests = false;  ///< whether there is an attestation
  Fence fence = Fence::none;
  bool is_torn = false;  ///< no single place agrees with what beacons measured (places.h)
};

/// An order or a finding about one chip.
struct Cause {
  std::string kind;  ///< "transfer", "release", "suspend", "finding"
  std::string hash;
  std::string reason;
  UnixMillis since;                 ///< when it binds or was on record
  std::optional<UnixMillis> until;  ///< of a suspension
  /// Whether the chip has left by it. Others are told beside a silent chip: a suspended one may be
  /// switched off.
  bool explains = false;
};

struct Custody {
  std::vector<EnrolledChip> chips;
  std::unordered_map<std::string, std::vector<Cause>> causes;  ///< by chip, in the log's order
  std::unordered_map<std::string, UnixMillis> enrolments;      ///< by chip

  /// All that hold for a chip at a time, oldest first.
  [[nodiscard]] std::vector<Cause> causes_of(const std::string& chip, UnixMillis at) const;
};

// Pages of GET /orders, /findings and /chips (docs/reference/http-api.md); orders come before
// chips. Each returns the cursor of the next page, empty behind the last. Errors, about `subject`:
// errc::json_malformed, errc::time_malformed.
[[nodiscard]] Outcome<std::string> take_orders(std::string_view page, const std::string& subject,
                                               Custody& out);
[[nodiscard]] Outcome<std::string> take_findings(std::string_view page, const std::string& subject,
                                                 Custody& out);
[[nodiscard]] Outcome<std::string> take_chips(std::string_view page, const std::string& subject,
                                              Custody& out);

}  // namespace daymark::census
