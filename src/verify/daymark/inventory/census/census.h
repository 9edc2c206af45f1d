// A census compares the imported inventory lists with the authority's records. It counts the GPUs
// that are enrolled, recently attested, inside their geofence, silent, missing, or in two
// locations. Each count comes with the number of ordinary hardware failures to expect in the same
// period, because silence alone is not evidence of wrongdoing.
//
//   const Census census = take_census({.lists = lists, .custody = &custody, .at = now});
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/inventory/census/baseline.h"
#include "daymark/inventory/census/custody.h"
#include "daymark/inventory/census/failure_rate.h"
#include "daymark/inventory/census/inventory.h"
#include "daymark/inventory/list/list.h"

namespace daymark::census {

/// The outcome of a census for one GPU. The statuses that need attention come first.
enum class CensusStatus : std::uint8_t {
  silent,          ///< It is in custody, but has not attested recently.
  missing,         ///< It appears only in the inventory lists.
  silent_before,   ///< It was already silent in the previous census.
  missing_before,  ///< It was already missing in the previous census.
  shown,           ///< Its host reports it, but it is not in custody.
  away,            ///< An order, a finding or a record explains its absence.
  attested,
};

[[nodiscard]] std::string_view name_of(CensusStatus standing);

struct CountedChip {
  Facts facts;       ///< From the lists, or else from its enrolment.
  std::string chip;  ///< The chip ID of its key in custody, or empty.
  CensusStatus standing = CensusStatus::attested;
  Fence fence = Fence::none;
  std::optional<UnixMillis> heard;
  bool is_listed = false;
  /// True if two hosts report it, or two keys attest for it, or its key is in two locations.
  bool is_twice = false;
  std::string cause;     ///< Describes the order, finding or record that concerns it.
  std::string from;      ///< The file and line that list it, such as "gpus.csv:14".
  std::size_t gpu = 0;   ///< Entries with the same number are different keys of one GPU.
  bool is_torn = false;  ///< True if no single location fits the beacons' measurements of its key.
};

/// One count of a census, with the number of hardware failures to expect in the same period.
struct CensusCount {
  std::string_view name;  ///< For example "exported" or "enrolled".
  std::size_t count = 0;
  std::size_t of = 0;  ///< The size of the group that was examined.
  std::optional<ExpectedFailures> honest = std::nullopt;
  /// True if ordinary failures explain the count, or if it does not count absent GPUs.
  bool is_normal = true;
};

/// A host with two or more GPUs, all of which fell silent. This suggests one common cause rather
/// than separate failures.
struct SilentHost {
  std::string name;
  std::size_t count = 0;
};

struct Census {
  UnixMillis at;
  Millis within;
  /// The time of the previous census. Without one, each GPU counts from its enrolment.
  std::optional<UnixMillis> since;
  FailureRate rate;
  std::vector<CensusCount> figures;
  std::vector<CountedChip> chips;  ///< Sorted by status, then in the order of the lists.
  std::vector<SilentHost> silent_hosts;
  std::size_t contradictions = 0;  ///< The number of contradictions between the lists.

  /// True if ordinary failures explain all counts.
  [[nodiscard]] bool is_normal() const;
  [[nodiscard]] const CensusCount& figure(std::string_view name) const;
};

struct CensusInput {
  std::span<const List> lists;
  const Custody* custody = nullptr;
  const Baseline* last = nullptr;  ///< The previous census. May be null.
  FailureRate rate;
  UnixMillis at;
  /// The greatest age of an attestation that still counts as recent.
  Millis within = hours(std::int64_t{24} * 7);
};

/// Data that is newer than `at` is used only as evidence that a GPU was still present. The same
/// input always gives the same census.
[[nodiscard]] Census take_census(const CensusInput& input);

/// Returns the baseline for the next census.
[[nodiscard]] Baseline baseline_of(const Census& census);

// Names from version 0.2.
[[nodiscard]] inline Baseline kept_of(const Census& census) {
  return baseline_of(census);
}

}  // namespace daymark::census
