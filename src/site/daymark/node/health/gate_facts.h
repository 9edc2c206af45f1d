// Reads what the health checks need from the state file of `gate enforce`.
#pragma once

#include <cstddef>

#include "daymark/node/installation/directory.h"

namespace daymark::health {

struct GateFacts {
  /// The gate was closed, and its process has stopped rewriting the file.
  bool is_abandoned = false;
  std::size_t frozen_jobs = 0;
};

/// A missing or unreadable file means that there is no gate.
[[nodiscard]] GateFacts read_gate_facts(const installation::Directory& directory);

}  // namespace daymark::health
