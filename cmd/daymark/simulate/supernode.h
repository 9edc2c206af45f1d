// The implementation of `daymark simulate supernode` and `daymark verify supernode`.
#pragma once

#include <string>

#include "common/session.h"

#include "daymark/sim/supernode/machine.h"

namespace daymark::cli {

struct SupernodeOptions {
  std::size_t nodes = supernode::cloud_matrix_nodes;
  std::string out = "supernode";
};

/// Prints each step as it finishes, then writes the report and the proof. Errors: those of
/// supernode::run_scenario and write_result.
[[nodiscard]] Outcome<Exit> run_supernode(const SupernodeOptions& options, const Session& session);

}  // namespace daymark::cli
