// daymark twin licence: whether a request is inside a licence.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_twin_licence(CLI::App& family, Session& session);

}  // namespace daymark::cli
