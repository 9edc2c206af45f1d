// Replays the event log of a TDX guest: the firmware's binary log (CCEL), or dstack's JSON log.
#pragma once

#include <array>
#include <vector>

#include "daymark/evidence/json_tree.h"

namespace daymark::evidence::cvm {

/// The values that a log gives RTMR0 to RTMR3. A register without events is empty.
using Rtmrs = std::array<std::vector<Byte>, 4>;

[[nodiscard]] bool is_binary_log(ByteView content);
[[nodiscard]] bool is_dstack_log(const JsonValue& value);

/// Errors: errc::cvm_log_unreadable.
[[nodiscard]] Result<Rtmrs> replay_dstack_log(const JsonValue& events);

/// Reads a file with either log. Errors: errc::cvm_log_unreadable.
[[nodiscard]] Result<Rtmrs> replay_rtmr_log(ByteView content);

}  // namespace daymark::evidence::cvm
