// daymark twin load|recovery|stop|grace: licences, and when a fleet stops.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_twin_timing(CLI::App& family, Session& session);

}  // namespace daymark::cli
