// daymark evidence compare: finds GPUs whose signed firmware measurements differ from the others'.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_evidence_compare(CLI::App& evidence, Session& session);

}  // namespace daymark::cli
