// daymark evidence fetch: downloads the collateral that `verify evidence` needs.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_evidence_fetch(CLI::App& evidence, Session& session);

}  // namespace daymark::cli
