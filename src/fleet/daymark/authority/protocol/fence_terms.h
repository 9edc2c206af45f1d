// Reads the "fence" field of licence terms (docs/spec/ranging.md).
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/authority/protocol/batch_terms.h"
#include "daymark/base/json.h"

namespace daymark::authority {

/// The largest file of licence terms, in bytes.
inline constexpr std::size_t terms_size_max = std::size_t{1} << 20U;

struct TermsFence {
  order::Fence fence;
  /// The "zone" field of each alternative as JSON, or an empty string if it has none.
  std::vector<std::string> zones;
  /// The order::beacons_id of a future charter for which the geofence has alternatives.
  std::optional<Digest> prepared_for;
};

/// True if a clause names its beacon only by its position in the charter.
[[nodiscard]] bool has_positions(const JsonNode& field);

/// Positions refer to `positions`. The alternatives for a later charter are added to the others
/// until that charter is among `reached`, and then replace them. Errors: errc::json_malformed.
[[nodiscard]] Outcome<TermsFence> read_fence_field(const JsonNode& field,
                                                   const order::Charter& positions,
                                                   std::span<const order::Charter> reached);

/// Checks that silent beacons stop no GPU before the notice period ends (PROTOCOL §1.2). Errors:
/// errc::charter_stop_before_notice.
[[nodiscard]] Outcome<void> check_fence(const order::Fence& fence, const order::Charter& charter);

/// Turns a "fence" field into the geofence of a licence, or into none.
using FenceReader = std::function<Outcome<std::optional<order::Fence>>(const JsonNode& field)>;

/// Like parse_terms, which reads geofences for one charter only.
[[nodiscard]] Outcome<BatchTerms> parse_terms_with(std::string_view json, const FenceReader& read);

}  // namespace daymark::authority
