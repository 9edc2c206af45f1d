// Rotates an installation's log files, so that they don't fill the disk.
#pragma once

#include <cstdint>

#include "daymark/node/installation/directory.h"

namespace daymark::installation {

inline constexpr std::uintmax_t log_size_max = std::uintmax_t{16} << 20U;

/// Copies each log that is larger than `size_max` to NAME.log.1 and truncates it. The services
/// append to their logs, so they can keep running. A log is truncated even if there is no room for
/// the copy.
void rotate_logs(const Directory& directory, std::uintmax_t size_max = log_size_max);

}  // namespace daymark::installation
