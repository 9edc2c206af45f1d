// daymark gate run: a program under the chip's permits, alone or with a signed model.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_gate_run(CLI::App& family, Session& session);

}  // namespace daymark::cli
