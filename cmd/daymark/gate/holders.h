// daymark gate holders: who has an accelerator open right now, and with which permit.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_gate_holders(CLI::App& family, Session& session);

}  // namespace daymark::cli
