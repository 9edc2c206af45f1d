// Notices the end of an outage of the pod register while no job asks it.
#pragma once

#include <string>
#include <thread>

#include "daymark/base/time.h"

namespace daymark::cli {

/// While the installation in `home` records an outage, the thread asks the register every few
/// seconds and ends the outage once it answers. Otherwise an idle host would take the next outage
/// for the same one, and refuse jobs without notice. `clock` outlives the thread.
[[nodiscard]] std::jthread watch_register_outage(const std::string& home, Clock& clock);

}  // namespace daymark::cli
