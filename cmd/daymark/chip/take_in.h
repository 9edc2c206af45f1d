// daymark chip take-in: a chip that another fleet transferred to this one.
#pragma once

#include "common/commands.h"

namespace daymark::cli {

void add_chip_take_in(CLI::App& family, Session& session);

}  // namespace daymark::cli
