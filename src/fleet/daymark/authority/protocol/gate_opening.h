// An emergency opening of a host's kernel gate, as the host stores it and reports it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/json.h"
#include "daymark/base/units.h"

namespace daymark::authority {

inline constexpr Millis gate_opening_max = hours(24);
inline constexpr std::size_t gate_opening_text_max = 200;
/// How far a host's clock may be ahead of the authority's.
inline constexpr Millis gate_opening_ahead_max = minutes(5);
/// How many openings a host, and the authority for each GPU, remember.
inline constexpr std::size_t gate_openings_kept = 16;

/// All of it but the credential is self-reported by the host.
struct GateOpening {
  UnixMillis from;
  UnixMillis until;
  std::string user;
  std::string reason;
  /// The ID of the credential that reported it. Only the authority sets it.
  std::string credential = {};  // NOLINT(readability-redundant-member-init)

  friend bool operator==(const GateOpening&, const GateOpening&) = default;
};

/// A JSON object on one line. The times are rounded down to seconds.
[[nodiscard]] std::string print_gate_opening(const GateOpening& opening);

/// The texts of the result are safe to print. Errors: errc::json_malformed, also if the opening is
/// longer than gate_opening_max; errc::time_malformed.
[[nodiscard]] Outcome<GateOpening> gate_opening_in(const JsonNode& object);
[[nodiscard]] Outcome<GateOpening> parse_gate_opening(std::string_view json);

/// The latest opening comes last.
using GateOpenings = std::vector<GateOpening>;

/// Makes `opening` the latest. It replaces one with the same start, or else the oldest if there are
/// gate_openings_kept.
void add_gate_opening(GateOpenings& openings, GateOpening opening);

/// The latest opening as print_gate_opening writes it, with any others in the field "earlier".
/// `openings` must not be empty.
[[nodiscard]] std::string print_gate_openings(const GateOpenings& openings);
/// Errors: those of parse_gate_opening.
[[nodiscard]] Outcome<GateOpenings> parse_gate_openings(std::string_view json);

}  // namespace daymark::authority
