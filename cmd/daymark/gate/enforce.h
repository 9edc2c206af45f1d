// daymark gate enforce: accelerators open to permitted jobs alone.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_gate_enforce(CLI::App& family, Session& session);

}  // namespace daymark::cli
