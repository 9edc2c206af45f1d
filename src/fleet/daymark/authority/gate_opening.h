// An emergency opening of a host's kernel gate, as the host stores it and reports it.
#pragma once

#include <string>
#include <string_view>

#include "daymark/base/failure.h"
#include "daymark/base/json_node.h"
#include "daymark/base/units.h"

namespace daymark::authority {

inline constexpr Millis gate_opening_max = hours(24);
inline constexpr std::size_t gate_opening_text_max = 200;

/// All of it is self-reported by the host.
struct GateOpening {
  UnixMillis from;
  UnixMillis until;
  std::string user;
  std::string reason;

  friend bool operator==(const GateOpening&, const GateOpening&) = default;
};

/// A JSON object on one line. The times are rounded down to seconds.
[[nodiscard]] std::string print_gate_opening(const GateOpening& opening);

/// The texts of the result are safe to print. Errors: errc::json_malformed, also if the opening is
/// longer than gate_opening_max; errc::time_malformed.
[[nodiscard]] Outcome<GateOpening> gate_opening_in(const JsonNode& object);
[[nodiscard]] Outcome<GateOpening> parse_gate_opening(std::string_view json);

}  // namespace daymark::authority
