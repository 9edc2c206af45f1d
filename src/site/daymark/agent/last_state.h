// Reads the state file of a GPU's agent, for gates that must decide without the governor.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "daymark/base/units.h"

namespace daymark::agent {

struct LastState {
  bool is_free = false;  ///< No licence limited the GPU.
  bool absent = false;
  std::uint32_t cluster_max = 0;  ///< The limit in its licence, or 0 if it had none.
  UnixMillis signed_time = {};    ///< A time that the GPU knew to have passed, or 0.
};

/// Returns nothing if the file is missing or malformed.
[[nodiscard]] std::optional<LastState> read_last_state(const std::string& file);

/// Whether the state file says that the GPU was not in the machine.
[[nodiscard]] bool was_absent(const std::string& state_file);

}  // namespace daymark::agent
