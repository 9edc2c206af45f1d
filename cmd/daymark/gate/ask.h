// daymark gate ask and daymark gate levels.
#pragma once

#include <vector>

#include "common/session.h"

#include "daymark/gate/job_request.h"

namespace daymark::cli {

/// cluster::local_governors for the default installation.
[[nodiscard]] Outcome<std::vector<gate::LocalGovernor>> home_chips();

void add_gate_ask(CLI::App& family, Session& session);

}  // namespace daymark::cli
