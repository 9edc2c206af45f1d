// What `daymark demo --supernode` plays and tells, and who judges its proof.
#pragma once

#include <string>

#include "common/session.h"

#include "daymark/sim/supernode/machine.h"

namespace daymark::cli {

struct SupernodeOptions {
  std::size_t nodes = supernode::cloud_matrix_nodes;
  std::string out = "supernode";
};

/// Tells each step when it is over, and writes the page and the proof. Errors: those of
/// supernode::rehearse and write_account.
[[nodiscard]] Outcome<Exit> run_supernode(const SupernodeOptions& options, const Session& session);

/// verify supernode FILE
void add_verify_supernode(CLI::App& verification, Session& session);

}  // namespace daymark::cli
