// daymark locate reach.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_locate_reach(CLI::App& locate, Session& session);

}  // namespace daymark::cli
