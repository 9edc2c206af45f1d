// daymark twin fleet: a whole fleet over days, with the real governor.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_twin_fleet(CLI::App& family, Session& session);

}  // namespace daymark::cli
