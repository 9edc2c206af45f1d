// daymark charter amend: the next revision of a charter, for an `amend` order.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_charter_amend(CLI::App& family, Session& session);

}  // namespace daymark::cli
