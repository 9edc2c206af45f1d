// daymark twin collective: how long an operation among all accelerators takes.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_twin_collective(CLI::App& family, Session& session);

}  // namespace daymark::cli
