// daymark fleet census.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_fleet_census(CLI::App& family, Session& session);

}  // namespace daymark::cli
