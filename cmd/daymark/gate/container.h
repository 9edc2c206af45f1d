// daymark gate hook, gate cdi: containers with accelerators begin with a permit.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_gate_container(CLI::App& family, Session& session);

}  // namespace daymark::cli
