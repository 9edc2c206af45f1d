// Who is there? What the lists name against what the law knows: enrolled, attested lately, within
// its fence, silent, missing, in two places. Beside each number stands how many fail by themselves
// in the same time: silence alone is no evidence against anybody.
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
#include "daymark/inventory/census/list.h"

namespace daymark::census {

/// What became of one accelerator. Those that ask for a look come first.
enum class CensusStatus : std::uint8_t {
  silent,          ///< in custody, and it did not attest lately
  missing,         ///< in the papers alone
  silent_before,   ///< silent in the last census already
  missing_before,  ///< missing in the last census already
  shown,           ///< its host shows it, but it is not in custody
  away,            ///< an order, a finding or a record says where it went
  attested,
};

[[nodiscard]] std::string_view name_of(CensusStatus standing);

struct CountedChip {
  Facts facts;       ///< as the lists have them, else as it was enrolled
  std::string chip;  ///< id of its key in custody; empty: none
  CensusStatus standing = CensusStatus::attested;
  Fence fence = Fence::none;
  std::optional<UnixMillis> heard;
  bool is_listed = false;
  /// One key or one serial number in two places: two hosts show it, or two keys attest for it.
  bool is_twice = false;
  std::string cause;  ///< the order, finding or record that is about it, in words
  std::string from;   ///< "gpus.csv:14"
};

/// One number of the census, and how many of its group fail by themselves in the same time.
struct CensusCount {
  std::string_view name;  ///< "exported", "enrolled"…
  std::size_t count = 0;
  std::size_t of = 0;  ///< the group
  std::optional<ExpectedFailures> honest = std::nullopt;
  /// Whether honest failures explain the number; true where it counts nobody's absence.
  bool is_normal = true;
};

/// A host of which two accelerators or more fell silent, and none is left: one cause, and not their
/// failing.
struct SilentHost {
  std::string name;
  std::size_t count = 0;
};

struct Census {
  UnixMillis at;
  Millis within;
  std::optional<UnixMillis> since;  ///< the last census; none: since each was enrolled
  FailureRate rate;
  std::vector<CensusCount> figures;
  std::vector<CountedChip> chips;  ///< by standing, else in the order of the lists
  std::vector<SilentHost> silent_hosts;
  std::size_t contradictions = 0;  ///< among the lists

  /// Whether everything is as honest failures leave it.
  [[nodiscard]] bool is_normal() const;
  [[nodiscard]] const CensusCount& figure(std::string_view name) const;
};

struct CensusInput {
  std::span<const List> lists;
  const Custody* custody = nullptr;
  const Baseline* last = nullptr;  ///< may be null
  FailureRate rate;
  UnixMillis at;
  Millis within = hours(std::int64_t{24} * 7);  ///< how old the newest attestation may be
};

/// What is newer than `at` counts only as far as it proves that a chip was still there. The same
/// input gives the same census.
[[nodiscard]] Census take_census(const CensusInput& input);

/// What the next census counts from.
[[nodiscard]] Baseline kept_of(const Census& census);

}  // namespace daymark::census
