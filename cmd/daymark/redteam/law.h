// daymark redteam law.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_redteam_law(CLI::App& family, Session& session);

}  // namespace daymark::cli
