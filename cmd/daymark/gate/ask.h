// daymark gate ask, gate levels: would a job be permitted, and how much is that worth?
#pragma once

#include <vector>

#include "common/session.h"

#include "daymark/gate/job_request.h"

namespace daymark::cli {

/// The governors of the installation in the default folder. Errors: those of home_context;
/// errc::usage_wrong where there is none.
[[nodiscard]] Outcome<std::vector<gate::LocalGovernor>> home_chips();

/// What every gate asks before work starts here: the chips of this machine, and the register of
/// pods where `daymark pod use` named one. Safe from several threads. Errors: as above, but for a
/// machine without chips that has a register; those of read_pod_setting.
[[nodiscard]] Outcome<gate::JobCheck> home_ask(const Session& session);

void add_gate_ask(CLI::App& family, Session& session);

}  // namespace daymark::cli
