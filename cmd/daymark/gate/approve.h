// daymark gate approve: lists of approved programs, with their libraries and signed models.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_gate_approve(CLI::App& family, Session& session);

}  // namespace daymark::cli
