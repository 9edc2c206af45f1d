// daymark audit egress and daymark verify egress: record and verify outbound traffic.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_audit_egress(CLI::App& family, Session& session);
void add_verify_egress(CLI::App& family, Session& session);

}  // namespace daymark::cli
