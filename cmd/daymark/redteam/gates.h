// daymark redteam gates: ways round each gate, tried here.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_redteam_gates(CLI::App& family, Session& session);

}  // namespace daymark::cli
