// daymark audit serving: what a model server here runs, and what stands open.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_audit_serving(CLI::App& family, Session& session);

}  // namespace daymark::cli
