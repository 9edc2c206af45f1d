// The state of a host's kernel gate, as the host reports it.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

#include "daymark/base/failure.h"

namespace daymark::authority {

enum class GateStatus : std::uint8_t {
  none,    ///< The host has no kernel gate.
  open,    ///< It lets every process through, because it only observes or was opened.
  closed,  ///< It blocks processes that have no permit.
  stale,   ///< It was closed, but `gate enforce` is no longer running.
};

inline constexpr std::array<std::string_view, 4> gate_status_names{"none", "open", "closed",
                                                                   "stale"};

[[nodiscard]] constexpr std::string_view name_of(GateStatus status) {
  return gate_status_names.at(static_cast<std::size_t>(status));
}

/// Reads the optional field "gate" of a host's report to POST /names. Errors: errc::json_malformed.
[[nodiscard]] Outcome<std::optional<GateStatus>> parse_gate_status(std::string_view report);

}  // namespace daymark::authority
