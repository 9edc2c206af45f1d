// daymark fleet return.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_fleet_return(CLI::App& family, Session& session);

}  // namespace daymark::cli
