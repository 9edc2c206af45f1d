// Notices that the cluster quota service has recovered, even while no job queries it.
#pragma once

#include <string>
#include <thread>

#include "daymark/base/time.h"

namespace daymark::cli {

/// The thread calls cluster::end_outage_if_recovered every few seconds. `clock` must outlive it.
[[nodiscard]] std::jthread watch_register_outage(const std::string& home, Clock& clock);

}  // namespace daymark::cli
