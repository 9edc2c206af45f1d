// daymark seal serve: answers requests of hosts over HTTP, as `seal release` answers files.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_seal_serve(CLI::App& family, Session& session);

}  // namespace daymark::cli
