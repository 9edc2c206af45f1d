// daymark authority grant|revoke|grants: who may call the server of a fleet.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_grants(CLI::App& family, Session& session);

}  // namespace daymark::cli
