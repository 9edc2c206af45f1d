// The subcommands of `daymark firmware`. Each function adds its subcommands to the given parent.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_firmware_attest(CLI::App& family, Session& session);

}  // namespace daymark::cli
