// Declares the function that defines each command of commands.def.
#pragma once

#include "common/session.h"

namespace daymark::cli {

#define DAYMARK_COMMAND(function, ...) void function(CLI::App& command, Session& session);
#include "commands.def"

}  // namespace daymark::cli
