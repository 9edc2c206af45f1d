// daymark twin diversion|alarms|used: chips that went away, and compute that was not declared.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_twin_losses(CLI::App& family, Session& session);

}  // namespace daymark::cli
