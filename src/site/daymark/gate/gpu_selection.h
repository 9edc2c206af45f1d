// Chooses the GPUs on which `gate run` may try to start a job.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/governor/status.h"

namespace daymark::gate {

using StatusQuery = std::function<Outcome<governor::Status>(const std::string& socket)>;

/// Returns the governor sockets to try, in their given order. A GPU without limits permits a job of
/// any size, so such GPUs are left out if the job exceeds the licences of all the others.
[[nodiscard]] std::vector<std::string> eligible_governors(const std::vector<std::string>& sockets,
                                                          std::uint32_t world_size,
                                                          const StatusQuery& status_of);

}  // namespace daymark::gate
