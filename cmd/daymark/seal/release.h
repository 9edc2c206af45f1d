// daymark seal release: answers a host's request by the policy.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_seal_release(CLI::App& family, Session& session);

}  // namespace daymark::cli
