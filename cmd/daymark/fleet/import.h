// daymark fleet import.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_fleet_import(CLI::App& family, Session& session);

}  // namespace daymark::cli
