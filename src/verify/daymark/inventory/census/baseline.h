// The saved state of a census, which is the baseline for the next one.
//
//   ["daymark census v1", at, within, [* [chip: bstr .size 16, heard, fence]], [* missing]]
//
// `heard` is null for a GPU that never attested. `missing` contains normalised serial numbers or
// UUIDs. See docs/spec/inventory.md.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"
#include "daymark/inventory/census/custody.h"

namespace daymark::census {

struct BaselineChip {
  std::optional<UnixMillis> heard;
  Fence fence = Fence::none;
  friend bool operator==(const BaselineChip&, const BaselineChip&) = default;
};

struct Baseline {
  UnixMillis at;
  Millis within;                              ///< How long an attestation counted as recent.
  std::map<std::string, BaselineChip> chips;  ///< By hexadecimal chip ID.
  std::set<std::string> missing;

  /// True if the GPU had attested recently at the time of the census.
  [[nodiscard]] bool had(const std::string& chip) const;

  friend bool operator==(const Baseline&, const Baseline&) = default;
};

[[nodiscard]] std::vector<Byte> print_kept(const Baseline& kept);
/// Errors: errc::census_form, errc::cbor_*.
[[nodiscard]] Result<Baseline> parse_kept(ByteView file);

}  // namespace daymark::census
