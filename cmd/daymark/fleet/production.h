// daymark up production: turns a trial into a production fleet with one amendment.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_up_production(CLI::App& up, Session& session);

}  // namespace daymark::cli
