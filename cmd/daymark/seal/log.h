// daymark seal log, daymark verify releases: what was released to whom.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_seal_log(CLI::App& family, Session& session);
void add_verify_releases(CLI::App& family, Session& session);

}  // namespace daymark::cli
