// daymark gate ask and daymark gate levels.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_gate_ask(CLI::App& family, Session& session);

}  // namespace daymark::cli
